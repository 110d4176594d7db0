package dev.drydock.verdict;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.PairedDifference;

/** Pairs the values of two variants by the number of their trial, as far as both have run. */
public final class Pairs {
    private Pairs() {}

    /** Returns true if there are at least two pairs: each has a value for every trial, or both have equally many. */
    public static boolean exist(VariantRecord one, MeasureSummary ours, VariantRecord other, MeasureSummary theirs) {
        int first = ours.samples().size();
        int second = theirs.samples().size();
        return Math.min(first, second) > 1
                && (first == second || (first == one.trialsDone() && second == other.trialsDone()));
    }

    /** Returns the difference of two summaries for which pairs {@link #exist}. */
    public static PairedDifference difference(MeasureSummary left, MeasureSummary right) {
        int count = Math.min(left.samples().size(), right.samples().size());
        return PairedDifference.of(
                first(count, left), first(count, right), left.mean().confidence());
    }

    private static double[] first(int count, MeasureSummary summary) {
        return summary.samples().stream()
                .limit(count)
                .mapToDouble(Double::doubleValue)
                .toArray();
    }
}
