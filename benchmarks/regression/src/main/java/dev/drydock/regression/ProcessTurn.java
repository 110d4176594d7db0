package dev.drydock.regression;

import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Measurements of one process in one turn.
 *
 * @param side index of the build that ran
 * @param warmup whether the turn belongs to the warm-up
 * @param operations number of operations; a turn may end in the middle of one that is a batch
 * @param cpuNanos processor time of an operation, summed over the benchmark's threads
 * @param wallNanos time of an operation as reported by JMH; throughput is inverted
 * @param queuedNanos time of an operation in which threads were ready but waited for a processor; NaN if unknown
 * @param bytes allocated by an operation; NaN if unknown
 * @param counts other exact counts of an operation by name, such as simulated events
 * @param withFixtures whether the processor time includes that of fixtures, which are not part of the score
 * @param parts times besides the score by name: of the methods of a group, and of the tail of sampled times
 * @param pageFaults pages of memory that the process used for the first time in the whole turn; 0 if unknown
 * @param threads number of threads in which JMH calls the benchmark
 * @param bytesOfAllCalls the mean of all calls; differs from the bytes only in a group, where those give each thread the same weight
 */
public record ProcessTurn(
        int side,
        boolean warmup,
        double operations,
        double cpuNanos,
        double wallNanos,
        double queuedNanos,
        double bytes,
        Map<String, Double> counts,
        boolean withFixtures,
        Map<String, Part> parts,
        long pageFaults,
        int threads,
        double bytesOfAllCalls) {
    /** Name of the count of simulated events. */
    public static final String EVENTS = "events";

    /**
     * A time besides the score.
     *
     * @param nanos NaN if the turn does not show it
     * @param operations number of operations whose mean this is; 0 for a quantile
     */
    public record Part(double nanos, long operations) {}

    /**
     * Returns the mean over all operations of some turns; NaN if they have none.
     *
     * @param ofOperation the value for one operation of a turn, such as its bytes
     */
    public static double mean(List<ProcessTurn> turns, ToDoubleFunction<ProcessTurn> ofOperation) {
        double sum = 0;
        double operations = 0;
        for (ProcessTurn turn : turns) {
            sum += ofOperation.applyAsDouble(turn) * turn.operations;
            operations += turn.operations;
        }
        return sum / operations;
    }

    /** Returns the time of all its operations. */
    public double seconds() {
        return wallNanos * operations / 1e9;
    }

    /** Creates a turn of a benchmark that has one thread, only its score, and no fixtures for each invocation. */
    public ProcessTurn(
            int side,
            boolean warmup,
            double operations,
            double cpuNanos,
            double wallNanos,
            double queuedNanos,
            double bytes,
            Map<String, Double> counts) {
        this(side, warmup, operations, cpuNanos, wallNanos, queuedNanos, bytes, counts, false, Map.of(), 0, 1, bytes);
    }

    /** Creates a turn without the time that its threads waited for a processor. */
    public ProcessTurn(
            int side,
            boolean warmup,
            double operations,
            double cpuNanos,
            double wallNanos,
            double bytes,
            Map<String, Double> counts) {
        this(side, warmup, operations, cpuNanos, wallNanos, Double.NaN, bytes, counts);
    }
}
