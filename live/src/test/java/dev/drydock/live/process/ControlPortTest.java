package dev.drydock.live.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.service.HttpRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControlPortTest {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final String SHOWN = "Authorization: Bearer " + TOKEN + "\r\n";

    private final ByteArrayOutputStream told = new ByteArrayOutputStream();
    private final Events events = new Events("p", new PrintStream(told, true, StandardCharsets.UTF_8));
    private Address at;
    private ControlPort port;

    @BeforeEach
    void open() throws IOException {
        at = TestPorts.next();
        port = new ControlPort(at, TOKEN, new Watchdog(60_000_000_000L, () -> {}), events);
        port.register("/control/echo", body -> body);
        port.registerText("/text", "text/plain", out -> out.write("words".getBytes(StandardCharsets.US_ASCII)));
    }

    @AfterEach
    void close() {
        port.close();
        events.close();
    }

    private String get(String path, String headers) throws IOException {
        return HttpRules.talk(at, "GET " + path + " HTTP/1.1\r\nHost: a\r\n" + headers + "Connection: close\r\n\r\n");
    }

    @Test
    void keepsTheRulesOfHttp() throws IOException {
        new HttpRules(at, "/control/echo", "/control/echo", "[1]", SHOWN).hold();
    }

    @Test
    void aTextHasNoChunksForAnOldClient() throws IOException {
        assertThat(HttpRules.talk(at, "GET /text HTTP/1.0\r\n" + SHOWN + "\r\n"))
                .contains("Content-Length: 5\r\n")
                .endsWith("\r\n\r\nwords");
        assertThat(HttpRules.talk(at, "HEAD /text HTTP/1.0\r\n" + SHOWN + "\r\n"))
                .endsWith("\r\n\r\n");
    }

    @Test
    void sendsALongTextWhileItIsWritten() throws Exception {
        byte[] line = "0123456789abcde\n".getBytes(StandardCharsets.US_ASCII);
        port.registerText("/long", "text/plain", out -> {
            for (int i = 0; i < 100_000; i++) {
                out.write(line);
            }
        });
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + at + "/long"))
                .header("Authorization", "Bearer " + TOKEN)
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            String text =
                    client.send(request, HttpResponse.BodyHandlers.ofString()).body();
            assertThat(text).hasSize(100_000 * line.length).endsWith("cde\n");
        }
    }

    @Test
    void refusesAStrangerBeforeItReadsTheBody() throws IOException {
        assertThat(HttpRules.talk(at, "POST /control/echo HTTP/1.1\r\nHost: a\r\nContent-Length: 1000000\r\n\r\n"))
                .startsWith("HTTP/1.1 401")
                .containsIgnoringCase("connection: close");
    }

    @Test
    void answersWhoHasTheTokenOnly() throws IOException {
        assertThat(get("/text", SHOWN)).contains("words");
        assertThat(get("/text", "")).startsWith("HTTP/1.1 401").containsIgnoringCase("www-authenticate: bearer");
        assertThat(get("/text", SHOWN.replace('0', '1')))
                .startsWith("HTTP/1.1 401")
                .doesNotContain("words");
    }

    @Test
    void hasNothingBelowItsPaths() throws IOException {
        assertThat(get("/textual", SHOWN)).startsWith("HTTP/1.1 404");
        assertThat(get("/text/more", SHOWN)).startsWith("HTTP/1.1 404");
        assertThat(get("/", SHOWN)).startsWith("HTTP/1.1 404");
    }

    @Test
    void theTokenOfPrometheusOnlyReadsMetrics() throws IOException {
        port.registerText(ControlPort.METRICS, "text/plain", out -> out.write('1'));
        String reading = "Authorization: Bearer " + ControlPort.metricsToken(TOKEN) + "\r\n";

        assertThat(get("/metrics", reading)).startsWith("HTTP/1.1 200");
        assertThat(get("/metrics", SHOWN)).startsWith("HTTP/1.1 200");
        assertThat(get("/metrics", "")).startsWith("HTTP/1.1 401");
        assertThat(get("/metrics", "Authorization: Bearer " + ControlPort.metricsToken("of another run") + "\r\n"))
                .startsWith("HTTP/1.1 401");
        assertThat(get("/control/echo", reading)).startsWith("HTTP/1.1 401");
        assertThat(get("/text", reading)).startsWith("HTTP/1.1 401");
    }
}
