package dev.drydock.sim.node;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.processor.Processor;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.Optional;

/**
 * The processor of one node: how long messages wait for it, and how long a snapshot blocks the node.
 *
 * <p>Both kinds of work add up. If a snapshot takes 5 ms and a message 1 ms, a message that arrives as the snapshot begins is
 * handled after 6 ms. But only a snapshot blocks, which also holds back timers and replies.
 *
 * <p>Work is timed by the clock of the simulation, or by that of a {@link NodeThread} if the node is in a container
 * or is slowed or frozen. That clock counts work done, so a change of speed applies to all that is left.
 */
final class NodeProcessor {
    /** Nothing goes ahead of more messages than this, so that an overloaded node gains no capacity by it. */
    private static final int MOST_OVERTAKEN = 256;

    /** Null if moving data takes no time. */
    final TransferCosts costs;

    final NodeWork work = new NodeWork(this);

    private final Simulation simulation;
    private final SimNode<?, ?> node;
    private final CpuSpec cpu;
    private final RandomStream random;

    /** Null if messages take no time. */
    private final Distribution perMessage;

    /** Null if requests take no time. */
    private final Distribution perRequest;

    /** The mean of {@link #perMessage}, or 0. */
    private final double messageNanos;

    private final boolean chargesArrivals;
    final boolean chargesApplying;

    private double slowness = 1;
    private long freeAt;
    /** When the work will be done that went ahead of the queue. */
    private long aheadUntil;

    /** All work so far, including what is not done yet. */
    private long given;

    /** Whether the state machine is at work, which it is until {@link #blockedUntil}. */
    private boolean blocked;

    private long blockedUntil;

    /** The lengths of such times; null before the first. */
    private Delays blocks;

    /** Null while work is timed by the simulation. */
    private NodeThread thread;
    /** Whether the thread runs in a container or on a shared machine, where it can be short of processor time. */
    private boolean hosted;
    /** The time of the last event that was scheduled before it had a thread; -1 for none. */
    private long unthreadedUntil = -1;

    private double speed = 1;

    /** In a container: when all work would be done if the node had a core of its own. */
    private long idealFreeAt;

    /** Whether the node waits for the next period of its container's quota. */
    private boolean throttled;

    NodeProcessor(Simulation simulation, SimNode<?, ?> node, CpuSpec cpu, RandomStream random) {
        this.simulation = simulation;
        this.node = node;
        this.cpu = cpu;
        this.random = random;
        this.costs = TransferCosts.of(cpu, simulation, node.name());
        this.perMessage = cpu.perMessage().orElse(null);
        this.messageNanos = perMessage == null ? 0 : perMessage.mean();
        this.perRequest = cpu.perRequest().orElse(null);
        this.chargesArrivals = costs != null || perMessage != null || perRequest != null;
        this.chargesApplying = cpu.perApply().filter(time -> time.mean() > 0).isPresent();
    }

    boolean takesTime() {
        return cpu.takesTime();
    }

    boolean chargesStateMachine() {
        return cpu.stateMachineTakesTime();
    }

    /** Does all further work in a container. */
    void runIn(NodeHost host, NodeInbox inbox, NodeThread.Pool jobs) {
        if (thread == null) {
            thread = new NodeThread(simulation, node, inbox, jobs);
        }
        hosted = true;
        speed = host.speed();
        work.runsAt(slowness / speed);
        thread.moveTo(host);
    }

    /** Moves the work to a thread with a core of its own, unless it has one. */
    private void needThread(NodeInbox inbox) {
        if (thread == null) {
            unthreadedUntil = freeAt;
            idealFreeAt = freeAt;
            thread = new NodeThread(simulation, node, inbox, new NodeThread.Pool());
            thread.moveTo(
                    new NodeHost(new Processor(simulation, 0).add(1, Optional.empty()), 1, (throttled, starved) -> {}));
            thread.workUntil(freeAt);
        }
    }

