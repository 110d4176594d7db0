package dev.drydock.verdict;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.MeanDifference;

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

    /** Returns the second summary minus the first; pairs must {@link #exist}. */
    static MeanDifference paired(MeasureSummary before, MeasureSummary after, double step) {
        int count = Math.min(before.samples().size(), after.samples().size());
        return MeanDifference.of(before.measure(), first(count, before), first(count, after), true, step);
    }

    /** Returns the second summary minus the first, as if their trials were independent; both must have several values. */
    static MeanDifference unpaired(MeasureSummary before, MeasureSummary after, double step) {
        return MeanDifference.of(
                before.measure(),
                first(before.samples().size(), before),
                first(after.samples().size(), after),
                false,
                step);
    }

    private static double[] first(int count, MeasureSummary summary) {
        return summary.samples().stream()
                .limit(count)
                .mapToDouble(Double::doubleValue)
                .toArray();
    }
}
