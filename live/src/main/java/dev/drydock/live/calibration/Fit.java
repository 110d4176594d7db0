package dev.drydock.live.calibration;

import dev.drydock.live.plan.Delays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.AbstractRealDistribution;
import org.apache.commons.math3.distribution.ExponentialDistribution;
import org.apache.commons.math3.distribution.GammaDistribution;
import org.apache.commons.math3.distribution.LogNormalDistribution;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.special.Gamma;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.inference.KolmogorovSmirnovTest;
import org.apache.commons.math3.util.FastMath;

/** Fits distributions to durations by maximum likelihood and selects the best. */
public final class Fit {
    /**
     * A distribution with a larger distance from the measurements does not fit, unless there are so few that chance
     * alone can explain the distance.
     */
    static final double FARTHEST = 0.05;

    /**
     * Divided by the square root of the number of measurements: the distance that chance alone exceeds in one of twenty
     * cases.
     */
    private static final double BY_CHANCE = 1.36;

    /** Durations that differ by at most this share of the median count as constant. */
    private static final double ONE_TIME = 0.02;

    /** A fit must keep the mean to within this share, or to within its standard error. */
    static final double SAME_MEAN = 0.005;

    /** Likewise for the mean square, with which the wait in a queue grows. */
    static final double SAME_WAIT = 0.05;

    /** The quantile up to which a fit describes the durations. */
    private static final double RELIABLE = 0.995;

    /** High quantiles that differ by at most this share are alike. */
    private static final double SAME_TAIL = 0.1;

    /** An empirical distribution has the first of these numbers of quantiles that keeps its mean and tail, or else all values. */
    private static final List<Integer> QUANTILES = List.of(200, 1_000);

    private static final int LARGEST_ERLANG = 200;
    static final double Z99 = 2.3263478740408408;

    private final double[] values;
    private final long count;

    /** The standard deviation of the measured part of the values, divided by the mean of the values. */
    private final double variation;

    /** Likewise for their squares. */
    private final double squareVariation;

    private final List<CandidateFit> candidates = new ArrayList<>();

    /** The families whose tails are not that of the values, which their distance does not show. */
    private final Set<String> otherTails = new HashSet<>();

    private Fit(double[] values, double[] measured, long count) {
        // Logarithms need values above 0; half a nanosecond is below the clock's resolution.
        this.values = Arrays.stream(values).map(each -> Math.max(0.5, each)).toArray();
        this.count = count;
        this.variation = Math.sqrt(StatUtils.variance(measured)) / StatUtils.mean(this.values);
        double[] squares = Arrays.stream(measured).map(each -> each * each).toArray();
        this.squareVariation = Math.sqrt(StatUtils.variance(squares)) / meanSquare(this.values);
    }

    /** Fits distributions to measured durations. */
    public static Fitted of(PooledDurations times) {
        return of(times.values(), times.count());
    }

    /**
     * Fits distributions to durations.
     *
     * @param values representative durations, ascending, in nanoseconds
     * @param count number of measured durations
     */
    static Fitted of(double[] values, long count) {
        return new Fit(values, values, count).fitted();
    }

    /** Fits a scenario's times, shortest first, plus values in their order that represent {@code count} measured ones. */
    static Fitted of(Delays own, double[] measured, long count) {
        long[] times = own.quantiles();
        double[] values = new double[PooledDurations.VALUES];
        Arrays.setAll(
                values,
                i -> (double) times[i * times.length / values.length] + measured[i * measured.length / values.length]);
        Arrays.sort(values);
        // The scenario's shape is known exactly, so few measurements do not excuse a poor fit.
        Fitted fitted = new Fit(values, measured, values.length).fitted();
        return new Fitted(count, fitted.variation(), fitted.candidates(), fitted.chosen());
    }

    private Fitted fitted() {
        Optional<CandidateFit> constant = constant();
        if (constant.isPresent()) {
            return new Fitted(count, variation, List.of(constant.get()), constant.get());
        }
        exponential();
        erlang();
        gamma();
        lognormal();
        normal();
        candidates.sort(Comparator.comparingDouble(CandidateFit::aic));
        CandidateFit best = candidates.getFirst();
        double farthest = Math.max(FARTHEST, BY_CHANCE / Math.sqrt((double) count));
        // A few long durations hardly move the distance, but can be much of the mean.
        boolean fits = best.distance() <= farthest && !otherTails.contains(best.family()) && keepsMean(best.mean());
        return new Fitted(count, variation, candidates, fits ? best : empirical());
    }

    private boolean keepsMean(double mean) {
        return Math.abs(mean / StatUtils.mean(values) - 1)
                <= Math.max(SAME_MEAN, variation / Math.sqrt((double) count));
    }

    private boolean keepsWait(double meanSquare) {
        return Math.abs(meanSquare / meanSquare(values) - 1)
                <= Math.max(SAME_WAIT, squareVariation / Math.sqrt((double) count));
    }

    static double meanSquare(double[] times) {
        return StatUtils.sumSq(times) / times.length;
    }

    private Optional<CandidateFit> constant() {
        double median = values[values.length / 2];
        double spread = values[(int) (RELIABLE * (values.length - 1))] - values[(int) (0.01 * (values.length - 1))];
        return spread > ONE_TIME * median
                        || Math.abs(StatUtils.mean(values) / median - 1) > SAME_MEAN
                        || !keepsWait(median * median)
                ? Optional.empty()
                : Optional.of(new CandidateFit("constant", ModelNumbers.text(median), 0, Double.NaN, Double.NaN));
    }

