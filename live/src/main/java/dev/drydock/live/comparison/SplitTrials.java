package dev.drydock.live.comparison;

import dev.drydock.record.LiveComparison.AgainstItself;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.stats.HolmCorrection;
import dev.drydock.stats.PairedDifference;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a system with itself: two interleaved halves of the trials. A difference between them cannot be due to the
 * system, so it shows that the machine was not stable.
 */
public final class SplitTrials {
    /** Minimum number of pairs; with fewer, a difference is hardly ever detected. */
    static final int FEWEST_PAIRS = 3;

    private final double level;
    private final List<String> names = new ArrayList<>();
    private final List<Double> pValues = new ArrayList<>();

    private SplitTrials(double confidence) {
        this.level = 1 - confidence;
    }

    /**
     * Compares alternate trials of a variant.
     *
     * @param tolerances define which measures are compared
     * @param confidence 1 minus the probability of a false alarm over all measures together
     */
    public static AgainstItself of(VariantRecord variant, Tolerances tolerances, double confidence) {
        SplitTrials split = new SplitTrials(confidence);
        int pairs = variant.trialsDone() / 2;
        if (pairs >= FEWEST_PAIRS) {
            for (MeasureSummary summary : variant.summary()) {
                if (tolerances.of(summary.measure()).isPresent()
                        && summary.samples().size() == variant.trialsDone()) {
                    split.add(summary.measure().name(), every(summary, 0, pairs), every(summary, 1, pairs));
                }
            }
        }
        return split.result(pairs);
    }

    private void add(String name, double[] left, double[] right) {
        names.add(name);
        PairedDifference difference = PairedDifference.of(left, right, 1 - level);
        // A few counts can differ by the same amount by chance, which a t test takes for certainty.
        pValues.add(difference.deviation() == 0 ? difference.signedRank() : difference.tTest());
    }

    private AgainstItself result(int pairs) {
        if (pairs < FEWEST_PAIRS) {
            return new AgainstItself(
                    Status.UNDECIDED,
                    pairs,
                    "Too few live trials to check this machine's stability: it takes " + 2 * FEWEST_PAIRS
                            + " to see whether the same system measured twice gives the same results.");
        }
        List<String> differing =
                HolmCorrection.rejected(pValues, level).stream().map(names::get).toList();
        if (differing.isEmpty()) {
            return new AgainstItself(
                    Status.HELD,
                    pairs,
                    "The same system measured twice, in alternating trials, shows no difference over " + pairs
                            + " pairs of trials.");
        }
        return new AgainstItself(
                Status.BROKEN,
                pairs,
                "This comparison cannot be trusted: every other trial differs from the other, although both measured the same"
                        + " system, in " + String.join(", ", differing)
                        + ". Other programs used this machine, or its speed changed.");
    }

    private static double[] every(MeasureSummary summary, int from, int pairs) {
        double[] values = new double[pairs];
        for (int i = 0; i < pairs; i++) {
            values[i] = summary.samples().get(2 * i + from);
        }
        return values;
    }
}
