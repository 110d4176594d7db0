package dev.drydock.live.server;

import dev.drydock.live.http.Loop;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Cores that compute. They measure work by the processor time of their thread ({@link
 * ThreadMXBean#getCurrentThreadCpuTime}): time in which the system ran other threads, or throttled the container, does
 * not count.
 */
final class SpinningCores implements Cores {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    /** Steps between two readings of the clock: a few microseconds. */
    private static final int STEPS = 2_000;

    /** The largest share of a job's work that handling requests may replace; beyond it, that is extra work. */
    private static final double MOST_HANDLING = 0.5;

    private static final long STEADY_SLICE_NANOS = 1_000_000;
    /** A steady use that is held back for longer than this does not catch up. */
    private static final long STEADY_BACKLOG_NANOS = 10 * STEADY_SLICE_NANOS;

    private final Loop loop;
    private final boolean metered;
    private final LongAdder computed = new LongAdder();
    private final List<Thread> steady = new ArrayList<>();
    /** Processor time of the loop's thread when the last job began. */
    private long handled;

    private final ExecutorService threads;
    private final Map<Job, Spin> spinning = new LinkedHashMap<>();
    private volatile double rate;
    /** Prevents the computation from being optimised away. */
    private volatile long result;

    private static final class Spin {
        private volatile boolean stopped;
        private volatile double left;

        Spin(double left) {
            this.left = left;
        }
    }

    /**
     * @param metered true if the processor time of the loop's thread is part of the work
     * @throws IllegalArgumentException when this Java machine cannot measure the processor time of a thread
     */
    SpinningCores(Loop loop, int cores, double rate, boolean metered) {
        if (!THREADS.isCurrentThreadCpuTimeSupported()) {
            throw new IllegalArgumentException("this Java machine cannot measure the CPU time of a thread, which --spin"
                    + " needs; run without --spin");
        }
        this.loop = loop;
        this.metered = metered;
        this.handled = THREADS.getCurrentThreadCpuTime();
        this.rate = rate;
        this.threads = Executors.newFixedThreadPool(
                cores, Thread.ofPlatform().daemon().name("core-", 1).factory());
    }

    @Override
    public void begin(Job job, Runnable done) {
        Spin spin = new Spin(metered ? job.work - handling(job) : job.work);
        spinning.put(job, spin);
        threads.execute(() -> {
            compute(spin);
            loop.execute(() -> {
                if (spinning.remove(job, spin)) {
                    job.work = 0;
                    done.run();
                }
            });
        });
    }

    /** Returns the work that the loop has done since the last job began, as far as it counts for this one. */
    private double handling(Job job) {
        long before = handled;
        handled = THREADS.getCurrentThreadCpuTime();
        double nanos = Math.min((double) (handled - before), MOST_HANDLING * job.work / rate);
        computed.add((long) nanos);
        return nanos * rate;
    }

    private void compute(Spin spin) {
        long last = THREADS.getCurrentThreadCpuTime();
        double left = spin.left;
        while (left > 0 && !spin.stopped) {
            mix(last);
            long now = THREADS.getCurrentThreadCpuTime();
            computed.add(now - last);
            left -= (now - last) * rate;
            last = now;
            spin.left = left;
        }
    }

    private void mix(long seed) {
        long mixed = seed;
        for (int step = 0; step < STEPS; step++) {
            mixed = mixed * 6_364_136_223_846_793_005L + 1_442_695_040_888_963_407L;
        }
        result = mixed;
    }

    /** Uses this many cores evenly over time from now on, besides the jobs. */
    void steadyUse(double cores) {
        steady.forEach(Thread::interrupt);
        steady.clear();
        int count = (int) Math.ceil(cores);
        for (int i = 0; i < count; i++) {
            steady.add(Thread.ofPlatform().daemon().name("steady").start(() -> keepUsing(cores / count)));
        }
    }

    private void keepUsing(double share) {
        long used = THREADS.getCurrentThreadCpuTime();
        long time = System.nanoTime();
        double owed = 0;
        while (!Thread.currentThread().isInterrupted()) {
            if (owed > 0) {
                mix(used);
            } else {
                LockSupport.parkNanos(STEADY_SLICE_NANOS);
            }
            long spent = THREADS.getCurrentThreadCpuTime() - used;
            long passed = System.nanoTime() - time;
            used += spent;
            time += passed;
            computed.add(spent);
            owed = Math.min(owed + share * passed - spent, share * STEADY_BACKLOG_NANOS);
        }
    }

    /** Returns the processor time that went into work and the steady use so far. */
    long computedNanos() {
        return computed.sum();
    }

    @Override
    public void stop(Job job) {
        Spin spin = spinning.remove(job);
        if (spin != null) {
            spin.stopped = true;
        }
    }

    @Override
    public void rate(double next) {
        rate = next;
    }

    @Override
    public double left(Job job) {
        Spin spin = spinning.get(job);
        return spin == null ? job.work : Math.max(0, spin.left);
    }

    @Override
    public void close() {
        spinning.values().forEach(spin -> spin.stopped = true);
        spinning.clear();
        threads.shutdownNow();
        steadyUse(0);
    }

    @Override
    public String toString() {
        return "spinning cores: " + result;
    }
}
