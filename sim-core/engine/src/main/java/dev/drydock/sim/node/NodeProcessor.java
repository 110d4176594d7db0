package dev.drydock.sim.node;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.Optional;

/**
 * The processor of one node: how long messages wait for it, and how long the state machine blocks the node.
 *
 * <p>Both kinds of work add up. If a snapshot takes 5 ms and a message 1 ms, a message that arrives as the snapshot begins is
 * handled after 6 ms. But only the state machine blocks, which also holds back timers and replies.
 */
final class NodeProcessor {
    /** What {@link #admit} returns for a message that needs no event of its own. */
    static final long AT_ONCE = -1;

    private final Simulation simulation;
    private final SimNode<?, ?> node;
    private final int kind;
    private final CpuSpec cpu;
    private final RandomStream random;

    /** Null if messages take no time. */
    private final Distribution perMessage;

    /** Null if requests take no time. */
    private final Distribution perRequest;

    private double slowness = 1;
    private long freeAt;

    /** All work so far, including what is not done yet. */
    private long given;

    /** Whether the state machine is at work, which it is until {@link #blockedUntil}. */
    private boolean blocked;

    private long blockedUntil;

    /**
     * Creates an idle processor.
     *
     * @param kind of the node's event that must call {@link #unblock} with its argument
     */
    NodeProcessor(Simulation simulation, SimNode<?, ?> node, int kind, CpuSpec cpu, RandomStream random) {
        this.simulation = simulation;
        this.node = node;
        this.kind = kind;
        this.cpu = cpu;
        this.random = random;
        this.perMessage = cpu.perMessage().orElse(null);
        this.perRequest = cpu.perRequest().orElse(null);
    }

    /** Slows all further work by this factor. */
    void slow(double factor) {
        slowness = factor;
    }

    /** Drops all work, because the node has gone down. */
    void reset() {
        workUntil(simulation.now());
        blocked = false;
    }

    /** Returns the time until all work so far is done. */
    long busyFor() {
        return Math.max(0, freeAt - simulation.now());
    }

    /** Returns for how long it has been busy so far. */
    long worked() {
        return given - busyFor();
    }

    private void workUntil(long nanos) {
        given += nanos - Math.max(freeAt, simulation.now());
        freeAt = nanos;
    }

    /** Queues a message. Returns the time until it has been processed, or {@link #AT_ONCE}. */
    long admit(Object message) {
        Distribution cost = message instanceof ClientRequest ? perRequest : perMessage;
        long busy = busyFor();
        if (cost == null && busy == 0) {
            return AT_ONCE;
        }
        long nanos = cost == null ? 0 : cost.sample(random);
        long slowed = slowness == 1 ? nanos : Math.min((long) (nanos * slowness), Distribution.LONGEST);
        long delay = Math.min(busy + slowed, Distribution.LONGEST);
        workUntil(simulation.now() + delay);
        return delay;
    }

    /** Blocks the node while its state machine applies a command. */
    void apply() {
        block(cpu.perApply(), 0);
    }

    /** Blocks the node while its state machine takes a snapshot. */
    void take(Bytes snapshot) {
        block(cpu.perSnapshot(), nanosFor(snapshot));
    }

    /** Blocks the node while its state machine restores a snapshot. */
    void restore(Bytes snapshot) {
        block(cpu.perRestore(), nanosFor(snapshot));
    }

    private double nanosFor(Bytes snapshot) {
        return cpu.snapshotBytesPerSecond().isPresent()
                ? snapshot.size() * 1e9 / cpu.snapshotBytesPerSecond().getAsLong()
                : 0;
    }

    /** Blocks the node for a drawn time and further nanoseconds, after the work that blocks it already. */
    private void block(Optional<Distribution> time, double moreNanos) {
        if (time.isEmpty() && moreNanos == 0) {
            return;
        }
        long now = simulation.now();
        double work = ((time.isPresent() ? time.get().sample(random) : 0) + moreNanos) * slowness;
        blockedUntil = now + (long) Math.min(blockedFor() + work, (double) Distribution.LONGEST);
        workUntil(now + (long) Math.min(busyFor() + work, (double) Distribution.LONGEST));
        if (!blocked) {
            blocked = true;
            simulation.schedule(node, blockedUntil - now, kind, node.downs());
        }
    }

    boolean isBlocked() {
        return blocked;
    }

    /** Returns the time until the state machine has done its work. */
    long blockedFor() {
        return blocked ? blockedUntil - simulation.now() : 0;
    }

    /**
     * Ends the blocking and returns true, unless more work has come since the event was scheduled.
     *
     * @param downs how often the node had gone down then; events of an earlier life are ignored
     */
    boolean unblock(long downs) {
        if (downs != node.downs()) {
            return false;
        } else if (blockedFor() > 0) {
            simulation.schedule(node, blockedFor(), kind, downs);
            return false;
        }
        blocked = false;
        return true;
    }
}
