package dev.drydock.live.transport;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.wire.Codec;
import dev.drydock.live.wire.RecordCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Several nodes of one group on loopback, with the messages they received and the peers they refused. */
final class Nodes implements AutoCloseable {
    static final Codec<TestMessage> CODEC = RecordCodec.of(TestMessage.class);
    static final Security KEY = new Security(
            Security.Mode.MAC,
            Base64.getEncoder().encodeToString("a key for these tests, 32 bytes.".getBytes(StandardCharsets.US_ASCII)));
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    final TreeMap<Integer, Address> peers = new TreeMap<>();
    final Map<Integer, TcpTransport<TestMessage>> transports = new ConcurrentHashMap<>();
    final List<Heard> heard = new CopyOnWriteArrayList<>();
    final List<String> refusals = new CopyOnWriteArrayList<>();
    
    LinkPlan link = LinkPlan.BARE;

    /** A received message. */
    record Heard(int from, int to, TestMessage word, long nanos) {}

    /** Reserves ports for this number of nodes without starting them. */
    Nodes(int count) throws IOException {
        for (int node = 1; node <= count; node++) {
            peers.put(node, TestPorts.next());
        }
    }

    /** Starts this number of nodes, all connected to each other. */
    static Nodes running(int count, LinkPlan link) throws IOException {
        Nodes nodes = new Nodes(count);
        nodes.link = link;
        for (int node = 1; node <= count; node++) {
            nodes.start(node);
        }
        nodes.awaitConnected();
        return nodes;
    }

    

    TransportPlan plan(int self) {
        TreeMap<Integer, LinkPlan> links = peers.keySet().stream()
                .collect(Collectors.toMap(peer -> peer, peer -> link, (a, b) -> a, TreeMap::new));
        return new TransportPlan("test", "words", self, peers, links, KEY, self);
    }

    TcpTransport<TestMessage> start(int self) throws IOException {
        return start(plan(self), CODEC);
    }

    TcpTransport<TestMessage> start(TransportPlan plan, Codec<TestMessage> codec) throws IOException {
        int self = plan.self();
        ServerSocket port = TcpTransport.listen(peers.get(self).socketAddress());
        TcpTransport<TestMessage> transport = new TcpTransport<>(
                plan,
                codec,
                (from, word) -> heard.add(new Heard(from, self, word, System.nanoTime())),
                refusals::add,
                port);
        transports.put(self, transport);
        return transport;
    }

    TcpTransport<TestMessage> node(int number) {
        return transports.get(number);
    }

    /** Returns the numbers received by one node, in order. */
    List<Long> numbers(int at) {
        return heard.stream()
                .filter(each -> each.to() == at && each.word() instanceof TestMessage.Say)
                .map(each -> ((TestMessage.Say) each.word()).number())
                .toList();
    }

    void awaitConnected() {
        await(() -> transports.values().stream()
                .allMatch(transport -> transport.connected().size() == peers.size() - 1));
    }

    /** Waits for a condition that will hold soon. */
    static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (!condition.getAsBoolean()) {
            if (end - System.nanoTime() < 0) {
                throw new AssertionError("it never came about");
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void close() {
        transports.values().forEach(TcpTransport::close);
        
    }
}
