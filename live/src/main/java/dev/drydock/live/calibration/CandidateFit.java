package dev.drydock.live.calibration;

/**
 * A distribution fitted to measured durations.
 *
 * @param family its name in scenarios; {@code constant} for a single value
 * @param value as written in a scenario: a text, or a map with one key
 * @param distance the Kolmogorov-Smirnov statistic: the largest difference from the measured distribution function
 * @param aic Akaike's information criterion ("A New Look at the Statistical Model Identification", IEEE Transactions on
 *     Automatic Control 19, 1974): the lower, the better the fit; NaN if there is no density
 * @param mean in nanoseconds; NaN if there is no density
 */
public record CandidateFit(String family, Object value, double distance, double aic, double mean) {}
