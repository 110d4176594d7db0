package dev.drydock.live.transport;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.wire.Codec;
import dev.drydock.live.wire.Frames;
import dev.drydock.live.wire.Handshake;
import dev.drydock.live.wire.Identity;
import dev.drydock.record.LiveRecord.Sampled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/**
 * Connects the nodes of a group over TCP. Each node has one connection to each other, which carries messages one way
 * and signs of life the other. Both ends first prove that they know the run's key ({@link Handshake}), and every frame
 * is authenticated. The scenario's network conditions ({@link LinkPlan}) are applied to messages before they are
 * written, and their effect is measured.
 *
 * @param <M> the messages
 */
public final class TcpTransport<M> implements Transport<M> {
    private static final int BACKLOG = 128;

    /** How long a stop waits for a peer that does not read. */
    private static final long STOP_PATIENCE_NANOS = 20_000_000;

    private static final long LOOK_NANOS = 100_000;

    private final Codec<M> codec;
    private final MessageCounts traffic = new MessageCounts();
    private final ConnectionTimeouts watch;
    private final RefusalLog refusalLog;
    private final PeerListener acceptor;
    private final SortedMap<Integer, PeerLink> links = new TreeMap<>();
    private final Map<Integer, PeerArrivals<M>> arrivals = new TreeMap<>();

    /** The last encoded message, because a message is often sent to several nodes in turn. */
    private volatile Encoded latest = new Encoded(null, new byte[0]);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Encoded(Object message, byte[] bytes) {}

    /**
     * Opens a transport that listens and connects immediately.
     *
     * @param refusals receives refused peers
     * @throws IOException when it cannot listen
     */
    public TcpTransport(TransportPlan plan, Codec<M> codec, Receiver<M> receiver, RefusalListener refusals)
            throws IOException {
        this(plan, codec, receiver, refusals, TimeLimits.DEFAULT);
    }

    /** Opens a transport with other time limits. */
    TcpTransport(TransportPlan plan, Codec<M> codec, Receiver<M> receiver, RefusalListener refusals, TimeLimits limits)
            throws IOException {
        this.watch = new ConnectionTimeouts(limits);
        this.codec = codec;
        this.refusalLog = new RefusalLog(refusals);
        Handshake handshake = new Handshake(new Identity(
                plan.self(),
                plan.peers().keySet(),
                new Identity.Language(plan.run(), plan.protocol(), codec.schema()),
                plan.security()));
        ServerSocket server = listen(plan.peers().get(plan.self()).socketAddress());
        this.acceptor = new PeerListener(server, handshake, watch, refusalLog, arrivals::get);
        SplittableRandom seeds = new SplittableRandom(plan.seed());
        for (Map.Entry<Integer, Address> peer : plan.peers().entrySet()) {
            if (peer.getKey() != plan.self()) {
                addLink(plan, peer.getKey(), handshake, seeds.split());
                arrivals.put(peer.getKey(), new PeerArrivals<>(peer.getKey(), plan.self(), codec, receiver));
            }
        }
        watch.start();
        acceptor.start();
        links.values().forEach(PeerLink::start);
    }

    private void addLink(TransportPlan plan, int peer, Handshake handshake, SplittableRandom random) {
        LinkPlan linkPlan = plan.links().getOrDefault(peer, LinkPlan.BARE);
        Dialer dialer = new Dialer(peer, plan.peers().get(peer), handshake, watch, refusalLog, random.nextLong());
        Shaper shaper = new Shaper(linkPlan, random, System.nanoTime());
        links.put(peer, new PeerLink("n" + plan.self() + "->n" + peer, shaper, dialer, traffic));
    }

    static ServerSocket listen(InetSocketAddress at) throws IOException {
        ServerSocket server = new ServerSocket();
        server.setReuseAddress(true);
        server.bind(at, BACKLOG);
        return server;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException when there is no such node, or it is this one
     */
    @Override
    public void send(int to, M message) {
        PeerLink link = links.get(to);
        if (link == null) {
            throw new IllegalArgumentException("n" + to + " is not a peer of this node");
        }
        byte[] bytes = encoded(message);
        if (bytes.length > Frames.MOST_MESSAGE_BYTES) {
            traffic.handedOver(message.getClass(), bytes.length);
            traffic.overflowed(message.getClass());
        } else {
            link.send(message.getClass(), bytes);
        }
    }

    @SuppressWarnings("ReferenceEquality") // another one that is equal is encoded again, and alike
    private byte[] encoded(M message) {
        Encoded known = latest;
        if (known.message() == message) {
            return known.bytes();
        }
        Encoded fresh = new Encoded(message, codec.encode(message));
        latest = fresh;
        return fresh.bytes();
    }

    @Override
    public void cut(Set<Integer> to, Set<Integer> from) {
        links.forEach((peer, link) -> link.cut(to.contains(peer)));
        arrivals.forEach((peer, link) -> link.cut(from.contains(peer)));
    }

    @Override
    public void impair(Impairment impairment) {
        links.values().forEach(link -> link.impair(impairment));
    }

    @Override
    public void aboutToStop(boolean stops) {
        links.values().forEach(link -> link.writeEarly(stops));
        long until = System.nanoTime() + STOP_PATIENCE_NANOS;
        while (stops && !hasWrittenAll() && until - System.nanoTime() > 0) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    boolean hasWrittenAll() {
        return links.values().stream().allMatch(PeerLink::hasWrittenAll);
    }

    /** Returns the peers to which this node is connected. */
    public Set<Integer> connected() {
        Set<Integer> connected = new TreeSet<>();
        links.forEach((peer, link) -> {
            if (link.isConnected()) {
                connected.add(peer);
            }
        });
        return connected;
    }

    /**
     * Returns, for each link, the planned and the actual delays and the one-way times of incoming messages, if there
     * are any.
     */
    public List<Sampled> measured() {
        List<Sampled> measured = new ArrayList<>();
        links.values().forEach(link -> measured.addAll(link.measured()));
        arrivals.values().forEach(from -> measured.add(from.oneWay().sampled()));
        measured.removeIf(sampled -> sampled.count() == 0);
        return measured;
    }

    /** Discards the timings so far; counters continue. */
    public void forget() {
        links.values().forEach(PeerLink::forget);
        arrivals.values().forEach(from -> from.oneWay().forget());
    }

    /**
     * Returns counters by name: {@code messages.T}, {@code bytes.T}, {@code lost.T} and {@code duplicated.T} for each
     * message type T, {@code overflowed} for messages dropped because a queue was full, {@code reconnects}, and {@code
     * refused} for refused connections.
     */
    public SortedMap<String, Long> counters() {
        SortedMap<String, Long> counters = traffic.byName();
        counters.put("refused", refusalLog.count());
        return counters;
    }

    @Override
    public void close() {
        acceptor.close();
        arrivals.values().forEach(PeerArrivals::loseHeld);
        links.values().forEach(PeerLink::close);
        watch.close();
    }
}
