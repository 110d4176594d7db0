package dev.drydock.live.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Estimate;
import dev.drydock.record.LiveComparison.Agreement;
import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.stats.Samples;
import dev.drydock.stats.Summaries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.distribution.BinomialDistribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts wrong verdicts where the truth is known. */
class VerdictRatesTest {
    private static final String TIME = Measures.LEADERLESS_TOTAL;
    private static final double TOLERANCE = 0.2;

    /** Lognormal values, of which a share is replaced by one other value. */
    private record Shape(double spread, double share, double other) {
        double[] draw(Random random, int trials, double scale) {
            return DoubleStream.generate(() -> scale
                            * (random.nextDouble() < share
                                    ? other
                                    : StrictMath.exp(spread * (random.nextGaussian() - spread / 2))))
                    .limit(trials)
                    .toArray();
        }

        double mean() {
            return share * other + 1 - share;
        }
    }

    private static final List<Shape> SHAPES = List.of(
            new Shape(0, 0, 0),
            new Shape(0.05, 0, 0),
            new Shape(0.2, 0, 0),
            new Shape(0.8, 0, 0),
            new Shape(0.05, 0.1, 0),
            new Shape(0.05, 0.3, 0),
            new Shape(0, 0.45, 0),
            new Shape(0.2, 0.7, 0),
            new Shape(0.05, 0.9, 0),
            new Shape(0.05, 0.2, 5));

    private enum Statistic {
        MEAN,
        MEDIAN,
        SHARE
    }

    @Test
    @Tag("simulation")
    void wrongVerdictsAreRare() {
        assertRates(40, 2, 20);
    }

    @Test
    @Tag("long")
    void wrongVerdictsAreRareInManyRuns() {
        assertRates(4 * Integer.getInteger("drydock.long.percent", 100), 1, 2, 3, 8, 20);
    }

    private static void assertRates(int runs, int... simulatedTrials) {
        // At a rate of 5 %, one case in a thousand has more.
        int most = new BinomialDistribution(null, runs, 0.05).inverseCumulativeProbability(0.999);
        Random random = new Random(1);
        List<String> tooOften = new ArrayList<>();
        for (Statistic statistic : Statistic.values()) {
            for (Shape shape : SHAPES) {
                for (int simulated : simulatedTrials) {
                    for (int live : new int[] {1, 2, 3, 6}) {
                        int outside = 0;
                        int inside = 0;
                        // Shares differ by 2.1 points, and ratios by 21 % in either direction.
                        double beyond = statistic == Statistic.SHARE ? 0.021 / (0.02 * shape.mean()) : 0.21;
                        for (int run = 0; run < runs; run++) {
                            double scale = statistic == Statistic.SHARE || run % 2 == 0 ? 1 + beyond : 1 - beyond;
                            double[] model = shape.draw(random, simulated, 0.02);
                            outside +=
                                    status(statistic, model, shape.draw(random, live, 0.02)) == Status.OUTSIDE ? 1 : 0;
                            double[] off = shape.draw(random, live, 0.02 * scale);
                            // The manual's limit: a difference of shares cannot allow for a peak that no trial had.
                            boolean unseen = statistic == Statistic.SHARE
                                    && Samples.of(model).max() < 0.02 * shape.other()
                                    && Samples.of(off).max() < 0.02 * scale * shape.other();
                            inside += !unseen && status(statistic, model, off) == Status.INSIDE ? 1 : 0;
                        }
                        if (Math.max(outside, inside) > most) {
                            tooOften.add("%s of %s, %d and %d trials: %d outside, %d inside"
                                    .formatted(statistic, shape, simulated, live, outside, inside));
                        }
                    }
                }
            }
        }
        assertThat(tooOften).isEmpty();
    }

    @Test
    void steadyTrialsStillDecide() {
        Random random = new Random(2);
        Shape steady = new Shape(0.02, 0, 0);
        for (Statistic statistic : Statistic.values()) {
            for (int live : new int[] {1, 3, 6}) {
                double[] model = steady.draw(random, 10, 0.1);
                assertThat(status(statistic, model, steady.draw(random, live, 0.1)))
                        .isEqualTo(Status.INSIDE);
                assertThat(status(statistic, model, steady.draw(random, live, 0.15)))
                        .isEqualTo(Status.OUTSIDE);
                assertThat(status(statistic, model, new double[live])).isEqualTo(Status.OUTSIDE);
            }
        }
    }

    @Test
    void aValueThatSimulatedTrialsHaveTooIsNotOutside() {
        double[] model = new double[60];
        Arrays.fill(model, 42, 60, 1.5e9);

        assertThat(status(Statistic.MEAN, model, 0)).isEqualTo(Status.UNDECIDED);
        assertThat(status(Statistic.MEAN, model, 1.5e9)).isEqualTo(Status.UNDECIDED);
    }

