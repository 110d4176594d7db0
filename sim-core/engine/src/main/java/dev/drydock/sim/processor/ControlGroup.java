package dev.drydock.sim.processor;

import dev.drydock.engine.Timer;
import dev.drydock.sim.Simulation;
import java.util.Optional;

/**
 * The threads of one container. Whatever runs in it says how many of its threads {@linkplain #threads compute}, and times their work
 * by the group's {@linkplain #clock clock} instead of the simulation's. All threads of a container progress equally, so when it is
 * throttled or has to share cores, only that clock changes its pace, and no work is planned again.
 */
public final class ControlGroup {
    /** Work that is this close to its end is done: the rest is an error of rounding. */
    public static final long ROUNDING_NANOS = 64;

    private final Processor processor;
    private final Simulation simulation;
    final double weight;
    /** Null without a limit. */
    private final Bandwidth bandwidth;

    private final Optional<CpuQuota> quota;
    /** For how long after its last use periods may still be counted. */
    private final long countsForNanos;

    private final TimerHeap timers = new TimerHeap();
    /** The mark of the first of them; {@link Processor#NEVER} if there is none. */
    private long mark = Processor.NEVER;

    private CpuTimer free;

    private int threads;
    private long steadyMillis;
    private boolean throttled;
    /** Whether a timer is calling back. A thread that ends one job and begins the next then changes nothing. */
    private boolean delivering;

    /** Thousandths of a core that it could use now; 0 while it is throttled. */
    long wantMillis;
    /** Whether it is in its processor's list of groups that want any. */
    boolean listed;
    /** Its index among the groups of its processor that have an event, and when that is expected. */
    int pending = -1;

    long plannedFor = Processor.NEVER;

    /** Whether its wants have changed since the last grant. */
    private boolean asks;

    /** Share of a core that each thread has; 0 if there is none. */
    private double pace;
    /** Cores in use. */
    private double cores;

    /** When the fields below were last brought up to date. */
    private long settled;

    private long clock;
    /** The part of a nanosecond that the clock does not show; 0 unless it {@linkplain Processor#addCrowded keeps fractions}. */
    private double fraction;

    private final boolean keepsFractions;
    private double usedNanos;
    private double starvedNanos;
    private long throttledNanos;
    private long throttledPeriods;
    private double completedNanos;
    /** Null unless the trial is watched. */
    private Runnable onSpeed;
    /** When the quota runs out, or is renewed. */
    private long quotaDue = Processor.NEVER;

    ControlGroup(
            Processor processor, Simulation simulation, long weight, Optional<CpuQuota> quota, boolean keepsFractions) {
        this.keepsFractions = keepsFractions;
        this.processor = processor;
        this.simulation = simulation;
        this.weight = (double) weight;
        this.quota = quota;
        this.countsForNanos = quota.isPresent() ? 2 * quota.get().periodNanos() : 0;
        this.settled = simulation.now();
        this.bandwidth = quota.map(limit -> new Bandwidth(limit, settled)).orElse(null);
    }

    /** Changes the number of threads that compute. */
    public void threads(int change) {
        threads += change;
        if (!delivering) {
            wantsChanged();
        }
    }

    /** Sets the processor time that the container uses besides its threads, evenly over time, in thousandths of a core. */
    public void steadyUse(long cpuMillis) {
        steadyMillis = cpuMillis;
        wantsChanged();
    }

    /** Returns the processor time of a thread that has computed whenever any has, in nanoseconds. */
    public long clock() {
        return clock + progress(simulation.now() - settled);
    }

    private long progress(long span) {
        return pace == 1 ? span : (long) (span * pace + fraction);
    }

    /** Returns true if each thread has a whole core for longer than this time, unless its use or its neighbours' changes. */
    public boolean keepsFullSpeed(long nanos) {
        return pace == 1 && (quotaDue == Processor.NEVER || quotaDue - simulation.now() > nanos);
    }

    /** Calls back once the {@linkplain #clock clock} has advanced by so much. Calls for the same reading keep their order. */
    public void schedule(Computation target, long cpuNanos, int kind, long argument, Object payload) {
        CpuTimer timer = free == null ? new CpuTimer(this, true) : free;
        free = timer.nextFree;
        arm(timer.calls(target, kind, argument, payload), cpuNanos);
    }

    /** Creates a timer that runs on the {@linkplain #clock clock}. */
    public Timer timer(Computation target, int kind, long argument) {
        return new CpuTimer(this, false).calls(target, kind, argument, null);
    }

    /** Returns its limit; empty if it has none. */
    public Optional<CpuQuota> quota() {
        return quota;
    }

    /** Returns the cores that it could use now; 0 while it is throttled. */
    public double coresWanted() {
        return wantMillis / 1000.0;
    }

    /** Returns the cores that it uses now. */
    public double coresInUse() {
        return cores;
    }

    /** Returns true if its quota is used up. */
    public boolean isThrottled() {
        return throttled;
    }

    /** See {@link CpuUse#usedNanos}. */
    public double usedNanos() {
        return usedNanos + cores * (simulation.now() - settled);
    }

