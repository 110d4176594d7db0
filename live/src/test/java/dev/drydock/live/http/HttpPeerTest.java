package dev.drydock.live.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpPeerTest {
    private final CopyOnWriteArrayList<Throwable> troubles = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final Loop loop = new Loop("test", troubles::add);
    private ServerSocket server;
    private HttpPeer peer;

    @BeforeEach
    void open() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        server.setSoTimeout(HangGuard.MILLIS);
        peer = peer(new Address("127.0.0.1", server.getLocalPort()));
    }

    private HttpPeer peer(Address at) {
        return new HttpPeer(loop, at, new HttpLimits(1, 1, 512, 100, 1));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        loop.close();
        assertThat(troubles).isEmpty();
    }

    private HttpPeer.Call ask(HttpPeer whom, String method) {
        return loop.call(() -> whom.send(method, "/", new HeaderText(), new byte[0], new HttpPeer.Listener() {
            @Override
            public void begun() {
                heard.add("begun");
            }

            @Override
            public void answered(int status, Headers headers, byte[] body) {
                heard.add(status + " " + new String(body, StandardCharsets.US_ASCII));
            }

            @Override
            public void failed(boolean refused) {
                heard.add(refused ? "refused" : "failed");
            }
        }));
    }

    private String heard() throws InterruptedException {
        return heard.poll(HangGuard.MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void readRequest(Socket socket) throws IOException {
        socket.setSoTimeout(HangGuard.MILLIS);
        InputStream in = socket.getInputStream();
        StringBuilder text = new StringBuilder();
        while (text.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            assertThat(next).as("the connection stays open").isNotNegative();
            text.append((char) next);
        }
    }

    private static void say(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void readsEveryKindOfAnswerOverOneConnection() throws Exception {
        ask(peer, "GET");
        try (Socket socket = server.accept()) {
            readRequest(socket);
            say(socket, "HTTP/1.1 102 Processing\r\n\r\n");
            assertThat(heard()).isEqualTo("begun");
            say(socket, "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nabc");
            assertThat(heard()).isEqualTo("200 abc");
            ask(peer, "HEAD");
            readRequest(socket);
            say(socket, "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n");
            assertThat(heard()).isEqualTo("200 ");
            ask(peer, "GET");
            readRequest(socket);
            say(socket, "HTTP/1.1 503 No\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nno\r\n0\r\n\r\n");
            assertThat(heard()).isEqualTo("503 no");
            ask(peer, "GET");
            readRequest(socket);
            say(socket, "HTTP/1.0 200 OK\r\n\r\nto the end");
        }
        assertThat(heard()).isEqualTo("200 to the end");
        assertThat(heard).isEmpty();
    }

    @Test
    void saysWhetherARequestMayHaveReachedAnybody() throws Exception {
        ask(peer(TestPorts.next()), "GET");
        assertThat(heard()).isEqualTo("refused");
        ask(peer, "GET");
        server.accept().close();
        assertThat(heard()).isEqualTo("failed");
        ask(peer, "GET");
        try (Socket socket = server.accept()) {
            readRequest(socket);
            say(socket, "HTTP/1.1 200 OK\r\nContent-Length: 101\r\n\r\n" + "x".repeat(101));
            assertThat(heard()).as("more than it takes").isEqualTo("failed");
        }
    }

    @Test
    void aCancelledRequestIsHeardOfNoMore() throws Exception {
        HttpPeer.Call call = ask(peer, "GET");
        try (Socket socket = server.accept()) {
            readRequest(socket);
            loop.call(() -> {
                call.cancel();
                return true;
            });
            socket.setSoTimeout(HangGuard.MILLIS);
            assertThat(isOver(socket)).isTrue();
        }
        assertThat(loop.call(peer::inProgress)).isZero();
        assertThat(heard).isEmpty();
    }

    private static boolean isOver(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return e.getMessage().contains("reset");
        }
    }
}
