package dev.drydock.spark;

import dev.drydock.protocol.EnvironmentException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Says why nothing happens while a cluster has no executor, and gives up in the end. */
final class ExecutorWait {
    /** The property for the limit; 0 waits for ever. */
    static final String LIMIT = "spark.drydock.executorTimeout";

    private static final Duration SILENT = Duration.ofSeconds(15);

    private final Duration limit;
    private final Consumer<String> notes;
    private final LongSupplier nanoTime;
    private boolean isWaiting;
    private boolean hasSaid;
    private long since;

    ExecutorWait(Duration limit, Consumer<String> notes, LongSupplier nanoTime) {
        this.limit = limit;
        this.notes = notes;
        this.nanoTime = nanoTime;
    }

    /** Ends the wait, because there is an executor. */
    void over() {
        isWaiting = false;
        hasSaid = false;
    }

    /**
     * Begins or continues the wait.
     *
     * @param reason what is missing and what to check, as a sentence without its period
     * @throws EnvironmentException once the limit has passed
     */
    void goOn(String reason) {
        if (!isWaiting) {
            isWaiting = true;
            since = nanoTime.getAsLong();
        }
        long waited = nanoTime.getAsLong() - since;
        if (!limit.isZero() && waited >= limit.toNanos()) {
            throw new EnvironmentException(
                    "gave up after " + limit.toSeconds() + " s: " + reason + ". To wait longer, raise " + LIMIT);
        }
        if (!hasSaid && waited >= SILENT.toNanos()) {
            hasSaid = true;
            notes.accept("Still waiting: " + reason + ".");
        }
    }
}
