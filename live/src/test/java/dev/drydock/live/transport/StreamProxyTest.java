package dev.drydock.live.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.fleet.local.ReservedPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.plan.StreamLinks;
import dev.drydock.live.service.HangGuard;
import dev.drydock.record.LiveRecord.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The proxy is that of n1. The test plays its program, and the proxy of n2. */
@EnabledOnOs(OS.LINUX)
class StreamProxyTest {
    private static final String OWN = "127.0.0.11";
    private static final String PEER = "127.0.0.12";
    private static final long DELAY = 20_000_000;
    private static final int GUARD = HangGuard.MILLIS;

    private final List<AutoCloseable> open = new ArrayList<>();
    private int port;
    private StreamProxy proxy;

    @BeforeEach
    void start() throws IOException {
        port = kept(new ReservedPorts()).next().port();
        LinkPlan link = new LinkPlan(Delays.of(DELAY), 0, 0, 0, Delays.NONE, 0, true);
        proxy = kept(StreamProxy.start(
                1, new StreamLinks(List.of(OWN, PEER), List.of(port), new TreeMap<>(Map.of(2, link)))));
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T kept(T closeable) {
        open.add(closeable);
        return closeable;
    }

    private ServerSocket listen(Address at) throws IOException {
        ServerSocket listener = kept(new ServerSocket());
        listener.setReuseAddress(true);
        listener.bind(at.socketAddress());
        listener.setSoTimeout(GUARD);
        return listener;
    }

    private Socket accept(ServerSocket listener) throws IOException {
        Socket socket = kept(listener.accept());
        socket.setSoTimeout(GUARD);
        return socket;
    }

    private Socket connect(String from, Address to) throws IOException {
        Socket socket = kept(new Socket());
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(to.socketAddress());
        socket.setSoTimeout(GUARD);
        return socket;
    }

    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(150);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(GUARD);
    }

    @Test
    void bytesArriveWholeAndLateAndTheirDelayIsMeasured() throws Exception {
        ServerSocket peers = listen(new Address(PEER, port));
        Socket program = connect("127.0.0.1", StreamLinks.announced(2, port));
        Socket peer = accept(peers);
        byte[] sent = new byte[3 << 20];
        new Random(1).nextBytes(sent);
        FutureTask<byte[]> received =
                new FutureTask<>(() -> peer.getInputStream().readAllBytes());
        Thread.startVirtualThread(received);

        program.getOutputStream().write(sent);
        program.shutdownOutput();

        assertThat(received.get()).isEqualTo(sent);
        assertThat(peer.getInetAddress().getHostAddress()).isEqualTo(OWN);
        assertThat(proxy.sampled()).hasSize(2).allSatisfy(each -> {
            assertThat(each.subject()).isEqualTo("n1->n2");
            assertThat((double) each.quantiles().getFirst()).isGreaterThan(0.99 * DELAY);
        });
        assertThat(proxy.sampled().getLast().kind()).isEqualTo(Kind.DELAY_ADDED);
        proxy.forget();
        assertThat(proxy.sampled()).isEmpty();
    }

    @Test
    void aCutHoldsWhatTheNodeSendsEvenOnAConnectionThatThePeerOpened() throws IOException {
        ServerSocket programs = listen(StreamLinks.announced(1, port));
        Socket peer = connect(PEER, new Address(OWN, port));
        Socket program = accept(programs);

        proxy.cut(Set.of(2));
        program.getOutputStream().write(1);
        peer.getOutputStream().write(2);

        assertThat(program.getInputStream().read()).isEqualTo(2);
        program.close();
        assertSilent(peer);
        proxy.cut(Set.of());
        assertThat(peer.getInputStream().readAllBytes()).containsExactly(1);
        assertThat(proxy.sampled())
                .as("held bytes do not count as delayed")
                .allSatisfy(each -> assertThat(each.count()).isOne());
    }

    @Test
    void noConnectionIsOpenedOverACutLink() throws IOException {
        ServerSocket peers = listen(new Address(PEER, port));
        proxy.cut(Set.of(2));
        connect("127.0.0.1", StreamLinks.announced(2, port)).getOutputStream().write(7);

        peers.setSoTimeout(150);
        assertThatThrownBy(peers::accept).isInstanceOf(SocketTimeoutException.class);
        proxy.cut(Set.of());
        peers.setSoTimeout(GUARD);
        assertThat(accept(peers).getInputStream().read()).isEqualTo(7);
    }

    @Test
    void onlyTheOtherNodesAreServed() throws IOException {
        listen(StreamLinks.announced(1, port));

        assertThatThrownBy(() -> connect("127.0.0.13", new Address(OWN, port))
                        .getInputStream()
                        .read())
                .isInstanceOf(SocketException.class);
    }
}