    private void exponential() {
        double mean = StatUtils.mean(values);
        judge("exponential", new ExponentialDistribution(null, mean), 1, ModelNumbers.text(mean));
    }

    private void erlang() {
        double mean = StatUtils.mean(values);
        long k = Math.round(mean * mean / StatUtils.variance(values));
        if (k >= 2 && k <= LARGEST_ERLANG) {
            judge(
                    "erlang",
                    new GammaDistribution(null, k, mean / k),
                    2,
                    ordered("k", k, "mean", ModelNumbers.text(mean)));
        }
    }

    /**
     * Fits a gamma distribution: Minka, "Estimating a Gamma distribution" (2002), Newton's method from a closed-form
     * estimate.
     */
    private void gamma() {
        double mean = StatUtils.mean(values);
        double s = FastMath.log(mean) - meanLog();
        if (!(s > 1e-9)) {
            return;
        }
        double shape = (3 - s + Math.sqrt((s - 3) * (s - 3) + 24 * s)) / (12 * s);
        for (int i = 0; i < 20; i++) {
            double slope = 1 / shape - Gamma.trigamma(shape);
            shape -= (FastMath.log(shape) - Gamma.digamma(shape) - s) / slope;
        }
        judge(
                "gamma",
                new GammaDistribution(null, shape, mean / shape),
                2,
                ordered("mean", ModelNumbers.text(mean), "cv2", ModelNumbers.digits(1 / shape)));
    }

    private void lognormal() {
        double location = meanLog();
        double sum = 0;
        for (double value : values) {
            sum += (FastMath.log(value) - location) * (FastMath.log(value) - location);
        }
        double scale = Math.sqrt(sum / values.length);
        judge(
                "lognormal",
                new LogNormalDistribution(null, location, scale),
                2,
                ordered(
                        "median",
                        ModelNumbers.text(FastMath.exp(location)),
                        "p99",
                        ModelNumbers.text(FastMath.exp(location + Z99 * scale))));
    }

    private void normal() {
        double mean = StatUtils.mean(values);
        double deviation = Math.sqrt(StatUtils.populationVariance(values));
        // A scenario truncates a normal distribution at 0, which changes it noticeably if values near 0 are common.
        if (mean > 3 * deviation) {
            judge(
                    "normal",
                    new NormalDistribution(null, mean, deviation),
                    2,
                    ordered("mean", ModelNumbers.text(mean), "deviation", ModelNumbers.text(deviation)));
        }
    }

    private void judge(String family, AbstractRealDistribution distribution, int parameters, Object value) {
        double likelihood = 0;
        for (double each : values) {
            likelihood += distribution.logDensity(each);
        }
        // The values may represent more or fewer measurements.
        double scaled = likelihood * Math.min(count, values.length) / values.length;
        double distance = new KolmogorovSmirnovTest().kolmogorovSmirnovStatistic(distribution, values);
        double mean = distribution.getNumericalMean();
        candidates.add(new CandidateFit(family, Map.of(family, value), distance, 2 * parameters - 2 * scaled, mean));
        if (!keepsWait(distribution.getNumericalVariance() + mean * mean)
                || DoubleStream.of(0.98, 0.99, RELIABLE).anyMatch(share -> misses(distribution, share))) {
            otherTails.add(family);
        }
    }

    /** Returns true if a distribution has another quantile than the values, beyond what chance explains. */
    private boolean misses(AbstractRealDistribution distribution, double share) {
        double own = values[(int) (share * (values.length - 1))];
        double expected = (double) count * (1 - distribution.cumulativeProbability(own));
        return Math.abs(distribution.inverseCumulativeProbability(share) / own - 1) > SAME_TAIL
                && Math.abs((double) count * (1 - share) - expected) > 3 * Math.sqrt(expected) + 1;
    }

    /** Returns the measured distribution itself: its quantiles at the centres of equal shares. */
    private CandidateFit empirical() {
        double[] fewest = QUANTILES.stream()
                .map(this::quantiles)
                .filter(some -> keepsMean(StatUtils.mean(some))
                        && keepsWait(meanSquare(some))
                        && (some.length >= count || keepsTail(some)))
                .findFirst()
                .orElse(values);
        List<Object> quantiles =
                Arrays.stream(fewest).<Object>mapToObj(ModelNumbers::text).toList();
        return new CandidateFit("empirical", Map.of("empirical", quantiles), 0, Double.NaN, Double.NaN);
    }

    /** Returns true if fewer quantiles are like the values from the median on, as far as those are reliable. */
    private boolean keepsTail(double[] fewer) {
        return IntStream.range(values.length / 2, (int) (RELIABLE * values.length))
                .allMatch(i -> Math.abs(fewer[i * fewer.length / values.length] / values[i] - 1) <= SAME_TAIL);
    }

    private double[] quantiles(int number) {
        return IntStream.range(0, number)
                .mapToDouble(i -> values[(int) ((i + 0.5) / number * values.length)])
                .toArray();
    }

    private double meanLog() {
        double sum = 0;
        for (double value : values) {
            sum += FastMath.log(value);
        }
        return sum / values.length;
    }

    static Map<String, Object> ordered(String one, Object first, String other, Object second) {
        Map<String, Object> map = new java.util.LinkedHashMap<>();
        map.put(one, first);
        map.put(other, second);
        return map;
    }
}
