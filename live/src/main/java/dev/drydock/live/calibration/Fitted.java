package dev.drydock.live.calibration;

import java.util.List;

/**
 * Distributions fitted to the same measurements.
 *
 * @param count number of measured durations
 * @param variation their standard deviation, divided by their mean
 * @param candidates best first, by Akaike's criterion
 * @param chosen the best of them if it fits well; otherwise the measured quantiles
 */
public record Fitted(long count, double variation, List<CandidateFit> candidates, CandidateFit chosen) {
    public Fitted {
        candidates = List.copyOf(candidates);
    }

    /** Returns the standard error of the mean in percent, rounded up. */
    int errorPercent() {
        return 1 + (int) (100 * variation / Math.sqrt((double) count));
    }
}
