package dev.drydock.cli.bench;

import org.apache.commons.math3.stat.StatUtils;

/** Curve in one line of text; each character is the median of some neighbouring values. */
final class BenchHistoryCurve {
    /** Smallest range drawn at full height, as a share of the values; smaller differences use fewer heights. */
    private static final double MIN_RANGE = 0.2;

    private BenchHistoryCurve() {}

    /** Draws the values in at most {@code width} characters. */
    static String of(double[] values, int width, String characters) {
        double[] medians = new double[Math.min(width, values.length)];
        for (int i = 0; i < medians.length; i++) {
            int from = (int) ((long) i * values.length / medians.length);
            int until = (int) ((i + 1L) * values.length / medians.length);
            medians[i] = StatUtils.percentile(values, from, until - from, 50);
        }
        double low = StatUtils.min(medians);
        double high = StatUtils.max(medians);
        double missing = Math.max(0, MIN_RANGE * (low + high) / 2 - (high - low));
        double range = high - low + missing;
        // Centres the range on the middle of a character rather than on the border between two.
        double bottom = low - missing / 2 - range / (2 * characters.length());
        StringBuilder curve = new StringBuilder();
        for (double median : medians) {
            int height = range > 0 ? (int) ((median - bottom) / range * characters.length()) : 0;
            curve.append(characters.charAt(Math.clamp(height, 0, characters.length() - 1)));
        }
        return curve.toString();
    }
}
