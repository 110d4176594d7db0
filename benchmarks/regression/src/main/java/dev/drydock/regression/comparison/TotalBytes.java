package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.stats.TrimmedMean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * All bytes over all operations of each process, as in JMH's {@code gc.alloc.rate.norm}. This includes allocations that fall
 * into few turns, but also those of code that is not fully compiled yet, so it needs statistics.
 */
final class TotalBytes {
    private static final double LEVEL = 0.99;

    /** A trimmed mean of fewer values drops none. */
    private static final int TRIMMED = 5;

    private final List<Pair> pairs = new ArrayList<>();
    private boolean saved;

    /** @param noise bytes of an operation that may be JMH's */
    private record Pair(double before, double after, double noise) {}

    /** Adds a round of both builds. */
    void add(List<ProcessTurn> round) {
        add(new Pair(
                mean(round, 0, ProcessTurn::bytes),
                mean(round, 1, ProcessTurn::bytes),
                Math.abs(mean(round, 1, ProcessTurn::bytesOfJmh) - mean(round, 0, ProcessTurn::bytesOfJmh))));
    }

    /** Adds a round of the new build alone, beside the saved bytes of the old one. */
    void add(double before, List<ProcessTurn> round) {
        saved = true;
        add(new Pair(before, mean(round, 0, ProcessTurn::bytes), mean(round, 0, ProcessTurn::bytesOfJmh)));
    }

    private void add(Pair pair) {
        if (Double.isFinite(pair.before + pair.after + pair.noise)) {
            pairs.add(pair);
        }
    }

    private static double mean(List<ProcessTurn> round, int side, ToDoubleFunction<ProcessTurn> bytes) {
        return ProcessTurn.mean(
                round.stream()
                        .filter(turn -> !turn.warmup() && turn.side() == side)
                        .toList(),
                bytes);
    }

    private TrimmedMean of(ToDoubleFunction<Pair> value) {
        return TrimmedMean.of(pairs.stream().mapToDouble(value).toArray());
    }

    /**
     * Returns the totals if, in either build, they are clearly above the bytes of the lowest turn, or if only they
     * show a change. Saved bytes may be
     * either figure, so those that agree with the lowest turn are taken for it.
     */
    Optional<Count> above(Count lowest, boolean lowestChanged) {
        return means().filter(any -> lowestChanged || !saved)
                .filter(totals -> isAbove(totals.before(), lowest.before())
                        || isAbove(totals.after(), lowest.after())
                        || (!lowestChanged && differ()));
    }

    /** Returns the totals of both builds; empty if no round has them. */
    Optional<Count> means() {
        return pairs.isEmpty()
                ? Optional.empty()
                : Optional.of(new Count(usual(Pair::before), usual(Pair::after), true));
    }

    /** Takes the middle one of processes that are too few to trim. Of two, the lower is warm. */
    private double usual(ToDoubleFunction<Pair> value) {
        double[] sorted = pairs.stream().mapToDouble(value).sorted().toArray();
        return sorted.length < TRIMMED
                ? sorted[(sorted.length - 1) / 2]
                : of(value).value();
    }

    private static boolean isAbove(double more, double less) {
        return more - less >= Math.max(AllocatedBytes.LEAST, AllocatedBytes.MARGIN_OF_MEANS * less);
    }

    /** Returns true if the estimate for the new build is above the margin, however uncertain it is. */
    boolean seemHigher() {
        if (pairs.isEmpty()) {
            return false;
        }
        double before = of(Pair::before).value();
        return isAbove(
                before
                        + of(pair -> pair.after - pair.before).value()
                        - of(Pair::noise).value(),
                before);
    }

    /** Returns true if the builds differ by more than chance. */
    boolean differ() {
        if (saved) {
            // There are too few processes for an interval.
            return isUsual(pair -> isAbove(pair.after - pair.noise, pair.before))
                    || isUsual(pair -> isAbove(pair.before, pair.after + pair.noise));
        }
        TrimmedMean apart = of(pair -> pair.after - pair.before);
        double size = Math.abs(apart.value()) - of(Pair::noise).value();
        double less = Math.min(of(Pair::before).value(), of(Pair::after).value());
        return isAbove(less + size, less) && apart.halfWidth(LEVEL) < size;
    }

    /** Returns true if all processes show a change, or a clear majority. */
    private boolean isUsual(Predicate<Pair> change) {
        return 2 * pairs.stream().filter(change).count() - pairs.size() >= Math.min(pairs.size(), ForkBytes.LEAD);
    }
}
