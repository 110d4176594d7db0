package dev.drydock.verdict;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.stats.TrialsNeeded;

/**
 * The size up to which a difference does not matter. Two means are equal only if the whole interval of their difference
 * lies within it; a difference that is merely not significant is undecided.
 *
 * @param size in the unit of the measure
 */
public record Margin(double size) {
    /** The margin between variants, as a share of the smaller mean. */
    public static final double SHARE = 0.1;

    /** Fewer trials say too little about the variance to be worth suggesting. */
    private static final int FEWEST_SUGGESTED = 10;

    /** Returns the margin between two means. A share near 100 % is judged by what it lacks: 99 % is not about 92 %. */
    public static Margin between(Measure measure, double one, double other) {
        double smaller = Math.min(Math.abs(one), Math.abs(other));
        boolean ofRest = measure.unit() == Measure.Unit.SHARE && measure.better() == Measure.Better.HIGHER;
        return new Margin(SHARE * (ofRest ? Math.min(smaller, Math.abs(1 - Math.max(one, other))) : smaller));
    }

    /** Returns true if two means are more than a tenth of the margin apart. Less is of no use, however significant. */
    public static boolean isNoticeable(MeasureSummary one, MeasureSummary other) {
        double ours = one.mean().value();
        double theirs = other.mean().value();
        return Math.abs(ours - theirs) > between(one.measure(), ours, theirs).size / 10;
    }

    /** Returns true if a difference is shown to be within the margin. A single trial shows that only for identical values. */
    public boolean contains(Estimate difference) {
        return Math.max(difference.high(), -difference.low()) <= (difference.samples() < 2 ? 0 : size);
    }

    /**
     * Returns the total number of trials that should show an undecided difference to be significant or within the margin,
     * whichever comes first. It is at least twice the present number, from which it is estimated.
     */
    public long trialsToDecide(Estimate difference) {
        double seen = Math.abs(difference.value());
        double distance = Math.max(seen, size - seen);
        long needed = difference.samples() < 2 || distance == 0 ? 0 : TrialsNeeded.toExclude(difference, distance);
        return Math.max(needed, Math.max(FEWEST_SUGGESTED, 2L * difference.samples()));
    }
}