    /** Lets the simulation time the work again once a fault is over and its backlog is done, which saves an event for each input. */
    private void releaseThread() {
        if (thread != null && !hosted && slowness == 1 && thread.isIdle() && node.isRunning() && !blocked) {
            given += thread.slowedBy();
            thread = null;
            freeAt = simulation.now();
            aheadUntil = 0;
            unthreadedUntil = -1;
        }
    }

    /** Returns true if an event from before the thread has come too early. The node gets it again when its work is done. */
    boolean holdsBack(int kind, long argument, Object payload) {
        return simulation.now() <= unthreadedUntil
                && kind != NodeInbox.TIMER
                && kind != NodeInbox.FOLLOW
                && thread.adopts(kind, argument, payload);
    }

    /** Returns null while work is timed by the simulation. */
    NodeThread thread() {
        return thread;
    }

    /** Returns true if it can be throttled or have to wait for a core. */
    boolean isHosted() {
        return hosted;
    }

    /** Returns the reading of the clock that times its work. */
    long clock() {
        return thread == null ? simulation.now() : thread.clock();
    }

    /** Returns the time that it has lost so far because it was throttled or waited for a core. */
    long lost() {
        return thread == null ? 0 : thread.lost.total();
    }

    /** Stops or continues the work, after the node was paused or resumed. */
    void pauseChanged(NodeInbox inbox) {
        if (workLeft() > 0) {
            needThread(inbox);
        }
        if (thread != null) {
            thread.update();
            idealFreeAt = simulation.now() + busyFor();
        }
    }

    /** Slows all work that is left and all further work by this factor. */
    void slow(double factor, NodeInbox inbox) {
        if (factor == slowness || !takesTime()) {
            return;
        }
        needThread(inbox);
        double ideal = Math.max(0, idealFreeAt - simulation.now()) / slowness;
        slowness = factor;
        thread.slow(factor);
        idealFreeAt = simulation.now() + timeFor((long) ideal);
        work.runsAt(slowness / speed);
    }

    /** Returns the processor time for this work at the present speed. */
    private long timeFor(long amount) {
        return slowness == 1 ? amount : thread.timeFor(amount);
    }

    /** Returns the processor time for a cost, on its machine and at the present speed. */
    long durationOf(long nanos) {
        return timeFor(amountOf(nanos));
    }

    private long amountOf(long nanos) {
        return speed == 1 ? nanos : Math.min((long) (nanos / speed), Distribution.LONGEST);
    }

    /** Drops all work, because the node has gone down. */
    void reset() {
        work.goesDown();

        if (thread != null) {
            thread.dropLate();
        }
        workUntil(clock());
        idealFreeAt = 0;
        aheadUntil = 0;
        unthreadedUntil = -1;
        blocked = false;
        throttled = false;
    }

    /** Returns the processor time until all work so far is done. */
    long busyFor() {
        return timeFor(workLeft());
    }

    /** Returns by how much the {@link #clock} has to advance until then. */
    long workLeft() {
        return Math.max(0, freeAt - clock());
    }

    /** Returns what {@link #busyFor} would be if the node had a core of its own. */
    long ownBacklog() {
        return !hosted || !node.isRunning()
                ? busyFor()
                : Math.min(busyFor(), Math.max(0, idealFreeAt - simulation.now()));
    }

    /** Returns for how long it has been busy so far. */
    long worked() {
        return given - workLeft() + (thread == null ? 0 : thread.slowedBy());
    }

    private void workUntil(long nanos) {
        given += nanos - Math.max(freeAt, clock());
        freeAt = nanos;
        if (thread != null) {
            thread.workUntil(nanos);
        }
    }

    /**
     * Queues a message, for which the node gets an event when it has been processed. Returns false instead if it needs no event.
     *
     * @param lost by how much a lack of processor time has delayed it already
     */
    boolean admit(int from, Object message, long lost) {
        return (chargesArrivals || workLeft() > 0) && charge(from, message, lost);
    }

