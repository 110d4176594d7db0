package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.MeanDifference;
import dev.drydock.stats.Resolution;

/** Two variants of a sweep, compared by one measure, of which both must have several values. */
public final class Contrast {
    private final MeasureSummary ours;
    private final MeasureSummary theirs;
    private final MeanDifference difference;
    private final double level;
    private final double step;

    public Contrast(Measure measure, VariantRecord one, VariantRecord other) {
        this.ours = Variants.summary(one, measure.name()).orElseThrow();
        this.theirs = Variants.summary(other, measure.name()).orElseThrow();
        this.step = Resolution.of(measure, one, other);
        this.difference = Pairs.exist(one, ours, other, theirs)
                ? Pairs.paired(ours, theirs, step)
                : Pairs.unpaired(ours, theirs, step);
        this.level = 1 - ours.mean().confidence();
    }

    /**
     * Returns true if they differ significantly, with Bonferroni's correction.
     *
     * @param tests number of comparisons from which this one was picked
     */
    public boolean differs(double tests) {
        double gap = Math.max(ours.min() - theirs.max(), theirs.min() - ours.max());
        // Pairing halves the degrees of freedom, which two or three trials cannot spare if their ranges are far apart.
        boolean apart = gap > Math.max(ours.max() - ours.min(), theirs.max() - theirs.min());
        return difference.pValue() * tests < level
                || (apart && Pairs.unpaired(ours, theirs, step).pValue() * tests < level);
    }

    /** Returns true if their difference is shown to be within the {@link Margin}. */
    public boolean isWithinMargin() {
        return margin().contains(difference.at(level));
    }

    /** Returns the total number of trials after which they should {@linkplain #differs differ} or be within the margin. */
    public long trialsToDecide(double tests) {
        return margin().trialsToDecide(difference.at(level / tests));
    }

    private Margin margin() {
        return Margin.between(ours.measure(), ours.mean().value(), theirs.mean().value());
    }
}
