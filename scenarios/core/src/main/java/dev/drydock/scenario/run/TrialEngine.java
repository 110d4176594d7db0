package dev.drydock.scenario.run;

import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import java.util.Iterator;
import java.util.function.BiConsumer;

/**
 * Simulates many trials at once on other machines. The run stores each result as it arrives and merges them in order,
 * so an engine may deliver them in any order, and more than once.
 */
public interface TrialEngine extends AutoCloseable {
    /**
     * Simulates trials, and returns when all have been delivered. A run calls it for its pilot, for each round, and for
     * the stored trials that it checks.
     *
     * @param orders made as they are taken; all have the same file, text and settings
     * @param count number of orders, at least 1
     * @param receiver takes each result as {@link dev.drydock.record.files.TrialBytes} writes it, from any thread. If it
     *     throws an exception, this method ends with it
     * @throws TrialFailedException if a trial throws an exception
     * @throws java.util.concurrent.CancellationException if the engine was closed meanwhile
     */
    void simulate(Iterator<TrialOrder> orders, int count, BiConsumer<TrialId, byte[]> receiver);

    /** Ends what is running and releases the machines. May be called from another thread, and more than once. */
    @Override
    void close();
}
