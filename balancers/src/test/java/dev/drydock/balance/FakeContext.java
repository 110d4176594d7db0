package dev.drydock.balance;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.LoadChanges;
import dev.drydock.protocol.balance.Randomness;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/** The context of a policy in a test; all values can be set. */
public final class FakeContext implements Context {
    private final Randomness random;
    private final Deque<Integer> probes = new ArrayDeque<>();

    public long now;
    public int[] requests = new int[64];
    public long[] work = new long[64];
    public double[] speeds = DoubleStream.generate(() -> 1).limit(64).toArray();
    public LoadChanges changes;
    /** Number of questions about requests or work. */
    public long reads;

    public boolean watched;
    public String explained;

    public FakeContext(long seed) {
        this(new Draws(seed));
    }

    public FakeContext(Randomness random) {
        this.random = random;
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public Randomness random() {
        return random;
    }

    @Override
    public int requestsAt(int server) {
        reads++;
        return requests[server];
    }

    @Override
    public long workAt(int server) {
        reads++;
        return work[server];
    }

    @Override
    public LoadChanges changes() {
        return changes;
    }

    @Override
    public double speedOf(int server) {
        return speeds[server];
    }

    @Override
    public void probe(int server) {
        probes.add(server);
    }

    @Override
    public boolean isWatched() {
        return watched;
    }

    @Override
    public void explain(Supplier<String> sentence) {
        explained = watched ? sentence.get() : null;
    }

    /** Returns the servers probed since the previous call. */
    public Deque<Integer> takeProbes() {
        Deque<Integer> taken = new ArrayDeque<>(probes);
        probes.clear();
        return taken;
    }
}