    @Test
    void oneLiveTrialVariesEvenIfTheSimulationDoesNot() {
        Random random = new Random(3);
        double[] model = new double[10];
        Arrays.fill(model, 0.2);
        int wrong = 0;
        for (int run = 0; run < 200; run++) {
            double live =
                    (double) random.doubles(160).filter(each -> each < 0.2).count() / 160;
            Compared errors = new ComparedMeasures(
                            ofRequests(160, model),
                            ofRequests(160, live),
                            List.of(),
                            Tolerances.DEFAULT,
                            0.95,
                            false,
                            run % 10 * Runs.SECOND,
                            (run % 10 + 1) * Runs.SECOND)
                    .measures().stream()
                            .filter(each -> each.name().equals(Measures.ERRORS))
                            .findFirst()
                            .orElseThrow();
            wrong += errors.apart().low() > 0 || errors.apart().high() < 0 ? 1 : 0;
        }
        assertThat(wrong).isLessThanOrEqualTo(10);
    }

    private static VariantRecord ofRequests(int requests, double... errors) {
        VariantRecord plain = variant("", Measures.ERRORS, errors);
        List<MeasureSummary> summary = List.of(
                plain.summary().getFirst(),
                variant("", Measures.ARRIVALS, requests).summary().getFirst());
        return new VariantRecord(
                plain.settings(),
                "0",
                errors.length,
                summary,
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                Runs.SECOND);
    }

    @Test
    void oneTrialOnEachSideDecidesNothing() {
        for (Statistic statistic : Statistic.values()) {
            for (double live : new double[] {0, 0.1, 0.9}) {
                assertThat(status(statistic, new double[] {0.1}, live)).isEqualTo(Status.UNDECIDED);
            }
        }
    }

    @Test
    void aRankingNeedsAnInterval() {
        assertThat(ranked(5)).isEqualTo(Agreement.LEANS_AWAY);
        assertThat(ranked(5, 5.1)).isEqualTo(Agreement.LEANS_AWAY);
        assertThat(ranked(5, 5, 5)).isEqualTo(Agreement.LEANS_AWAY);
        assertThat(ranked(5, 5.1, 5.2)).isEqualTo(Agreement.CONTRADICTS);
    }

    @Test
    void threeEqualDifferencesDoNotShowAnUnsteadyMachine() {
        assertThat(SplitTrials.of(variant("", Measures.ELECTIONS, 1, 2, 1, 2, 1, 2), Tolerances.DEFAULT, 0.95)
                        .status())
                .isEqualTo(Verdict.Status.HELD);
    }

    private static Agreement ranked(double... first) {
        RunRecord model = Runs.run(List.of(variant("a", TIME, 1, 1.1, 1.2), variant("b", TIME, 9, 9, 9)));
        RunRecord live = Runs.run(List.of(variant("a", TIME, first), variant("b", TIME, new double[first.length])));
        return Rankings.of(model, live, TIME, 0.95)
                .orElseThrow()
                .pairs()
                .getFirst()
                .agreement();
    }

    private static Status status(Statistic statistic, double[] model, double... live) {
        if (statistic == Statistic.MEDIAN) {
            Optional<Estimate> apart = Differences.of(
                    ComparedSide.median(Samples.of(model), Samples.of(live), 0.95),
                    ComparedSide.median(Samples.of(live), Samples.of(model), 0.95),
                    Basis.RATIO,
                    0.95);
            return apart.map(each -> withInterval(Differences.status(each, Basis.RATIO, TOLERANCE), each))
                    .orElse(Status.UNDECIDED);
        }
        String name = statistic == Statistic.SHARE ? Measures.ERRORS : TIME;
        Compared compared = new ComparedMeasures(
                        variant("", name, model),
                        variant("", name, live),
                        List.of(),
                        Tolerances.DEFAULT,
                        0.95,
                        false,
                        0,
                        Long.MAX_VALUE)
                .measures()
                .getLast();
        return withInterval(compared.status(), compared.apart());
    }

    private static Status withInterval(Status status, Estimate apart) {
        if (status != Status.UNDECIDED) {
            assertThat(apart.high() - apart.low()).isFinite().isGreaterThan(1e-9);
        }
        return status;
    }

    private static VariantRecord variant(String label, String measure, double... trials) {
        MeasureSummary summary = Summaries.summarise(
                Measures.named(measure).orElseThrow(),
                Arrays.stream(trials).boxed().toList(),
                0.95);
        return new VariantRecord(
                new TreeMap<>(Map.of("policy", label)),
                "0",
                trials.length,
                List.of(summary),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>());
    }
}
