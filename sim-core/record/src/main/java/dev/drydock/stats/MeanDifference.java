package dev.drydock.stats;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.Traits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.FastMath;

/**
 * The difference between the means of two samples, paired or not, with a test and an interval that agree: at every level,
 * the interval excludes 0 exactly if the test is significant.
 *
 * <p>The test is Student's, with three exceptions for few trials:
 *
 * <ul>
 *   <li>Large values vary more than small ones. If 420, 450 and 505 ms are compared with 46 ms, the difference is 17
 *       standard errors, and it would be about as many if the three were a hundred times larger. So if every value of one
 *       sample is more than twice every value of the other, their logarithms are tested too. Samples with equal means are
 *       that far apart only if they are so skewed that the plain test is conservative, so false alarms stay near the level.
 *   <li>Two trials that both change from 0 to 1 have no variance, but prove little. Such values get a rank test.
 *   <li>Counts, and the shares and rates made of them, can differ by the same amount in every trial by chance. They get at least the
 *       variance of rounding to their {@link Resolution}, and whole numbers get no logarithms.
 * </ul>
 */
public final class MeanDifference {
    private static final double FAR_APART = 2;

    /** Variance of the difference of two numbers that are rounded to whole ones. */
    private static final double ROUNDING = 1 / 6.0;

    private final Student plain;
    private final Optional<Ratio> ratio;
    private final int samples;
    private final double pValue;

    /**
     * A difference among others.
     *
     * @param estimate with an interval that is as much wider as the correction demands
     * @param pValue corrected for the number of differences
     */
    public record Corrected(Estimate estimate, double pValue) {}

    /** An estimate with its standard error, and the degrees of freedom of that. */
    private record Student(double value, double error, double freedom) {
        static Student of(double[] before, double[] after, boolean paired) {
            if (paired) {
                double[] differences = new double[before.length];
                Arrays.setAll(differences, i -> after[i] - before[i]);
                return new Student(mean(differences), Math.sqrt(varianceOfMean(differences)), before.length - 1);
            }
            double ofBefore = varianceOfMean(before);
            double ofAfter = varianceOfMean(after);
            double variance = ofBefore + ofAfter;
            double freedom = variance == 0
                    ? Math.min(before.length, after.length) - 1
                    : variance
                            * variance
                            / (ofBefore * ofBefore / (before.length - 1) + ofAfter * ofAfter / (after.length - 1));
            return new Student(mean(after) - mean(before), Math.sqrt(variance), freedom);
        }

        /** The mean of equal numbers is that number; their sum may have a rounding error. */
        private static double mean(double[] values) {
            return vary(values) ? StatUtils.mean(values) : values[0];
        }

        private static double varianceOfMean(double[] values) {
            return vary(values) ? StatUtils.variance(values) / values.length : 0;
        }

        double pValue() {
            if (value == 0 || error == 0) {
                return value == 0 ? 1 : 0;
            }
            return 2 * new TDistribution(null, freedom).cumulativeProbability(-Math.abs(value) / error);
        }

        Student withErrorOfAtLeast(double least) {
            return value == 0 ? this : new Student(value, Math.max(error, least), freedom);
        }

        double halfWidth(double level) {
            return error == 0
                    ? 0
                    : error * new TDistribution(null, freedom).inverseCumulativeProbability(1 - level / 2);
        }
    }

    /**
     * The ratio of samples that are far apart.
     *
     * @param logarithm of the ratio
     * @param least the smallest of all values
     */
    private record Ratio(Student logarithm, double least) {
        static Optional<Ratio> of(double[] before, double[] after, boolean paired) {
            double least = Math.min(StatUtils.min(before), StatUtils.min(after));
            boolean apart = StatUtils.min(after) > FAR_APART * StatUtils.max(before)
                    || StatUtils.min(before) > FAR_APART * StatUtils.max(after);
            return apart && least > 0
                    ? Optional.of(new Ratio(Student.of(logarithms(before), logarithms(after), paired), least))
                    : Optional.empty();
        }

