package dev.drydock.record.course;

import dev.drydock.record.Estimate;

/** Estimates of which a part had not ended with its trial. Their interval is open above, as far as JSON can say so. */
public final class LowerBounds {
    private LowerBounds() {}

    /** Returns an estimate as a lower bound. */
    public static Estimate of(Estimate value) {
        return new Estimate(value.value(), value.low(), Double.MAX_VALUE, value.confidence(), value.samples());
    }

    /** Returns true if an estimate is a lower bound. */
    public static boolean includes(Estimate value) {
        return value.high() == Double.MAX_VALUE;
    }
}
