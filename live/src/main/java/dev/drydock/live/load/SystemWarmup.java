package dev.drydock.live.load;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Reads an unused key at every node of a real system before the run starts, so that the first operations find open
 * connections and compiled code. These reads are not counted, and their failures are left for the run to find.
 */
final class SystemWarmup {
    private static final int ROUNDS = 100;
    private static final int READS_AT_ONCE = 3;

    /** ZooKeeper's client may sleep for two seconds before it connects. */
    private static final long MAX_NANOS = 3_000_000_000L;

    private static final long RETRY_NANOS = 50_000_000;

    private SystemWarmup() {}

    /** Returns when the reads are over. Not for the loop's thread. */
    static void run(LoadLoop loop, Collection<SystemCalls> nodes) {
        long end = System.nanoTime() + MAX_NANOS;
        int rounds = 0;
        while (rounds < ROUNDS && end - System.nanoTime() > 0) {
            boolean answered = loop.call(() -> round(nodes))
                    .orTimeout(end - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .handle((done, failure) -> failure == null)
                    .join();
            if (answered) {
                rounds++;
            } else {
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private static CompletableFuture<Void> round(Collection<SystemCalls> nodes) {
        return CompletableFuture.allOf(nodes.stream()
                .flatMap(node -> IntStream.range(0, READS_AT_ONCE)
                        .mapToObj(i -> node.client().read("warmup")))
                .toArray(CompletableFuture<?>[]::new));
    }
}