        private static double[] logarithms(double[] values) {
            return Arrays.stream(values).map(FastMath::log).toArray();
        }

        /** Returns the size of the difference that the smallest plausible ratio implies. */
        double leastDifference(double level) {
            return least * (FastMath.exp(Math.abs(logarithm.value()) - logarithm.halfWidth(level)) - 1);
        }
    }

    private MeanDifference(Measure measure, double[] before, double[] after, boolean paired, double step) {
        Student student = Student.of(before, after, paired);
        this.samples = Math.min(before.length, after.length);
        boolean counted = measure.unit() == Measure.Unit.COUNT
                && both(before, after).allMatch(value -> value == Math.rint(value));
        double rounding = (counted && student.error() == 0 ? 1 : step) * Math.sqrt(ROUNDING / samples);
        this.plain = student.withErrorOfAtLeast(rounding);
        this.ratio = counted
                ? Optional.empty()
                : Ratio.of(before, after, paired)
                        .map(far -> new Ratio(far.logarithm().withErrorOfAtLeast(rounding / far.least()), far.least()));
        // A share of lost requests that is 0 or 1 rests on many requests, not on one event.
        if (!measure.is(Traits.Kind.LOSS) && both(before, after).allMatch(value -> value == 0 || value == 1)) {
            double ranks =
                    paired ? PairedDifference.of(after, before, 0.95).signedRank() : RankSum.pValue(before, after);
            this.pValue = Math.max(plain.pValue(), ranks);
        } else {
            this.pValue = Math.min(
                    plain.pValue(), ratio.map(far -> far.logarithm().pValue()).orElse(1.0));
        }
    }

    /** Compares at least two values each, by the paired t test or else Welch's. The step is the measure's {@link Resolution}. */
    public static MeanDifference of(Measure measure, double[] before, double[] after, boolean paired, double step) {
        return new MeanDifference(measure, before, after, paired, step);
    }

    private static DoubleStream both(double[] before, double[] after) {
        return DoubleStream.concat(Arrays.stream(before), Arrays.stream(after));
    }

    private static boolean vary(double[] values) {
        return StatUtils.min(values) < StatUtils.max(values);
    }

    /** Returns the two-sided p-value. */
    public double pValue() {
        return pValue;
    }

    /** Returns true if the samples are equal, pair by pair, or all have one value. Such a difference needs no test. */
    public boolean isNone() {
        return plain.value() == 0 && plain.error() == 0;
    }

    /**
     * Corrects differences for their number by Holm's method. Each interval has the level at which its test was decided, so
     * that it excludes 0 exactly if the difference is significant.
     */
    public static List<Corrected> corrected(List<MeanDifference> all, double confidence) {
        List<Double> tested = all.stream()
                .filter(each -> !each.isNone())
                .map(MeanDifference::pValue)
                .toList();
        Holm holm = Holm.of(tested);
        double level = 1 - confidence;
        int open = tested.size() - HolmCorrection.rejected(tested, level).size();
        List<Corrected> corrected = new ArrayList<>();
        int test = 0;
        for (MeanDifference each : all) {
            if (each.isNone()) {
                corrected.add(new Corrected(each.at(level), 1));
            } else {
                double p = holm.adjusted(test);
                corrected.add(new Corrected(each.at(p < level ? holm.levelOf(test, level) : level / open), p));
                test++;
            }
        }
        return corrected;
    }

    /**
     * Returns after minus before, with Student's interval at a significance level such as 0.05. If another test decides
     * otherwise than Student's, that one gives the end that is nearer to 0.
     */
    public Estimate at(double level) {
        double value = plain.value();
        double half = plain.halfWidth(level);
        double near = Math.abs(value) - half;
        if (pValue >= level) {
            near = Math.min(near, 0);
        } else if (near <= 0 && ratio.isPresent()) {
            near = Math.min(Math.abs(value), ratio.get().leastDifference(level));
        }
        return value < 0
                ? new Estimate(value, value - half, -near, 1 - level, samples)
                : new Estimate(value, near, value + half, 1 - level, samples);
    }
}
