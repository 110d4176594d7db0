package dev.drydock.turns;

import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/**
 * Costs of {@code @Setup} and {@code @TearDown} methods, which are not part of JMH's score. {@code drydock bench} adds
 * calls of this class around them, in its copy of the code that JMH generates.
 */
public final class Fixtures {
    private static final ThreadLocal<Fixtures> OF_THREAD = ThreadLocal.withInitial(Fixtures::new);

    /** Idle threads allocate less than this while a fixture runs. */
    private static final double IDLE_BYTES = 10_000;

    static final LongAdder CPU_NANOS = new LongAdder();
    static final LongAdder QUEUED_NANOS = new LongAdder();

    /** What other threads allocate for fixtures. */
    static final DoubleAdder BYTES = new DoubleAdder();

    /** True if fixtures run for each invocation. Reading their processor time would take longer than many of them. */
    static volatile boolean perInvocation;

    private static volatile Thread main;
    private static volatile boolean alone;

    /** Other threads, while a fixture runs. If the benchmark has several threads, they may also work for those. */
    private final ThreadCosts helpers = new ThreadCosts(main, false);

    private long cpuNanos;
    private long queuedNanos;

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
        Fixtures own = OF_THREAD.get();
        own.cpuNanos = ThreadCosts.THREADS.getCurrentThreadCpuTime();
        own.queuedNanos = ProcessorQueue.ofThisThread();
        own.helpers.start();
    }

    /** Called after a fixture of a trial or an iteration. */
    public static void after() {
        Fixtures own = OF_THREAD.get();
        own.helpers.stop();
        if (alone) {
            CPU_NANOS.add(own.helpers.cpuNanos);
            BYTES.add(own.helpers.bytes);
        } else if (!(own.helpers.bytes < IDLE_BYTES)) {
            BYTES.add(Double.NaN);
        }
        QUEUED_NANOS.add(ProcessorQueue.ofThisThread() - own.queuedNanos);
        CPU_NANOS.add(ThreadCosts.THREADS.getCurrentThreadCpuTime() - own.cpuNanos);
    }

    /** Called before a fixture of an invocation. */
    public static void beforeInvocation() {
        if (!perInvocation) {
            perInvocation = true;
        }
        LoopBytes.pause();
    }

    /** Called after a fixture of an invocation. */
    public static void afterInvocation() {
        LoopBytes.resume();
    }
}
