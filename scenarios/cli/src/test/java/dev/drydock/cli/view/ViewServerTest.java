package dev.drydock.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the server answers to its page, and to everybody else on this machine. */
class ViewServerTest {
    private static final String SCENARIO =
            "scenario: Small\\nduration: 1s\\nnodes: { group: { protocol: raft, count: 3 } }";
    private static final String PAGE = "?page=0123456789abcdef";

    private ViewServer server;
    private URI address;
    private String host;

    @BeforeEach
    void start() {
        Pages pages = new Pages(() -> new PageCalls(Protocols.builtIn(), List.of(), Optional.empty()));
        server = ViewServer.start(0, "the page".getBytes(StandardCharsets.UTF_8), pages);
        address = URI.create(server.address());
        host = "127.0.0.1:" + address.getPort();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Sends a request as it is, because Java's client does not let a program choose the host. */
    private String ask(String method, String path, String host, String origin, String body) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort())) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            String head = method + " " + path + " HTTP/1.1\r\n" + (host.isEmpty() ? "" : "Host: " + host + "\r\n")
                    + "Connection: close\r\n"
                    + (origin.isEmpty() ? "" : "Origin: " + origin + "\r\n") + "Content-Length: " + bytes.length
                    + "\r\n\r\n";
            OutputStream out = socket.getOutputStream();
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            out.write(bytes);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String call(String name, String arguments) throws IOException {
        return call(name, PAGE, arguments);
    }

    private String call(String name, String page, String arguments) throws IOException {
        return ask("POST", address.getPath() + "call/" + name + page, host, "http://" + host, arguments);
    }

    private static String opening() {
        return "[\"{\\\"scenario\\\":\\\"" + SCENARIO.replace("\\", "\\\\") + "\\\"}\"]";
    }

    @Test
    void thePageStepsThroughATrial() throws Exception {
        assertThat(ask("GET", address.getPath(), host, "", ""))
                .startsWith("HTTP/1.1 200")
                .endsWith("the page");
        assertThat(call("playOpen", opening())).startsWith("HTTP/1.1 200").endsWith("null");
        String state = "";
        while (!state.contains("\"finished\":true")) {
            state = call("playAdvance", "[50]");
            assertThat(state).startsWith("HTTP/1.1 200").contains("\"share\":");
        }
        assertThat(call("playScene", "[1, 0, 5]")).contains("\"position\":1,").contains("\"name\":\"n3\"");
        assertThat(call("playFind", "[\"leader\", 0, true]")).containsPattern("\r\n\r\n[1-9]\\d*$");
    }

    @Test
    void onlyThisMachineAndThePageItselfAreAnswered() throws Exception {
        String path = address.getPath() + "call/playAt" + PAGE;

        assertThat(ask("GET", address.getPath(), "example.org:" + address.getPort(), "", ""))
                .startsWith("HTTP/1.1 403")
                .doesNotContain("the page");
        assertThat(ask("GET", address.getPath(), "", "", "")).startsWith("HTTP/1.1 403");
        assertThat(ask("GET", "/", host, "", "")).startsWith("HTTP/1.1 404").contains("open the whole link");
        assertThat(ask("GET", "/0123/", host, "", "")).startsWith("HTTP/1.1 404");
        assertThat(ask("POST", path, host, "", "[0]")).startsWith("HTTP/1.1 403");
        assertThat(ask("POST", path, host, "http://example.org", "[0]")).startsWith("HTTP/1.1 403");
        assertThat(ask("GET", path, host, "http://" + host, "")).startsWith("HTTP/1.1 405");
    }

    @Test
    void wrongCallsAreRefusedWithAReason() throws Exception {
        assertThat(call("playOpen", "[")).startsWith("HTTP/1.1 400").contains("must be a JSON array");
        assertThat(call("playOpen", "[\"{}\"]")).startsWith("HTTP/1.1 400").contains("needs the text of a scenario");
        assertThat(call("playAt", "[1]")).contains("in the player");
        assertThat(call("playAt", "[\"x\"]")).contains("cannot do playAt with 1 arguments");
        assertThat(call("playGetClass", "[]")).contains("cannot do playGetClass");
        assertThat(call("playOpen", " ".repeat(ViewServer.MOST_BYTES + 1))).startsWith("HTTP/1.1 413");
    }

    @Test
    void theLatestPagesKeepTheirPlayers() throws Exception {
        for (int i = 0; i <= Pages.MOST; i++) {
            assertThat(call("playOpen", "?page=page-" + i + "-of-many", opening()))
                    .startsWith("HTTP/1.1 200");
        }
        assertThat(call("playAt", "?page=page-0-of-many", "[1]")).contains("reload this page");
        assertThat(call("playAt", "?page=page-1-of-many", "[1]")).startsWith("HTTP/1.1 200");

        String closing = address.getPath() + "close?page=page-1-of-many";
        assertThat(ask("POST", closing, host, "http://" + host, "")).startsWith("HTTP/1.1 200");
        assertThat(call("playAt", "?page=page-1-of-many", "[1]")).startsWith("HTTP/1.1 400");
    }

    @Test
    void aTakenPortIsNamed() {
        assertThatThrownBy(() -> ViewServer.start(address.getPort(), new byte[0], null))
                .isInstanceOf(EnvironmentException.class)
                .hasMessageStartingWith("cannot listen on " + host + ": ")
                .hasMessageContaining("--port");
    }

    @Test
    void nothingListensAfterTheEnd() {
        server.close();

        assertThatThrownBy(() -> ask("GET", address.getPath(), host, "", "")).isInstanceOf(ConnectException.class);
    }
}
