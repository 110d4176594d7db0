package dev.drydock.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Estimate;
import java.util.Arrays;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.analysis.solvers.BrentSolver;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.interval.WilsonScoreInterval;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Intervals of means that stay between 0 and the largest possible value. */
class RangedIntervalTest {
    private static final double NONE = Double.POSITIVE_INFINITY;
    private static final int REPLICATIONS = 4_000;

    /** The ends are t standard errors from the mean, according to the definition and another solver. */
    @ParameterizedTest
    @CsvSource({"Infinity, 3, 1, 12", "Infinity, 0, 0, 5", "1, 0.9, 0.99, 1", "1, 0, 0, 0.01", "20, 3, 1, 12"})
    void itsEndsSolveTheEquationThatDefinesIt(double most, double a, double b, double c) {
        double[] values = {a, b, c};
        Estimate mean = Intervals.mean(Samples.of(values), most, 0.95);
        double middle = StatUtils.mean(values);
        double t = new TDistribution(2).inverseCumulativeProbability(0.975);
        double dispersion = StatUtils.variance(values) / (middle * (1 - middle / most));
        DoubleUnaryOperator gap =
                m -> (middle - m) * (middle - m) - t * t * dispersion * m * (1 - m / most) / values.length;

        double above = Double.isInfinite(most) ? 1e4 * middle : most;
        assertThat(mean.value()).isCloseTo(middle, within(1e-12));
        assertThat(mean.low()).isCloseTo(solution(gap, 0, middle), within(1e-9));
        assertThat(mean.high()).isCloseTo(solution(gap, middle, above), within(1e-6 * above));
    }

    private static double solution(DoubleUnaryOperator function, double from, double to) {
        return new BrentSolver(1e-14, 1e-14).solve(1_000, function::applyAsDouble, from, to);
    }

    @Test
    void manyIndicatorsHaveWilsonsInterval() {
        double[] values = new double[2_000];
        Arrays.fill(values, 0, 100, 1);
        Estimate mean = Intervals.mean(Samples.of(values), 1, 0.95);
        var wilson = new WilsonScoreInterval().createInterval(2_000, 100, 0.95);

        assertThat(mean.low()).isCloseTo(wilson.getLowerBound(), within(1e-4));
        assertThat(mean.high()).isCloseTo(wilson.getUpperBound(), within(1e-4));
    }

    @Test
    void samplesThatVaryLittleHaveStudentsInterval() {
        Samples samples = Samples.of(1_000, 1_001, 1_003, 999);
        Estimate student = Intervals.mean(samples, 0.95);
        Estimate ranged = Intervals.mean(samples, NONE, 0.95);

        assertThat(ranged.low()).isCloseTo(student.low(), within(0.01));
        assertThat(ranged.high()).isCloseTo(student.high(), within(0.01));
    }

    @Test
    void itNeverLeavesTheRange() {
        Random random = new Random(7);
        for (int i = 0; i < 2_000; i++) {
            int count = 2 + random.nextInt(5);
            Samples shares = Samples.of(DoubleStream.generate(() -> Math.rint(random.nextDouble() * 3) / 3)
                    .limit(count)
                    .toArray());
            assertThat(Intervals.mean(shares, 1, 0.99)).satisfies(mean -> {
                assertThat(mean.low()).isBetween(0.0, mean.value());
                assertThat(mean.high()).isBetween(mean.value(), 1.0);
            });
        }
    }

    /**
     * For skewed times, Student's interval misses the mean in one of nine experiments; this one misses it less often.
     */
    @Test
    void itCoversTheMeanOfSkewedTimesMoreOftenThanStudents() {
        Random random = new Random(8);
        double[] covered = new double[2];
        for (int i = 0; i < REPLICATIONS; i++) {
            Samples samples = Samples.of(DoubleStream.generate(() -> -Math.log(1 - random.nextDouble()))
                    .limit(5)
                    .toArray());
            covered[0] += covers(Intervals.mean(samples, NONE, 0.95), 1);
            covered[1] += covers(Intervals.mean(samples, 0.95), 1);
        }
        assertThat(covered[0] / REPLICATIONS).isGreaterThan(0.915);
        assertThat(covered[1] / REPLICATIONS).isLessThan(0.905);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"20, 0.93, 0.97", "60, 0.935, 0.965"})
    void itCoversTheMeanOfCountsAndOfShares(int trials, double least, double most) {
        Random random = new Random(9);
        double counts = 0;
        double shares = 0;
        for (int i = 0; i < REPLICATIONS; i++) {
            double[] ofCounts = new double[trials];
            double[] ofShares = new double[trials];
            for (int trial = 0; trial < trials; trial++) {
                ofCounts[trial] = binomial(random, 40, 0.05);
                ofShares[trial] = binomial(random, 40, 0.9) / 40.0;
            }
            counts += covers(Intervals.mean(Samples.of(ofCounts), NONE, 0.95), 2);
            shares += covers(Intervals.mean(Samples.of(ofShares), 1, 0.95), 0.9);
        }
        assertThat(counts / REPLICATIONS).isBetween(least, most);
        assertThat(shares / REPLICATIONS).isBetween(least, most);
    }

    @Test
    void whatIsOutsideTheRangeIsRefused() {
        assertThatThrownBy(() -> Intervals.mean(Samples.of(-1, 2), NONE, 0.95)).hasMessageContaining("from 0");
        assertThatThrownBy(() -> Intervals.mean(Samples.of(0.5, 1.5), 1, 0.95)).hasMessageContaining("to 1.5");
    }

    private static int binomial(Random random, int count, double probability) {
        return (int) IntStream.range(0, count)
                .filter(ignored -> random.nextDouble() < probability)
                .count();
    }

    private static int covers(Estimate estimate, double truth) {
        return estimate.low() <= truth && truth <= estimate.high() ? 1 : 0;
    }
}
