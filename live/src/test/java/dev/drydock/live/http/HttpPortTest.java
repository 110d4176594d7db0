package dev.drydock.live.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.service.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HttpPortTest {
    /** So long that a connection which stays open by mistake fails its test. */
    private static final long PATIENT = 2 * HangGuard.NANOS;

    private final List<Throwable> troubles = new CopyOnWriteArrayList<>();
    private final List<String> refused = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> gone = new CompletableFuture<>();
    private final CompletableFuture<Boolean> waiting = new CompletableFuture<>();
    private final Loop loop = new Loop("test", troubles::add);
    private Address at;
    private HttpPort port;

    @BeforeEach
    void open() throws IOException {
        open(100, PATIENT);
    }

    /** Replaces the port by one with these limits. */
    private void open(int connections, long patienceNanos) throws IOException {
        if (port != null) {
            closePort();
        }
        at = TestPorts.next();
        HttpLimits limits = new HttpLimits(connections, 10, 512, 100, patienceNanos);
        port = HttpPort.open(loop, at, limits, this::handle, (who, why) -> refused.add(why));
    }

    private void closePort() {
        loop.call(() -> {
            port.close();
            return true;
        });
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(HangGuard.MILLIS);
        socket.connect(at.socketAddress(), HangGuard.MILLIS);
        return socket;
    }

    @AfterEach
    void close() {
        closePort();
        loop.close();
        assertThat(troubles).isEmpty();
    }

    private void handle(Exchange exchange) throws HttpException {
        switch (exchange.path()) {
            case "/never" -> {
                exchange.onDisconnect(() -> gone.complete(true));
                waiting.complete(true);
            }
            case "/begun" -> {
                exchange.begun();
                exchange.answer(200, new HeaderText());
            }
            case "/wrong" -> exchange.headers().number("x-number", 0, 0, 5);
            default ->
                exchange.answer(
                        200,
                        new HeaderText().with("x-body", exchange.body().length),
                        (exchange.method() + " " + exchange.path()).getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Sends bytes and reads everything until the port closes the connection. */
    private String talk(String text) throws IOException {
        try (Socket socket = connect()) {

            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static final String CLOSE = "Connection: close\r\n";

    @Test
    void answersARequest() throws IOException {
        assertThat(talk("POST /work?x=1 HTTP/1.1\r\nHost: a\r\n" + CLOSE + "Content-Length: 3\r\n\r\nabc"))
                .startsWith("HTTP/1.1 200 OK\r\n")
                .contains("x-body: 3\r\n")
                .endsWith("\r\n\r\nPOST /work");
        assertThat(talk("GET / HTTP/1.0\r\n\r\n")).endsWith("GET /");
        assertThat(talk("GET / HTTP/1.1\r\nHost: a\r\n" + CLOSE + "A: b\r\n folded\r\n\r\n"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void answersOneAfterTheOtherWhatIsSentAhead() throws IOException {
        String answers = talk("GET /a HTTP/1.1\r\nHost: a\r\n\r\nPOST /b HTTP/1.1\r\nHost: a\r\nContent-Length:"
                + " 2\r\n\r\nxyGET /c HTTP/1.1\r\nHost: a\r\n"
                + CLOSE + "\r\n");
        assertThat(answers.indexOf("GET /a")).isPositive();
        assertThat(answers.indexOf("POST /b")).isGreaterThan(answers.indexOf("GET /a"));
        assertThat(answers).endsWith("GET /c");
    }

    @Test
    void saysThatWorkHasBegun() throws IOException {
        assertThat(talk("GET /begun HTTP/1.1\r\nHost: a\r\n" + CLOSE + "\r\n"))
                .startsWith("HTTP/1.1 102 Processing\r\n\r\nHTTP/1.1 200 OK");
    }

    @Test
    void refusesWhatIsNoRequest() throws IOException {
        assertThat(talk("\u0016\u0003\u0001\u0002\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(talk("GET ftp://elsewhere/ HTTP/1.1\r\nHost: a\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(talk("GET / HTTP/2.0\r\n\r\n")).startsWith("HTTP/1.1 505");
        assertThat(talk("GET / HTTP/1.1\r\nHost: a\r\nno colon\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(talk("GET / HTTP/1.1\r\nHost: a\r\nA : b\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(talk("GET / HTTP/1.1\r\nHost: a\r\nA: b\u0000c\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(talk("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nab"))
                .startsWith("HTTP/1.1 400");
        assertThat(talk("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: -1\r\n\r\n"))
                .startsWith("HTTP/1.1 400");
        assertThat(talk("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: gzip, chunked\r\n\r\n"))
                .startsWith("HTTP/1.1 501");
        assertThat(refused).hasSize(9);
    }

    /** A proxy in front of this port could interpret the end of the body differently, and so see another request. */
    @Test
    void refusesABodyWhoseEndIsUnclear() throws IOException {
        String post = "POST / HTTP/1.1\r\nHost: a\r\n";
        String chunked = "Transfer-Encoding: chunked\r\n";
        assertThat(talk(post + chunked + "Content-Length: 3\r\n\r\n0\r\n\r\n")).startsWith("HTTP/1.1 400");
        assertThat(talk("POST / HTTP/1.0\r\n" + chunked + "\r\n0\r\n\r\n")).startsWith("HTTP/1.1 400");
        for (String wrong : List.of("x\r\n", "\r\n", "-1\r\n", "0x1\r\n", "1\r\nabc\r\n", "0".repeat(600))) {
            assertThat(talk(post + chunked + "\r\n" + wrong)).as(wrong).startsWith("HTTP/1.1 400");
        }
    }

    @Test
    void readsChunksWhereverTheyAreCut() throws Exception {
        String text = "POST / HTTP/1.1\r\nHost: a\r\n" + CLOSE + "Transfer-Encoding: chunked\r\n\r\n"
                + "3\r\nabc\r\n00A;q=\"r\"\r\n0123456789\r\n0\r\nA: b\r\n\r\n";
        for (int cut = 1; cut < text.length(); cut += 3) {
            try (Socket socket = connect()) {
                socket.setTcpNoDelay(true);
                socket.getOutputStream().write(text.substring(0, cut).getBytes(StandardCharsets.US_ASCII));
                // The port has read the first part before the second is sent.
                loop.call(() -> true);
                socket.getOutputStream().write(text.substring(cut).getBytes(StandardCharsets.US_ASCII));
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .contains("x-body: 13\r\n");
            }
        }
    }

    @Test
    void refusesWhatIsTooLarge() throws IOException {
        assertThat(talk("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 101\r\n\r\n"))
                .startsWith("HTTP/1.1 413");
        assertThat(talk("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 4294967296\r\n\r\n"))
                .startsWith("HTTP/1.1 413");
        String chunked = "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n";
        assertThat(talk(chunked + "64\r\n" + "x".repeat(100) + "\r\n1\r\nx")).startsWith("HTTP/1.1 413");
        assertThat(talk(chunked + "ffffff\r\n" + "x".repeat(101))).startsWith("HTTP/1.1 413");
        assertThat(talk("GET / HTTP/1.1\r\nHost: a\r\nA: " + "x".repeat(60_000)))
                .startsWith("HTTP/1.1 431");
        assertThat(talk("GET / HTTP/1.1\r\nHost: a\r\n" + "a: b\r\n".repeat(70) + "\r\n"))
                .startsWith("HTTP/1.1 431");
    }

    @Test
    void tellsWhoAskedWrongly() throws IOException {
        assertThat(talk("GET /wrong HTTP/1.1\r\nHost: a\r\nx-number: six\r\n" + CLOSE + "\r\n"))
                .startsWith("HTTP/1.1 400")
                .contains("x-number must be a whole number from 0 to 5");
    }

    @Test
    void closesOnWhoIsTooSlow() throws IOException {
        open(100, 20_000_000);
        assertThat(talk("POST /work HTTP/1.1\r\nHost: a\r\nContent-Length: 50\r\n\r\nslow"))
                .isEmpty();
        assertThat(talk("G")).isEmpty();
        assertThat(refused).containsExactly("too slow", "too slow");
    }

    @Test
    @Tag("simulation")
    void aPauseOfItsOwnMakesNoClientTooSlow() throws Exception {
        long patience = 3_000_000_000L;
        open(100, patience);
        try (Socket socket = connect()) {
            socket.getOutputStream().write("GET /never HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
            HangGuard.await("the connection", () -> loop.call(port::connections) == 1);
            CompletableFuture<Boolean> swept = new CompletableFuture<>();
            loop.execute(() -> {
                long until = System.nanoTime() + patience + patience / 10;
                while (System.nanoTime() < until) {
                    LockSupport.parkNanos(until - System.nanoTime());
                }
                loop.timer(() -> swept.complete(true)).arm(1);
            });
            swept.get(HangGuard.MILLIS, TimeUnit.MILLISECONDS);

            assertThat(refused).isEmpty();
            assertThat(loop.call(port::connections)).isEqualTo(1);
        }
    }

    @Test
    void noticesThatSomebodyWentAway() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write("GET /never HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            // An open connection is not enough: only a request that has reached its handler can be missed.
            HangGuard.await("the request", waiting::isDone);
        }
        assertThat(gone.get(HangGuard.MILLIS, TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void holdsNoMoreConnectionsThanItMay() throws IOException {
        open(3, PATIENT);
        try (Socket first = connect();
                Socket second = connect();
                Socket third = connect()) {
            TestServers.await(() -> loop.call(() -> port.connections()) == 3);
            assertThat(first.isConnected() && second.isConnected() && third.isConnected())
                    .isTrue();
            try (Socket fourth = connect();
                    InputStream in = fourth.getInputStream()) {

                assertThat(in.read()).isEqualTo(-1);
            }
        }
        TestServers.await(() -> loop.call(() -> port.connections()) == 0);
        assertThat(refused).containsExactly("too many connections");
    }
}
