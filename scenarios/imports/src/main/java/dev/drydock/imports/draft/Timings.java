package dev.drydock.imports.draft;

import java.util.Arrays;

/** Measured durations, in seconds. */
public interface Timings {
    double mean();

    /** Returns the duration that this share of the measurements, from 0 to 1, does not exceed. */
    double quantile(double share);

    /** Number of measurements. */
    long count();

    /** Summarises at least one duration. */
    static Timings of(double[] seconds) {
        double[] sorted = seconds.clone();
        Arrays.sort(sorted);
        double mean = Arrays.stream(sorted).average().orElseThrow();
        return new Timings() {
            @Override
            public double mean() {
                return mean;
            }

            @Override
            public double quantile(double share) {
                return sorted[Math.clamp((long) Math.ceil(share * sorted.length) - 1, 0, sorted.length - 1)];
            }

            @Override
            public long count() {
                return sorted.length;
            }
        };
    }
}
