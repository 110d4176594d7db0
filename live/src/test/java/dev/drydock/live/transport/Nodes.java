package dev.drydock.live.transport;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.wire.Codec;
import dev.drydock.live.wire.RecordCodec;
import dev.drydock.record.LiveRecord.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Several nodes of one group on loopback, with the messages they received and the peers they refused. */
final class Nodes implements AutoCloseable {
    static final Codec<TestMessage> CODEC = RecordCodec.of(TestMessage.class);
    static final Security KEY = new Security(
            Security.Mode.MAC,
            Base64.getEncoder().encodeToString("a key for these tests, 32 bytes.".getBytes(StandardCharsets.US_ASCII)));

    final TreeMap<Integer, Address> peers = new TreeMap<>();
    final Map<Integer, TcpTransport<TestMessage>> transports = new ConcurrentHashMap<>();
    final List<Heard> heard = Collections.synchronizedList(new ArrayList<>());
    final List<String> refusals = new CopyOnWriteArrayList<>();

    LinkPlan link = LinkPlan.BARE;
    TimeLimits limits = limits(HangGuard.MILLIS, HangGuard.MILLIS);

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

    /** Returns these two limits, and otherwise such that no machine is too slow for them. */
    static TimeLimits limits(int acceptMillis, int listenMillis) {
        int never = HangGuard.MILLIS;
        return new TimeLimits(never, never, acceptMillis, listenMillis, never, never);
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

        TcpTransport<TestMessage> transport = new TcpTransport<>(
                plan,
                codec,
                (from, word) -> heard.add(new Heard(from, self, word, System.nanoTime())),
                refusals::add,
                limits);
        transports.put(self, transport);
        return transport;
    }

    TcpTransport<TestMessage> node(int number) {
        return transports.get(number);
    }

    /** Returns the numbers received by one node, in order. */
    List<Long> numbers(int at) {
        return List.copyOf(heard).stream()
                .filter(each -> each.to() == at && each.word() instanceof TestMessage.Say)
                .map(each -> ((TestMessage.Say) each.word()).number())
                .toList();
    }

    /** Returns the number of written messages whose delay a node has recorded. */
    long delaysAdded(int node) {
        return node(node).measured().stream()
                .filter(each -> each.kind() == Kind.DELAY_ADDED)
                .mapToLong(each -> each.count())
                .sum();
    }

    void awaitConnected() {
        await(() -> transports.values().stream()
                .allMatch(transport -> transport.connected().size() == peers.size() - 1));
    }

    /** Waits until a condition holds. */
    static void await(BooleanSupplier condition) {
        HangGuard.await("a condition", condition);
    }

    @Override
    public void close() {
        transports.values().forEach(TcpTransport::close);
    }
}
