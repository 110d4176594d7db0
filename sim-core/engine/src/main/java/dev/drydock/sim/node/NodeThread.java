package dev.drydock.sim.node;

import dev.drydock.engine.Timer;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.processor.Computation;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.random.Distribution;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * The one thread of a node whose work can be held up: by a fault, a container or a {@link SharedMachine}. Its
 * {@linkplain #clock clock} shows the work that it has done, which is its processor time unless a fault slows it.
 *
 * <p>An event that follows from work is first scheduled as outside a container, so a node that is never short of processor time
 * has the same events in the same order. Only an event that finds the clock behind goes on waiting, in the control group.
 * The events of a node that shares its machine with others wait there from the start, which saves a third of all events.
 */
final class NodeThread extends Entity implements Computation {
    private static final long UNARMED = -1;
    private static final Comparator<Job> BY_MARK =
            (a, b) -> a.mark == b.mark ? Long.compare(a.sequence, b.sequence) : Long.compare(a.mark, b.mark);

    /** An event of the node that is due when the clock has reached a mark. */
    private static final class Job {
        long mark;
        long sequence;

        /** When it would happen if the node had a core of its own. */
        long idealAt;

        long ownWait;

        int downs;
        int kind;
        long argument;
        Object payload;
        Job nextUnused;
    }

    /** Jobs to use again. The threads of one machine share them, so that they stay in the cache of the computer that simulates. */
    static final class Pool {
        private Job first;
    }

    final LostTime lost;

    /** By how much losses have delayed its events, and how long these would have waited without any. */
    final Delays shortages = new Delays();

    final Delays ownWaits = new Delays();

    private final Simulation simulation;
    private final SimNode<?, ?> node;
    private final NodeInbox inbox;
    private final PriorityQueue<Job> late = new PriorityQueue<>(1, BY_MARK);
    private final Pool unused;
    private long sequence;

    private ControlGroup group;
    private Timer timer;

    /** The mark for which the timer is set. */
    private long armedFor = UNARMED;

    private boolean computing;

    /** Its processor time while it does not compute, and by how much that is behind the clock of the group while it does. */
    private long stoppedAt;

    private long behind;

    /** The mark at which all work is done. */
    private long freeAt;

    private double slowness = 1;
    /** Its processor time and its clock when the slowness last changed. */
    private long slowedAt;

    private long workedAt;

    NodeThread(Simulation simulation, SimNode<?, ?> node, NodeInbox inbox, Pool unused) {
        super(simulation);
        this.unused = unused;
        this.simulation = simulation;
        this.node = node;
        this.inbox = inbox;
        this.lost = new LostTime(simulation);
        this.stoppedAt = simulation.now();
    }

    /** Continues in this container. */
    void moveTo(NodeHost host) {
        if (computing) {
            stop();
        }
        group = host.group();
        timer = group.timer(this, 0, 0);
        lost.moveTo(host);
        update();
    }

    long clock() {
        long since = cpuTime() - slowedAt;
        return workedAt + (slowness == 1 ? since : (long) (since / slowness));
    }

    /** Lets all work that is left take this many times as long as usual. */
    void slow(double factor) {
        workedAt = clock();
        slowedAt = cpuTime();
        slowness = factor;
        armedFor = UNARMED;
        update();
    }

    /** Returns the processor time for this work at the present speed. */
    long timeFor(long work) {
        return slowness == 1 ? work : Math.min((long) (work * slowness), Distribution.LONGEST);
    }

    /** Returns the processor time that being slow has cost so far. */
    long slowedBy() {
        return cpuTime() - clock();
    }

    private long cpuTime() {
        return computing ? group.clock() - behind : stoppedAt;
    }

    ControlGroup group() {
        return group;
    }

    /** Returns true if it has no work, and all marks so far are also past by the clock of the simulation. */
    boolean isIdle() {
        return !computing && late.isEmpty() && clock() <= simulation.now();
    }

    /** Computes until the clock has reached this mark. */
    void workUntil(long mark) {
        freeAt = mark;
        update();
    }

    /**
     * Gives the node an event after this much work.
     *
     * @param idealAt when that would be if the node had a core of its own
     */
    void schedule(long work, long idealAt, int kind, long argument, Object payload) {
        Job job = job(clock() + work, idealAt, kind, argument, payload);
        if (node.nodesOnMachine() == 1 && slowness == 1) {
            simulation.schedule(this, work, 0, 0, job);
        } else {
            late.add(job);
            update();
        }
    }

    /** Gives the node an event as soon as its container runs and the clock has reached a mark, after all that are due before. */
    void await(long mark, int kind, long argument) {
        late.add(job(mark, simulation.now(), kind, argument, null));
        update();
    }

    /** Takes over an event that was scheduled before the thread existed. Returns false instead if it is on time. */
    boolean adopts(int kind, long argument, Object payload) {
        // Until then, the clock was that of the simulation.
        long mark = simulation.now();
        if (!isBehind(mark)) {
            return false;
        }
        Job job = job(mark, mark, kind, argument, payload);
        job.sequence += Long.MIN_VALUE;
        late.add(job);
        update();
        return true;
    }

    /** Returns true if the clock has not reached a mark, or an event that was due by then has yet to happen. */
    boolean isBehind(long mark) {
        return clock() < mark || (!late.isEmpty() && late.peek().mark <= mark);
    }

    /** Returns by how much a lack of processor time has delayed the next event so far. */
    long overdue() {
        return late.isEmpty() ? 0 : lost.since(late.peek().idealAt);
    }

    /** Returns how long the next event that is late would have waited without any losses. */
    long ownWaitOfOverdue() {
        return late.isEmpty() ? 0 : late.peek().ownWait;
    }

    /** Lets the events that are late happen without further work, because the node has gone down. */
    void dropLate() {
        while (!late.isEmpty()) {
            simulation.schedule(this, 0, 0, 0, late.poll());
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        Job job = (Job) payload;
        if (job.downs == node.downs() && isBehind(job.mark)) {
            late.add(job);
            update();
        } else {
            deliver(job);
        }
    }

    @Override
    public void computed(int kind, long argument, Object payload) {
        // The group's timers may be a few nanoseconds early.
        long early = Math.max(0, armedFor - clock());
        if (slowness == 1) {
            behind -= early;
        } else {
            workedAt += early;
        }
        armedFor = UNARMED;
        lost.settle();
        while (computing && !late.isEmpty() && late.peek().mark <= clock()) {
            deliver(late.poll());
        }
        update();
    }

    /** Starts or stops to compute as the node's work and its pauses demand, and sets the timer for the next mark. */
    void update() {
        boolean wants = !inbox.isPaused() && (freeAt > clock() || !late.isEmpty());
        if (wants && !computing) {
            behind = group.clock() - stoppedAt;
            computing = true;
            lost.begin();
            group.threads(1);
        } else if (computing && !wants) {
            stop();
        }
        long mark = late.isEmpty() ? freeAt : late.peek().mark;
        if (computing && mark != armedFor) {
            armedFor = mark;
            timer.arm(timeFor(Math.max(0, mark - clock())));
        }
    }

    private void stop() {
        lost.end();
        stoppedAt = cpuTime();
        computing = false;
        armedFor = UNARMED;
        timer.cancel();
        group.threads(-1);
    }

    private Job job(long mark, long idealAt, int kind, long argument, Object payload) {
        Job job = unused.first == null ? new Job() : unused.first;
        unused.first = job.nextUnused;
        job.mark = mark;
        job.sequence = sequence++;
        job.idealAt = idealAt;
        job.ownWait = idealAt - simulation.now();
        ownWaits.add(job.ownWait, idealAt);
        job.downs = node.downs();
        job.kind = kind;
        job.argument = argument;
        job.payload = payload;
        return job;
    }

    private void deliver(Job job) {
        long delay = lost.since(job.idealAt);
        shortages.add(delay, simulation.now());
        ownWaits.add(job.ownWait, simulation.now());
        inbox.handle(job.kind, job.argument, job.payload, delay);
        job.payload = null;
        job.nextUnused = unused.first;
        unused.first = job;
    }
}
