package dev.drydock.live.comparison;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * A number from one of the two runs with its sampling distribution.
 *
 * @param value measured value
 * @param resampler draws from the sampling distribution; null if that is unknown
 */
record ComparedSide(double value, Resampler resampler) {
    private static final int DRAWS = 200;

    /** Draws from a sampling distribution. */
    @FunctionalInterface
    interface Resampler {
        double draw(SplittableRandom random);
    }

    /** Returns the mean over trials. */
    static ComparedSide mean(List<Double> trials) {
        return of(array(trials), ComparedSide::average);
    }

    /** Returns the median of independent durations. */
    static ComparedSide median(List<Double> times) {
        return of(array(times), ComparedSide::middle);
    }

    /**
     * Returns the mean over too few trials to estimate their variation: it is assumed to vary, in proportion, like that
     * of the other run.
     */
    static ComparedSide meanLike(List<Double> trials, List<Double> other) {
        return like(array(trials), array(other), ComparedSide::average);
    }

    /** Returns the median, with the assumption of {@link #meanLike}. */
    static ComparedSide medianLike(List<Double> times, List<Double> other) {
        return like(array(times), array(other), ComparedSide::middle);
    }

    /** Returns this or another estimate of the same number, whichever is less certain. */
    ComparedSide orWider(ComparedSide other) {
        return other.variance() > variance() ? other : this;
    }

    private double variance() {
        SplittableRandom random = new SplittableRandom(DRAWS);
        return resampler == null
                ? 0
                : StatUtils.variance(DoubleStream.generate(() -> resampler.draw(random))
                        .limit(DRAWS)
                        .toArray());
    }

    private static ComparedSide like(double[] few, double[] other, ToDoubleFunction<double[]> statistic) {
        double value = statistic.applyAsDouble(few);
        double usual = statistic.applyAsDouble(other);
        if (other.length < 2) {
            return new ComparedSide(value, null);
        }
        return new ComparedSide(value, random -> {
            double drawn = statistic.applyAsDouble(resampled(other, few.length, random));
            return usual > 0 ? value * drawn / usual : value + drawn - usual;
        });
    }

    /**
     * Resamples with replacement. Percentile intervals are too narrow for small samples, so draws are stretched to
     * match Student's distribution.
     */
    private static ComparedSide of(double[] samples, ToDoubleFunction<double[]> statistic) {
        double value = statistic.applyAsDouble(samples);
        int count = samples.length;
        if (count < 2) {
            return new ComparedSide(value, null);
        }
        double stretch = Math.sqrt(count / (count - 1.0))
                * new TDistribution(null, count - 1.0).inverseCumulativeProbability(0.975)
                / new NormalDistribution(null, 0, 1).inverseCumulativeProbability(0.975);
        return new ComparedSide(
                value,
                random -> value + stretch * (statistic.applyAsDouble(resampled(samples, count, random)) - value));
    }

    private static double[] resampled(double[] samples, int count, SplittableRandom random) {
        double[] drawn = new double[count];
        for (int i = 0; i < count; i++) {
            drawn[i] = samples[random.nextInt(samples.length)];
        }
        return drawn;
    }

    private static double average(double[] values) {
        return Arrays.stream(values).average().orElseThrow();
    }

    static double middle(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int half = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }

    private static double[] array(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).toArray();
    }
}
