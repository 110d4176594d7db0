package dev.drydock.live.calibration;

import java.util.List;

/**
 * Distributions fitted to the same measurements.
 *
 * @param count number of measured durations
 * @param variation their standard deviation, divided by the mean of what was fitted
 * @param candidates best first, by Akaike's criterion
 * @param chosen the best of them if it fits well; otherwise the measured quantiles
 */
public record Fitted(long count, double variation, List<CandidateFit> candidates, CandidateFit chosen) {
    public Fitted {
        candidates = List.copyOf(candidates);
    }

    /** Returns this fit with a further, independent variation. */
    Fitted alsoVarying(double other) {
        return new Fitted(count, Math.sqrt(variation * variation + other * other), candidates, chosen);
    }

    /** Returns the standard error of the mean in percent, rounded up. */
    int errorPercent() {
        return 1 + (int) (100 * variation / Math.sqrt((double) count));
    }
}
