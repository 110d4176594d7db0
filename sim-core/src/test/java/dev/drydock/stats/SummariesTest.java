package dev.drydock.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.MeasureSummary;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;
import org.junit.jupiter.api.Test;

class SummariesTest {
    private static final Measure LATENCY = new Measure("write.p99", Unit.NANOSECONDS, Better.LOWER, "about");
    private static final Measure SPLIT = new Measure("split", Unit.SHARE, Better.LOWER, "about");
    private static final Measure ELECTIONS = new Measure("elections", Unit.COUNT, Better.LOWER, "about");

    @Test
    void aSummaryHoldsWhatTheSamplesSay() {
        MeasureSummary summary = Summaries.summarise(LATENCY, List.of(5.0, 1.0, 3.0), 0.9);

        assertThat(summary.mean()).isEqualTo(Intervals.mean(Samples.of(1, 3, 5), Double.POSITIVE_INFINITY, 0.9));
        assertThat(summary.median()).isEqualTo(Intervals.median(Samples.of(1, 3, 5), 0.9));
        assertThat(summary.min()).isEqualTo(1);
        assertThat(summary.max()).isEqualTo(5);
        assertThat(summary.samples()).containsExactly(5.0, 1.0, 3.0);
    }

    @Test
    void theMeanOfAnIndicatorIsAShareWithTheExactInterval() {
        List<Double> never = List.of(0.0, 0.0, 0.0, 0.0);

        assertThat(Summaries.summarise(SPLIT, never, 0.95).mean()).isEqualTo(Intervals.share(0, 4, 0.95));
    }

    @Test
    void anIntervalStaysInTheRangeOfItsMeasure() {
        Measure errors = new Measure("errors", Unit.SHARE, Better.LOWER, "about");
        List<Double> rare = Stream.concat(
                        Stream.of(1.0), Stream.generate(() -> 0.0).limit(19))
                .toList();

        assertThat(Summaries.summarise(ELECTIONS, rare, 0.95).mean().low()).isBetween(0.0, 0.05);
        assertThat(Summaries.summarise(LATENCY, List.of(1.0, 400.0), 0.95)
                        .mean()
                        .low())
                .isBetween(0.0, 200.5);
        assertThat(Summaries.summarise(errors, List.of(0.2, 1.0, 1.0), 0.95)
                        .mean()
                        .high())
                .isBetween(0.8, 1.0);
    }

    @Test
    void timesThatLastedToTheEndOfTheirTrialAreKeptAsLowerBounds() {
        MeasureSummary summary = Summaries.summarise(LATENCY, List.of(9.0, 10.0, 10.0), List.of(1, 2), 10, 0.95);

        assertThat(summary.hasLowerBounds()).isTrue();
        assertThat(summary.censored()).containsExactly(1, 2);
        assertThat(summary.mean().high()).isLessThanOrEqualTo(10);
    }

    @Test
    void countsThatHappenToBeZeroOrOneAreNoIndicators() {
        List<Double> ones = List.of(1.0, 1.0, 1.0, 1.0);

        assertThat(Summaries.summarise(ELECTIONS, ones, 0.95).mean())
                .isEqualTo(Intervals.mean(Samples.of(1, 1, 1, 1), 0.95));
    }

    @Test
    void aShareOfRequestsThatIsZeroInEveryTrialIsNoIndicator() {
        Measure errors = new Measure("errors", Unit.SHARE, Better.LOWER, "about");

        assertThat(Summaries.summarise(errors, List.of(0.0, 0.0, 0.0), 0.95).mean())
                .isEqualTo(Intervals.mean(Samples.of(0, 0, 0), 0.95));
    }

    @Test
    void standardErrorsCountFromTheValueThatIsExpected() {
        MeasureSummary summary = Summaries.summarise(LATENCY, List.of(9.0, 11.0, 10.0, 10.0), 0.95);

        // The standard deviation is sqrt(2/3), that of the mean sqrt(1/6).
        assertThat(Summaries.standardErrors(summary, 9, 0)).hasValueCloseTo(Math.sqrt(6), within(1e-12));
        assertThat(Summaries.standardErrors(summary, 11, Math.sqrt(5 / 6.0))).hasValueCloseTo(-1.0, within(1e-12));
        assertThat(Summaries.standardErrors(Summaries.summarise(LATENCY, List.of(9.0), 0.95), 9, 0))
                .isEmpty();
    }

    @Test
    void aDistanceCountsForLessWithFewTrials() {
        for (int trials : new int[] {2, 5, 20}) {
            List<Double> samples = IntStream.range(0, trials)
                    .mapToObj(trial -> 10.0 + trial % 3)
                    .toList();
            MeasureSummary summary = Summaries.summarise(LATENCY, samples, 0.95);
            double bound = summary.mean().value()
                    - new TDistribution(trials - 1).inverseCumulativeProbability(0.995)
                            * Math.sqrt(StatUtils.variance(samples.stream()
                                            .mapToDouble(Double::doubleValue)
                                            .toArray())
                                    / trials);

            assertThat(Summaries.normalScore(summary, bound, 0).orElseThrow())
                    .as("%s trials", trials)
                    .isCloseTo(2.576, withinPercentage(trials == 2 ? 10 : 1));
        }
    }

    @Test
    void whatIsNoNumberIsRefusedByTheMeasuresName() {
        assertThatThrownBy(() -> Summaries.summarise(LATENCY, List.of(1.0, Double.NaN), 0.95))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("write.p99: a sample must be a finite number, not NaN");
        assertThatThrownBy(() -> Summaries.summarise(LATENCY, List.of(), 0.95))
                .hasMessageContaining("at least one sample");
    }
}
