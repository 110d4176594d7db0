package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ComparedForks;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.stats.TrimmedMean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * All bytes over all operations of each process, as in JMH's {@code gc.alloc.rate.norm}. This includes allocations that fall
 * into few turns, but also those of code that is not fully compiled yet, so it needs a wide margin.
 */
final class TotalBytes {
    /** A trimmed mean of fewer values drops none. */
    private static final int TRIMMED = 5;

    private final List<Pair> pairs = new ArrayList<>();
    private boolean saved;

    private record Pair(double before, double after) {}

    /** Adds a round of both builds. */
    void add(List<ProcessTurn> round) {
        add(new Pair(mean(round, 0), mean(round, 1)));
    }

    /** Adds a round of the new build alone, beside the saved bytes of the old one. */
    void add(double before, List<ProcessTurn> round) {
        saved = true;
        add(new Pair(before, mean(round, 0)));
    }

    private void add(Pair pair) {
        if (Double.isFinite(pair.before + pair.after)) {
            pairs.add(pair);
        }
    }

    private static double mean(List<ProcessTurn> round, int side) {
        return ProcessTurn.mean(
                round.stream()
                        .filter(turn -> !turn.warmup() && turn.side() == side)
                        .toList(),
                ProcessTurn::bytes);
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

    /** Returns the totals of each process. */
    ComparedForks each() {
        return new ComparedForks(
                pairs.stream().map(Pair::before).toList(),
                pairs.stream().map(Pair::after).toList());
    }

    /** Takes the middle one of processes that are too few to trim. Of two, the lower is warm. */
    private double usual(ToDoubleFunction<Pair> value) {
        double[] sorted = pairs.stream().mapToDouble(value).sorted().toArray();
        return sorted.length < TRIMMED
                ? sorted[(sorted.length - 1) / 2]
                : TrimmedMean.of(sorted).value();
    }

    private static boolean isAbove(double more, double less) {
        return more - less >= Math.max(AllocatedBytes.LEAST, AllocatedBytes.MARGIN_OF_MEANS * less);
    }

    /** Returns true if the estimates differ by more than the margin, however uncertain they are. */
    boolean differ() {
        return means().filter(means -> isAbove(means.after(), means.before()) || isAbove(means.before(), means.after()))
                .isPresent();
    }
}
