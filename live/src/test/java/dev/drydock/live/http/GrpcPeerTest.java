package dev.drydock.live.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How calls fail; {@code EtcdStoreTest} has those that succeed. */
class GrpcPeerTest {
    private final List<Throwable> bugs = new CopyOnWriteArrayList<>();
    private final Loop loop = new Loop("test", bugs::add);
    private final Address address;
    private final ServerSocket server;

    GrpcPeerTest() throws IOException {
        address = TestPorts.next();
        server = new ServerSocket();
        server.setReuseAddress(true);
        server.setSoTimeout(HangGuard.MILLIS);
        server.bind(address.socketAddress());
    }

    @AfterEach
    void close() throws IOException {
        loop.close();
        server.close();
        assertThat(bugs).isEmpty();
    }

    private CompletableFuture<byte[]> call(GrpcPeer peer) {
        return loop.call(() -> peer.call("/a/B", "request".getBytes(StandardCharsets.UTF_8)));
    }

    private static Throwable failure(CompletableFuture<byte[]> answer) {
        return catchThrowable(() -> answer.get(HangGuard.NANOS, TimeUnit.NANOSECONDS))
                .getCause();
    }

    @Test
    void aCallThatReachedAKilledServerIsNotTakenForUnsent() throws IOException {
        GrpcPeer peer = new GrpcPeer(loop, address, HangGuard.NANOS);
        for (boolean reset : List.of(false, true)) {
            CompletableFuture<byte[]> answer = call(peer);
            try (Socket socket = server.accept();
                    Scanner in = new Scanner(socket.getInputStream(), StandardCharsets.ISO_8859_1)) {
                socket.setSoTimeout(HangGuard.MILLIS);
                socket.setSoLinger(reset, 0);
                assertThat(in.findWithinHorizon("reques", 0)).isNotNull();
            }
            assertThat(failure(answer)).isExactlyInstanceOf(SocketException.class);
        }
        server.close();
        assertThat(failure(call(peer))).isInstanceOf(ConnectException.class);
    }

    @Test
    void callsOfAFrozenServerTimeOut() {
        GrpcPeer peer = new GrpcPeer(loop, address, 1_000_000);

        assertThat(failure(call(peer))).isInstanceOf(SocketTimeoutException.class);
        assertThat(failure(call(peer))).isInstanceOf(SocketTimeoutException.class);
    }
}
