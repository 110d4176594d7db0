package dev.drydock.live.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.plan.Address;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Requirements of RFC 9110 and 9112 for every server, tested with bytes on a socket, and so independent of the
 * implementation.
 *
 * @param at address of the port
 * @param readable a path for which GET is answered with 200
 * @param posted a path for which POST is answered with 200
 * @param body for the POST; at least two characters
 * @param credentials a line with the headers that both requests need, or empty
 */
public record HttpRules(Address at, String readable, String posted, String body, String credentials) {

    /** Sends bytes, closes the sending side of the connection, and reads the whole answer. */
    public static String talk(Address at, String text) throws IOException {
        try (Socket socket = new Socket(at.host(), at.port())) {
            socket.setSoTimeout(HangGuard.MILLIS);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private String get(String target, String headers) throws IOException {
        return talk(at, "GET " + target + " HTTP/1.1\r\n" + credentials + headers + "Connection: close\r\n\r\n");
    }

    private String post(String headers, String sent) throws IOException {
        return talk(
                at,
                "POST " + posted + " HTTP/1.1\r\nHost: a\r\n" + credentials + headers + "Connection: close\r\n\r\n"
                        + sent);
    }

    /** Fails if the port violates one of the rules. */
    public void hold() throws IOException {
        requests();
        bodies();
        methods();
        connections();
        invitations();
    }

    private void requests() throws IOException {
        assertThat(get(readable, "Host: a:7000\r\n")).as("one Host").startsWith("HTTP/1.1 200");
        assertThat(get(readable, "")).as("no Host").startsWith("HTTP/1.1 400");
        assertThat(get(readable, "Host: a\r\nHost: a\r\n")).as("two Hosts").startsWith("HTTP/1.1 400");
        assertThat(get("http://elsewhere:80" + readable, "Host: a\r\n"))
                .as("absolute target")
                .startsWith("HTTP/1.1 200");
        assertThat(get(readable + "?a=b&c=%20", "Host: a\r\n")).as("query").startsWith("HTTP/1.1 200");
        assertThat(talk(
                        at,
                        "\r\nGET " + readable + " HTTP/1.1\r\nHost: a\r\n" + credentials + "Connection: close\r\n\r\n"))
                .as("an empty line before the request")
                .startsWith("HTTP/1.1 200");
        assertThat(get(readable, "Host: a\r\n"))
                .as("date")
                .containsPattern("(?i)\r\ndate: \\w{3}, \\d\\d \\w{3} \\d{4} ");
    }

    private void bodies() throws IOException {
        int length = body.length();
        String first = body.substring(0, 1);
        String rest = body.substring(1);
        String chunks = "1\r\n" + first + "\r\n" + Integer.toHexString(length - 1) + "\r\n" + rest + "\r\n0\r\n\r\n";
        assertThat(post("Content-Length: " + length + "\r\n", body))
                .as("length")
                .startsWith("HTTP/1.1 200");
        assertThat(post("Transfer-Encoding: chunked\r\n", chunks)).as("chunks").startsWith("HTTP/1.1 200");
        assertThat(post("Content-Length: +" + length + "\r\n", body))
                .as("a sign")
                .startsWith("HTTP/1.1 400");
        assertThat(post("Content-Length: " + length + "\r\nContent-Length: 1\r\n", body))
                .as("two lengths")
                .startsWith("HTTP/1.1 400");
    }

    private void methods() throws IOException {
        String whole = get(readable, "Host: a\r\n");
        String head =
                talk(at, "HEAD " + readable + " HTTP/1.1\r\nHost: a\r\n" + credentials + "Connection: close\r\n\r\n");
        assertThat(head).as("HEAD").startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
        assertThat(head.indexOf("\r\n\r\n")).as("HEAD has no body").isEqualTo(head.length() - 4);
        if (!whole.toLowerCase(Locale.ROOT).contains("transfer-encoding")) {
            int length = whole.length() - whole.indexOf("\r\n\r\n") - 4;
            assertThat(head).as("HEAD has GET's length").containsIgnoringCase("content-length: " + length + "\r\n");
        }
        assertThat(talk(
                        at,
                        "DELETE " + readable + " HTTP/1.1\r\nHost: a\r\n" + credentials + "Connection: close\r\n\r\n"))
                .as("a method that does not fit")
                .startsWith("HTTP/1.1 405")
                .containsPattern("(?i)\r\nallow: [^\r]*GET");
    }

    private void connections() throws IOException {
        String old = "GET " + readable + " HTTP/1.0\r\n" + credentials;
        assertThat(talk(at, old + "\r\n")).as("HTTP/1.0 ends the connection").startsWith("HTTP/1.1 200");
        String kept = talk(at, old + "Connection: keep-alive\r\n\r\n" + old + "\r\n");
        assertThat(kept.split("HTTP/1.1 200", -1))
                .as("HTTP/1.0 keeps it when asked")
                .hasSize(3);
        assertThat(kept).as("and is told so").containsPattern("(?i)\r\nconnection: *keep-alive\r\n");
    }

    private void invitations() throws IOException {
        try (Socket socket = new Socket(at.host(), at.port())) {
            socket.setSoTimeout(HangGuard.MILLIS);
            String head = "POST " + posted + " HTTP/1.1\r\nHost: a\r\n" + credentials + "Connection: close\r\n"
                    + "Expect: 100-continue\r\nContent-Length: " + body.length() + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
            assertThat(headOf(socket.getInputStream())).as("invitation").startsWith("HTTP/1.1 100");
            socket.getOutputStream().write(body.getBytes(StandardCharsets.ISO_8859_1));
            assertThat(headOf(socket.getInputStream())).as("answer").startsWith("HTTP/1.1 200");
        }
    }

    private static String headOf(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
            int next = in.read();
            assertThat(next).as("the connection stays").isNotNegative();
            head.write(next);
        }
        return head.toString(StandardCharsets.ISO_8859_1);
    }
}
