package dev.drydock.regression.decision;

import dev.drydock.regression.ProcessTurn;
import dev.drydock.stats.Samples;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the clock that decides about a benchmark. Processor time is least disturbed by other programs on the machine.
 * For a benchmark that waits or uses several threads it does not reflect the duration of an operation, so wall time is
 * used instead.
 *
 * <p>The kind of benchmark is inferred from the ratio of processor time to wall time, excluding the time that threads
 * waited for a processor because the machine was busy. Below {@value #WAITS} in either build, the benchmark waits;
 * above {@value #SEVERAL_THREADS} in either build, it uses several threads. The median over all rounds is used.
 *
 * <p>If the time spent waiting for a processor is unknown, a busy machine lowers the ratio, but not in every turn. In
 * this case a high quantile ({@value #QUANTILE}) of each round is used, and the maximum over all rounds.
 *
 * @param canWait false for benchmarks that are known to compute all the time
 */
record ClockChoice(List<List<ProcessTurn>> rounds, int oldSide, int newSide, boolean canWait) {
    private static final double QUANTILE = 0.9;
    private static final double WAITS = 0.8;
    private static final double SEVERAL_THREADS = 1.5;

    /** Returns the clock for a typical turn, given processor times without fixtures. */
    Clock clock() {
        boolean waits = canWait && shares().anyMatch(share -> share < WAITS);
        return waits || hasSeveralThreads() ? Clock.WALL : Clock.CPU;
    }

    /** Returns true if processor time includes fixtures in either build, and so says nothing about the score. */
    boolean hasFixtures() {
        return turns().anyMatch(ProcessTurn::withFixtures);
    }

    /**
     * Returns the time of an operation for the totals of a round: what it computed or waited, which is JMH's time without
     * that in which other programs had the processor. The threads of a benchmark may also take it from each other, so with
     * several of them nothing is subtracted.
     */
    ToDoubleFunction<ProcessTurn> totalNanos() {
        if (hasSeveralThreads() || !queuesAreKnown()) {
            return canWait || hasSeveralThreads() ? ProcessTurn::wallNanos : ProcessTurn::cpuNanos;
        }
        return hasFixtures() ? ClockChoice::withoutShareOfQueue : ClockChoice::withoutQueue;
    }

    /** The queue also has the wait before the turn began, so subtracting it may leave too little. */
    private static double withoutQueue(ProcessTurn turn) {
        return Math.min(turn.wallNanos(), Math.max(turn.cpuNanos(), turn.wallNanos() - turn.queuedNanos()));
    }

    /** Assumes that fixtures waited for the processor as often as the benchmark. */
    private static double withoutShareOfQueue(ProcessTurn turn) {
        double timed = Math.min(1, turn.wallNanos() / (turn.cpuNanos() + turn.queuedNanos()));
        return turn.wallNanos() - timed * turn.queuedNanos();
    }

    private boolean hasSeveralThreads() {
        // The ratio shows JMH's workers only in a throughput; other modes report the time of one thread.
        return turns().anyMatch(turn -> turn.threads() > 1) || shares().anyMatch(share -> share > SEVERAL_THREADS);
    }

    private Stream<ProcessTurn> turns() {
        return rounds.stream().flatMap(List::stream);
    }

    private boolean queuesAreKnown() {
        return turns().allMatch(turn -> Double.isFinite(turn.queuedNanos()));
    }

    /** Ratio of processor time to wall time for each side. */
    private DoubleStream shares() {
        boolean queuesAreKnown = queuesAreKnown();
        return IntStream.of(oldSide, newSide)
                .mapToDouble(side -> queuesAreKnown
                        ? quantile(ofRounds(side, 0.5, ClockChoice::share), 0.5)
                        : quantile(ofRounds(side, QUANTILE, turn -> turn.cpuNanos() / turn.wallNanos()), 1));
    }

    /** Quantile of each round. */
    private double[] ofRounds(int side, double quantile, ToDoubleFunction<ProcessTurn> share) {
        return rounds.stream()
                .mapToDouble(round -> quantile(
                        round.stream()
                                .filter(turn -> turn.side() == side && !turn.warmup())
                                .mapToDouble(share)
                                .toArray(),
                        quantile))
                .toArray();
    }

    /** Quantile of all finite values; 0 if there are none. */
    private static double quantile(double[] values, double quantile) {
        double[] finite = Arrays.stream(values).filter(Double::isFinite).toArray();
        return finite.length == 0 ? 0 : Samples.of(finite).quantile(quantile);
    }

    /**
     * Ratio of processor time to wall time without the time spent waiting for a processor; 1 for a thread that never
     * waits for anything else.
     */
    private static double share(ProcessTurn turn) {
        double wanted = turn.cpuNanos() + turn.queuedNanos();
        return wanted >= turn.wallNanos()
                ? wanted / turn.wallNanos()
                : turn.cpuNanos() / (turn.wallNanos() - turn.queuedNanos());
    }
}