    /** See {@link CpuUse#throttledNanos}. */
    public long throttledNanos() {
        return throttledNanos + (throttled ? simulation.now() - settled : 0);
    }

    /** See {@link CpuUse#starvedNanos}. */
    public double starvedNanos() {
        return starvedNanos + (pace > 0 ? (simulation.now() - settled) * (1 - pace) : 0);
    }

    /** Returns the share of a core that each thread gets now; 1 if it is idle. */
    public double speed() {
        return wantMillis > 0 || throttled ? pace : 1;
    }

    /** Adds a listener for changes of the {@link #speed}, which must not change anything itself. */
    public void onSpeed(Runnable listener) {
        Runnable before = onSpeed;
        onSpeed = before == null
                ? listener
                : () -> {
                    before.run();
                    listener.run();
                };
    }

    /**
     * Notes work that a thread has completed, by the least processor time that it needs. The scheduler makes no use of this, so
     * that it can be held against the time that the scheduler has counted.
     */
    public void completed(double cpuNanos) {
        completedNanos += cpuNanos - 2 * ROUNDING_NANOS;
    }

    /** Returns the sum of the {@linkplain #completed completed} work, less what rounding may have spared. */
    public double completedNanos() {
        return completedNanos;
    }

    /** Returns its counters. Reading them changes nothing. */
    public CpuUse use() {
        long now = simulation.now();
        return new CpuUse(
                usedNanos(),
                throttledNanos(),
                starvedNanos(),
                bandwidth == null ? 0 : bandwidth.periods(cores, now),
                throttledPeriods);
    }

    /** Returns true only if its {@linkplain #use counters} have stood still since before this instant. */
    public boolean isIdleSince(long nanos) {
        return pace == 0 && !throttled && settled + countsForNanos < nanos;
    }

    /** Reads what a change of its threads needs, so that it is in the cache of the computer that simulates. */
    public long prefetch() {
        return threads
                + settled
                + quotaDue
                + mark
                + processor.prefetch()
                + (bandwidth == null ? 0 : bandwidth.periodEnd());
    }

    void arm(CpuTimer timer, long cpuNanos) {
        timers.set(timer, clock() + cpuNanos);
        timersChanged();
    }

    void cancel(CpuTimer timer) {
        timers.remove(timer);
        timersChanged();
    }

    private void timersChanged() {
        long before = mark;
        mark = timers.first() == null ? Processor.NEVER : timers.first().mark;
        if (mark != before && !delivering) {
            processor.timersChanged(this);
        }
    }

    private void wantsChanged() {
        asks = true;
        processor.wants(this, throttled ? 0 : 1000L * threads + steadyMillis);
    }

    /** Returns true if granting this share would change nothing. */
    boolean has(double share) {
        return !asks && (wantMillis == 0 || pace == share);
    }

    /** Gives it this share of the cores that it wants, from now on. */
    void grant(double share) {
        long now = simulation.now();
        settle(now);
        asks = false;
        pace = wantMillis == 0 ? 0 : share;
        cores = pace * threads + (steadyMillis == 0 ? 0 : pace * (steadyMillis / 1000.0));
        if (bandwidth != null && !throttled) {
            quotaDue = bandwidth.runsOut(cores, now);
        }
        if (onSpeed != null) {
            onSpeed.run();
        }
    }

    private void settle(long now) {
        long span = now - settled;
        if (span > 0) {
            long whole = progress(span);
            clock += whole;
            if (keepsFractions && pace < 1) {
                fraction = span * pace + fraction - whole;
            }
            usedNanos += cores * span;
            starvedNanos += pace > 0 ? span * (1 - pace) : 0;
            throttledNanos += throttled ? span : 0;
            if (bandwidth != null) {
                throttledPeriods += throttled && now >= bandwidth.periodEnd() ? 1 : 0;
                bandwidth.charge(cores, settled, now);
            }
            settled = now;
        }
    }

    /** Returns the instant of its next event; {@link Processor#NEVER} if there is none. */
    long due() {
        if (mark == Processor.NEVER || pace == 0) {
            return quotaDue;
        }
        long left = Math.max(0, mark - clock);
        long span = pace == 1 ? left : Math.min((long) (Math.max(0, left - fraction) / pace), Processor.NEVER);
        return Math.min(quotaDue, settled + span);
    }

    /** Handles the event that is {@linkplain #due due}. Work that ends just as the quota does is not held back. */
    void fire() {
        long now = simulation.now();
        settle(now);
        if (quotaDue > now || (!throttled && mark - clock <= ROUNDING_NANOS)) {
            if (clock < mark) {
                clock = mark;
                fraction = 0;
            }
            deliver(timers.first());
        } else {
            throttled = !throttled;
            quotaDue = bandwidth.periodEnd();
            wantsChanged();
        }
    }

    private void deliver(CpuTimer timer) {
        delivering = true;
        cancel(timer);
        Object payload = timer.payload;
        if (timer.borrowed) {
            timer.payload = null;
            timer.nextFree = free;
            free = timer;
        }
        int before = threads;
        timer.target.computed(timer.kind, timer.argument, payload);
        delivering = false;
        if (threads != before) {
            wantsChanged();
        }
    }
}
