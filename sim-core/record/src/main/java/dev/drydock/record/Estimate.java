package dev.drydock.record;

/**
 * An estimate with its confidence interval.
 *
 * @param value the point estimate
 * @param low lower end of the interval; equal to {@code value} if there is only one sample
 * @param high upper end of the interval
 * @param confidence the confidence level, such as 0.95
 * @param samples number of independent samples
 */
@Json(name = "estimate", value = "An estimate with its confidence interval.")
public record Estimate(
        double value,
        double low,
        double high,
        @Json("Level of the interval, such as 0.95.") double confidence,
        @Json("Number of trials.") int samples) {}