    private boolean charge(int from, Object message, long lost) {
        Distribution cost = message instanceof ClientRequest ? perRequest : perMessage;
        long content = costs == null ? 0 : costs.ofReceiving(message);
        if (cost == null && content == 0 && workLeft() == 0) {
            return false;
        }
        long nanos = content + (cost == null ? 0 : cost.sample(random));
        enqueue(nanos, NodeInbox.PROCESS, ((long) node.downs() << 32) | from, message, lost);
        return true;
    }

    /** Queues work, after which the node gets an event with the number of times that it has gone down. */
    void enqueue(long nanos, int kind) {
        enqueue(nanos, kind, node.downs(), null, 0);
    }

    private void enqueue(long nanos, int kind, long argument, Object message, long lost) {
        releaseThread();
        long busy = workLeft();

        long delay = Math.min(busy + amountOf(nanos), Distribution.LONGEST);
        workUntil(clock() + delay);
        if (thread == null) {
            simulation.schedule(node, delay, kind, argument, message);
        } else {
            idealFreeAt = Math.max(idealFreeAt, simulation.now() - lost) + timeFor(delay) - timeFor(busy);
            thread.schedule(delay, idealFreeAt, kind, argument, message);
        }
    }

    /** Returns true if this is less work than a message, and the queue is short enough for {@link #enqueueFirst}. */
    boolean mayGoFirst(double nanos) {
        return nanos < messageNanos && !blocked && workLeft() > 0 && workLeft() < MOST_OVERTAKEN * messageNanos / speed;
    }

    /** Does work ahead of the queue. As with a snapshot, the time is taken from later arrivals. */
    void enqueueFirst(long nanos, int kind) {
        long amount = amountOf(nanos);
        aheadUntil = Math.max(aheadUntil, clock()) + amount;
        workUntil(freeAt + amount);
        idealFreeAt += timeFor(amount);
        work.wentFirst(timeFor(amount));
        after(aheadUntil - clock(), kind);
    }

    /** Gives the node an event when the {@link #clock} has advanced by so much. */
    private void after(long nanos, int kind) {
        if (thread == null) {
            simulation.schedule(node, nanos, kind, node.downs(), null);
        } else {
            thread.schedule(nanos, simulation.now() + timeFor(nanos), kind, node.downs(), null);
        }
    }

    /** Draws the work to apply an entry. */
    long drawApplying() {
        return cpu.perApply().orElseThrow().sample(random);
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
        long now = clock();
        long busy = workLeft();
        double work = ((time.isPresent() ? time.get().sample(random) : 0) + moreNanos) / speed;
        blockedUntil = now + (long) Math.min(blockingWork() + work, (double) Distribution.LONGEST);
        workUntil(now + (long) Math.min(busy + work, (double) Distribution.LONGEST));
        idealFreeAt = Math.max(idealFreeAt, simulation.now()) + timeFor(freeAt - now) - timeFor(busy);
        if (!blocked) {
            blocked = true;
            after(blockingWork(), NodeInbox.UNBLOCK);
        }
        blocks = blocks == null ? new Delays() : blocks;
        blocks.add(blockedFor(), simulation.now() + blockedFor());
    }

    /** Blocks the node until the next period if its container has used up its quota. */
    void checkQuota() {
        if (thread != null && !throttled && thread.group().isThrottled()) {
            throttled = true;
            thread.await(thread.clock(), NodeInbox.NEW_PERIOD, 0);
        }
    }

    /** Ends the blocking by {@link #checkQuota}. */
    void beginPeriod() {
        throttled = false;
    }

    boolean isBlocked() {
        return blocked || throttled;
    }

    /** Returns about the longest that a backlog of the state machine has blocked the node within this time. */
    long longestBlock(long withinNanos) {
        return blocks == null ? 0 : blocks.longestSince(simulation.now() - withinNanos);
    }

    /** Returns the processor time until the state machine has done its work. */
    long blockedFor() {
        return timeFor(blockingWork());
    }

    private long blockingWork() {
        return blocked ? Math.max(0, blockedUntil - clock()) : 0;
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
            after(blockingWork(), NodeInbox.UNBLOCK);
            return false;
        }
        blocked = false;
        return true;
    }
}
