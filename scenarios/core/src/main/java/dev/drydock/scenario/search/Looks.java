package dev.drydock.scenario.search;

import dev.drydock.record.SearchRecord;
import dev.drydock.scenario.Measuring;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * How often a point is looked at: its trials are doubled while it is undecided. Each look may err, so the risk that the
 * confidence level allows is divided among all looks of all points that a search can try (Bonferroni).
 *
 * @param trials at each look, ascending
 */
record Looks(List<Integer> trials, double confidence) {
    /** Fewer trials say too little about their spread. */
    private static final int FEWEST = 5;

    private static final int DOUBLINGS = 4;

    static Looks of(Measuring measure) {
        int first = Math.max(FEWEST, measure.trials());
        long most = Math.max(first, measure.precision().maxTrials());
        return new Looks(
                IntStream.rangeClosed(0, DOUBLINGS)
                        .mapToObj(doublings -> (int) Math.min(most, (long) first << doublings))
                        .distinct()
                        .toList(),
                measure.confidence());
    }

    /** Returns the probability with which one look may put a point on the wrong side. */
    double risk() {
        return (1 - confidence) / Bisection.MAX_POINTS / trials.size();
    }

    /** Looks at a point until it is decided or has had all trials; the function gets their number. */
    Look decide(IntFunction<Look> looking) {
        Look look = looking.apply(trials.getFirst());
        for (int i = 1; i < trials.size() && look.side() == SearchRecord.Side.UNDECIDED; i++) {
            look = looking.apply(trials.get(i));
        }
        return look;
    }
}
