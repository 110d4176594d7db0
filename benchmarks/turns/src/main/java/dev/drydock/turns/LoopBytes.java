package dev.drydock.turns;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Bytes that JMH's workers allocate in the loop that it times. Around that loop they allocate a few hundred bytes in each turn, for
 * results and to wait for each other. {@code drydock bench} adds calls of this class to its copy of the code that JMH generates.
 */
public final class LoopBytes {
    private static final ThreadLocal<LoopBytes> OF_THREAD = ThreadLocal.withInitial(LoopBytes::new);

    /** On older versions of Java, reading the allocated bytes allocates some. */
    private static final long READING_BYTES = readingBytes();

    /** The ids of the threads that have run the loop. */
    static final Set<Long> WORKERS = ConcurrentHashMap.newKeySet();

    private long since;
    private long bytes;

    /** The bytes when the loop ended. Fixtures go on pausing and resuming while workers wait for each other. */
    private long ofLoop;

    private LoopBytes() {}

    /** Called before the loop. */
    public static void begin() {
        WORKERS.add(Thread.currentThread().getId());
        OF_THREAD.get().bytes = 0;
        resume();
    }

    /** Called before a fixture of an invocation, and before JMH stores a sampled time. */
    public static void pause() {
        LoopBytes own = OF_THREAD.get();
        own.bytes += allocated() - own.since - READING_BYTES;
    }

    /** Called after those. */
    public static void resume() {
        OF_THREAD.get().since = allocated();
    }

    /** Called after the loop. */
    public static void end() {
        pause();
        OF_THREAD.get().ofLoop = OF_THREAD.get().bytes;
    }

    /** Returns the bytes of this thread's last loop. */
    static long ofLastLoop() {
        return OF_THREAD.get().ofLoop;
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
