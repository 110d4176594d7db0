package dev.drydock.sim.network;

import dev.drydock.engine.node.ReliableLink;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;

/** One direction between two endpoints. */
final class Link {
    private static final int DEVIATIONS = 5;

    final int from;
    final int to;
    private final Distribution oneWay;
    private final Distribution jitter;
    final double loss;
    final long bitsPerSecond;
    private long freeAt;
    private long passages;
    private long lastArrival;

    /** Negative until it is asked for. */
    private double meanLatency = -1;

    /** The longest time that a message has needed to pass the bottleneck. */
    long longestPassage;

    /** The time that its messages need by their size, and when the last of them is through. */
    double neededNanos;

    /** Number of faults that cut the link. */
    int cuts;

    /** Number of messages in the other direction that overtook one and have not been rejected. */
    int early;

    /** The link whose queue and bottleneck it uses: itself, unless its sender or receiver shares a {@link Port}. */
    Link trunk = this;

    /** What waits at the sender's card for this trunk; null until something does. */
    Card.Queue unsent;

    /** The first of its own messages there, or null, and the last. */
    Card.Unsent firstUnsent;

    Card.Unsent lastUnsent;

    /** Null until a message is sent over a connection. */
    ReliableLink<Object> connection;

    /**
     * Creates a link.
     *
     * @param jitter none when null
     * @param bitsPerSecond unlimited when 0
     */
    Link(int from, int to, Distribution oneWay, Distribution jitter, double loss, long bitsPerSecond) {
        this.from = from;
        this.to = to;
        this.oneWay = oneWay;
        this.jitter = jitter;
        this.loss = loss;
        this.bitsPerSecond = bitsPerSecond;
    }

    long drawLatency(RandomStream random) {
        long latency = oneWay.sample(random);
        return jitter == null ? latency : latency + jitter.sample(random);
    }

    long freeAt() {
        return trunk.freeAt;
    }

    long busyNanos(long now) {
        return trunk.passages - Math.max(0, trunk.freeAt - now);
    }

    double meanLatency() {
        if (meanLatency < 0) {
            meanLatency = oneWay.mean() + (jitter == null ? 0 : jitter.mean());
        }
        return meanLatency;
    }

    /** Returns a latency that few messages exceed; it may be infinite. */
    double highLatency() {
        return meanLatency() + DEVIATIONS * Math.sqrt(oneWay.variance() + (jitter == null ? 0 : jitter.variance()));
    }

    /**
     * Returns when a message that enters at this time has passed the link's bottleneck, after all that entered before
     * it.
     */
    long leaves(long entersAt, int bytes) {
        return bitsPerSecond == 0 ? entersAt : pass(entersAt, bytes);
    }

    private long pass(long entersAt, int bytes) {
        long passage = Network.transmissionNanos(bytes, bitsPerSecond);
        longestPassage = Math.max(longestPassage, passage);
        trunk.passages += passage;
        trunk.freeAt = Math.max(entersAt, trunk.freeAt) + passage;
        trunk.neededNanos += Math.floor(bytes * 8e9 / bitsPerSecond);

        return trunk.freeAt;
    }

    /** Returns the earliest arrival, not before this one, at which the message overtakes no other. */
    long inOrder(long arrival) {
        lastArrival = Math.max(lastArrival, arrival);
        return lastArrival;
    }
}
