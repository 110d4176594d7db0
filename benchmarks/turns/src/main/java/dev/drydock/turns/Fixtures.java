package dev.drydock.turns;

import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/**
 * Costs of {@code @Setup} and {@code @TearDown} methods, which are not part of JMH's score. {@code drydock bench} adds
 * calls of this class around them, in its copy of the code that JMH generates.
 */
public final class Fixtures {
    private static final ThreadLocal<Fixtures> OF_THREAD = ThreadLocal.withInitial(Fixtures::new);

    /** On older versions of Java, reading the allocated bytes allocates some. */
    private static final long READING_BYTES = readingBytes();

    static final LongAdder CPU_NANOS = new LongAdder();
    static final LongAdder QUEUED_NANOS = new LongAdder();
    static final DoubleAdder BYTES = new DoubleAdder();

    /** True if fixtures run for each invocation. Reading their processor time would take longer than many of them. */
    static volatile boolean perInvocation;

    private static volatile Thread main;
    private static volatile boolean alone;

    /** Threads that work for a fixture; they can only be told from the benchmark's if that has a single one. */
    private final ThreadCosts helpers = new ThreadCosts(main);

    private long cpuNanos;
    private long queuedNanos;
    private long bytes;

    private Fixtures() {}

    /** Starts to count for a turn of a benchmark with this number of threads; called by JMH's main thread. */
    static void reset(int threads) {
        main = Thread.currentThread();
        alone = threads == 1;
        CPU_NANOS.reset();
        QUEUED_NANOS.reset();
        BYTES.reset();
    }

    /** Called before a fixture of a trial or an iteration. */
    public static void before() {
        long bytes = allocated();
        Fixtures own = OF_THREAD.get();
        own.bytes = bytes;
        own.cpuNanos = ThreadCosts.THREADS.getCurrentThreadCpuTime();
        own.queuedNanos = ProcessorQueue.ofThisThread();
        if (alone) {
            own.helpers.start();
        }
    }

    /** Called after a fixture of a trial or an iteration. */
    public static void after() {
        Fixtures own = OF_THREAD.get();
        if (alone) {
            own.helpers.stop();
            CPU_NANOS.add(own.helpers.cpuNanos);
            BYTES.add(own.helpers.bytes);
        }
        QUEUED_NANOS.add(ProcessorQueue.ofThisThread() - own.queuedNanos);
        CPU_NANOS.add(ThreadCosts.THREADS.getCurrentThreadCpuTime() - own.cpuNanos);
        own.addBytes();
    }

    /** Called before a fixture of an invocation. */
    public static void beforeInvocation() {
        if (!perInvocation) {
            perInvocation = true;
        }
        OF_THREAD.get().bytes = allocated();
    }

    /** Called after a fixture of an invocation. */
    public static void afterInvocation() {
        OF_THREAD.get().addBytes();
    }

    private void addBytes() {
        long more = allocated() - bytes + READING_BYTES;
        if (more > 0) {
            BYTES.add((double) more);
        }
    }

    private static long allocated() {
        return ThreadCosts.THREADS.getThreadAllocatedBytes(
                Thread.currentThread().getId());
    }

    private static long readingBytes() {
        allocated();
        long first = allocated();
        return allocated() - first;
    }
}
