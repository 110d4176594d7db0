package dev.drydock.turns;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Processor time and allocated bytes of the benchmark's threads: all Java threads except the one that measures, JMH's
 * main thread and those of this package. Of threads that have ended, only the bytes are included.
 */
final class ThreadCosts {
    static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static final int MANY = 10_000;

    private static final String WORKER = "-jmh-worker-";

    private final Thread main;
    private final boolean withWorkers;

    /** Thread ids, with true for threads that do not work for the benchmark. */
    private final Map<Long, Boolean> ours = new HashMap<>();

    private Reading before;

    long cpuNanos;

    /** Without the workers, which have {@link LoopBytes}. NaN if threads have ended, and this Java does not count their bytes. */
    double bytes;

    /**
     * @param main the thread in which JMH starts and ends iterations
     * @param withWorkers whether the threads count in which JMH calls the benchmark
     */
    ThreadCosts(Thread main, boolean withWorkers) {
        this.main = main;
        this.withWorkers = withWorkers;
    }

    /** The counters at one moment. */
    private static final class Reading {
        final Map<Long, long[]> byThread = new HashMap<>();
        long started;

        /** Including the threads that have ended; less exact than the sum of those that are alive. */
        double allBytes;
    }

    /** Starts the measurement. */
    void start() {
        before = read();
    }

    /** Stops the measurement. */
    void stop() {
        Reading after = read();
        cpuNanos = 0;
        bytes = 0;
        long ofWorkers = 0;
        for (Map.Entry<Long, long[]> thread : after.byThread.entrySet()) {
            long[] from = before.byThread.getOrDefault(thread.getKey(), new long[2]);
            cpuNanos += thread.getValue()[0] - from[0];
            bytes += (double) (thread.getValue()[1] - from[1]);
            ofWorkers += LoopBytes.WORKERS.contains(thread.getKey()) ? thread.getValue()[1] - from[1] : 0;
        }
        if (after.byThread.size() < before.byThread.size() + after.started - before.started) {
            bytes = Math.max(bytes, after.allBytes - before.allBytes);
        }
        bytes -= (double) ofWorkers;
    }

    private Reading read() {
        if (ours.size() > MANY) {
            ours.clear(); // Most of them have ended.
        }
        Reading reading = new Reading();
        reading.started = THREADS.getTotalStartedThreadCount();
        long[] all = THREADS.getAllThreadIds();
        long[] ids = Arrays.stream(all).filter(id -> !isOurs(id)).toArray();
        long[] nanos = THREADS.getThreadCpuTime(ids);
        long[] allocated = THREADS.getThreadAllocatedBytes(ids);
        for (int i = 0; i < ids.length; i++) {
            if (nanos[i] >= 0 && allocated[i] >= 0) {
                reading.byThread.put(ids[i], new long[] {nanos[i], allocated[i]});
            }
        }
        long[] others = Arrays.stream(all).filter(this::isOurs).toArray();
        reading.allBytes = bytesOfAllThreads()
                - (double)
                        Arrays.stream(THREADS.getThreadAllocatedBytes(others)).sum();
        return reading;
    }

    /** The method is new in Java 21, and in updates of older versions. */
    private static double bytesOfAllThreads() {
        try {
            long all = (Long)
                    ThreadMXBean.class.getMethod("getTotalThreadAllocatedBytes").invoke(THREADS);
            return all < 0 ? Double.NaN : (double) all;
        } catch (ReflectiveOperationException e) {
            return Double.NaN;
        }
    }

    private boolean isOurs(long id) {
        return ours.computeIfAbsent(id, any -> {
            ThreadInfo thread = THREADS.getThreadInfo(id);
            String name = thread == null ? "" : thread.getThreadName();
            return id == Thread.currentThread().getId()
                    || id == main.getId()
                    || (!withWorkers && name.contains(WORKER))
                    || name.startsWith("drydock-")
                    || name.startsWith("JFR ");
        });
    }
}
