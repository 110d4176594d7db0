package dev.drydock.check.schedule.contract;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.Randomness;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Set;

/** What a policy that is checked can find out while it picks: the time, and the requests under way at each server. */
final class CheckedContext implements Context {
    static final int MOST_SERVERS = 64;
    private static final long MILLISECOND = 1_000_000;

    private final Randomness random;
    private final int[] requests = new int[MOST_SERVERS];
    private final Deque<Integer> probes = new ArrayDeque<>();
    private final Set<Hears> used = EnumSet.noneOf(Hears.class);
    private long now;

    CheckedContext(long seed) {
        random = new Draws(seed);
    }

    void pass(long nanos) {
        now += nanos;
    }

    void started(int server) {
        requests[server]++;
    }

    void finished(int server) {
        requests[server]--;
    }

    boolean isIdle(int server) {
        return requests[server] == 0;
    }

    /** Returns the information that the policy has asked for so far. */
    Set<Hears> used() {
        return used;
    }

    /** Returns what a server reports about itself. */
    Load load(int server) {
        int held = requests[server];
        return new Load(held, (held + 1) * MILLISECOND, Math.min(1, held / 10.0), 100, 0);
    }

    /** Returns the servers probed since the previous call. */
    Deque<Integer> takeProbes() {
        Deque<Integer> taken = new ArrayDeque<>(probes);
        probes.clear();
        return taken;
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
        used.add(Hears.REQUESTS);
        return requests[server];
    }

    @Override
    public long workAt(int server) {
        used.add(Hears.WORK);
        return requests[server] * MILLISECOND;
    }

    @Override
    public void probe(int server) {
        used.add(Hears.PROBES);
        probes.add(server);
    }
}
