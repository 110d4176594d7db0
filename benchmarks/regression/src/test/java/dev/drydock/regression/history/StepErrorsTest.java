package dev.drydock.regression.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.stats.StepFit;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the wrong answers about noisy times with up to two steps of 5 % or more. docs/regressions.md states these rates. */
class StepErrorsTest {
    private static final double MARGIN = 0.03;
    private static final int HISTORIES = 2_000;

    @ParameterizedTest
    @CsvSource({
        "0.002, 0, 2, 0, 0",
        "0.002, 3, 2, 0, 0.7",
        "0.01, 0, 2, 0.002, 0.06",
        "0.01, 3, 2, 0.002, 0.7",
        "0.02, 0, 2, 0.02, 0.5",
        "0.02, 3, 2, 0.02, 0.85",
        "0.01, 0, 1.05, 0.005, 0.2",
        "0.02, 0, 1.05, 0.06, 0.8"
    })
    void aWrongAnswerIsMarkedAsTooFew(
            double noise, int mostReverted, double largest, double mostWrong, double mostMarked) {
        SplittableRandom random = new SplittableRandom(1);
        int wrong = 0;
        int marked = 0;
        for (int i = 0; i < HISTORIES; i++) {
            List<Double> truth = new ArrayList<>();
            List<Integer> planted = new ArrayList<>();
            double level = 1;
            for (int left = largest < 2 ? 1 : random.nextInt(3); left >= 0; left--) {
                double factor = Math.min(
                        largest, random.nextBoolean() ? random.nextDouble(1.05, 1.1) : random.nextDouble(1.1, 2));
                double next = random.nextInt(4) == 0 ? level / factor : level * factor;
                truth.addAll(level(level, next, random.nextInt(mostReverted + 1), random));
                if (left > 0) {
                    planted.add(truth.size());
                }
                level = next;
            }
            boolean intervals = i % 2 == 0;
            double[] times = truth.stream()
                    .mapToDouble(time -> time * (1 + noise * random.nextGaussian()))
                    .toArray();

            assertKeptByASlowdown(times, random);

            Curve curve = curve(times, intervals ? noise : 0);

            if (curve.unsettled()) {
                marked++;
            } else if (!curve.steps().stream().map(Step::at).toList().equals(planted)) {
                wrong++;
            }
        }
        assertThat((double) wrong / HISTORIES).as("wrong").isLessThanOrEqualTo(mostWrong);
        assertThat((double) marked / HISTORIES).as("marked").isLessThanOrEqualTo(mostMarked);
    }

    /** Returns the curve of results against one baseline, each with the verdict that its standard error allows. */
    private static Curve curve(double[] times, double error) {
        TimeLevels levels = new TimeLevels(new Benchmark("A.a", "avgt", new TreeMap<>()));
        for (int i = 0; i < times.length; i++) {
            double change = times[i] - 1;
            double reach = 2.58 * error;
            BuildVerdict verdict = Math.abs(change) >= Math.max(MARGIN, reach)
                    ? (change > 0 ? BuildVerdict.SLOWER : BuildVerdict.FASTER)
                    : Math.abs(change) + 1.96 * error <= MARGIN ? BuildVerdict.NO_DIFFERENCE : BuildVerdict.UNCLEAR;
            List<Double> pairs = Collections.nCopies(6, change);
            levels.add(
                    new Comparison("v1", "c" + i, i, i),
                    "",
                    PlainTimes.ENVIRONMENT,
                    new Change(verdict, "cpu", change, change - reach, change + reach, 0.99, MARGIN, pairs, 0));
        }
        return levels.curves(Curve.TIME, MARGIN).getFirst();
    }

    private static void assertKeptByASlowdown(double[] times, SplittableRandom random) {
        double[] more = Arrays.copyOf(times, times.length + random.nextInt(1, 2 * Steps.SHORTEST));
        Arrays.fill(more, times.length, more.length, times[times.length - 1] * random.nextDouble(1.04, 1.5));
        assertThat(KeptSteps.regressions(PlainTimes.steps(more, MARGIN)))
                .as(() -> Arrays.toString(more))
                .isGreaterThanOrEqualTo(KeptSteps.regressions(PlainTimes.steps(times, MARGIN)));
    }

    @Test
    void aFurtherRiseKeepsTheRegressionsOfShortLevels() {
        double[][] histories = {
            {
                100, 100, 100, 100, 100, 100, 100, 100, 100, 100, 100, 100, 100, 100, 100, 101, 101, 101, 101, 120, 120,
                120, 120, 95
            },
            {100, 100, 124, 124, 116, 116, 200, 160, 160, 160, 160, 116, 160, 116, 116, 100, 100, 100}
        };
        List<Function<double[], List<Step>>> searches = List.of(
                values -> PlainTimes.steps(values, MARGIN),
                values -> ofCounts(values).steps());
        for (double[] history : histories) {
            for (int added = 1; added < 10; added++) {
                for (double level : new double[] {104, 110, 150}) {
                    double[] more = Arrays.copyOf(history, history.length + added);
                    Arrays.fill(more, history.length, more.length, level);
                    searches.forEach(search -> assertThat(KeptSteps.regressions(search.apply(more)))
                            .as(Arrays.toString(more))
                            .isGreaterThanOrEqualTo(KeptSteps.regressions(search.apply(history))));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0.03, 1.04", "0.03, 1.09", "0.1, 1.3", "0.2, 1.55"})
    void aSlowdownAtAnyPlaceIsListedOrMarked(double margin, double factor) {
        for (int at = 1; at < 30; at++) {
            double[] times = new double[30];
            Arrays.fill(times, factor);
            Arrays.fill(times, 0, at, 1);

            List<Step> steps = PlainTimes.steps(times, margin);

            assertThat(StepFit.explains(steps, times, margin))
                    .as("at %d: %s", at, steps)
                    .isEqualTo(Math.min(at, times.length - at) >= Steps.SHORTEST);
            assertThat(steps).isSubsetOf(new Step(at, 1, factor));
        }
    }

    /** Returns a level with changes that are soon reverted, some of them to the next level. */
    private static List<Double> level(double level, double next, int reverted, SplittableRandom random) {
        List<Double> times = new ArrayList<>(Collections.nCopies(random.nextInt(Steps.SHORTEST, 25), level));
        TreeSet<Integer> places = new TreeSet<>();
        random.ints(reverted, 1, times.size()).forEach(places::add);
        for (int at : places.descendingSet()) {
            double[] heights = {
                next,
                level * random.nextDouble(1.05, 1.2),
                level * random.nextDouble(1.2, 3),
                level / random.nextDouble(1.05, 1.5)
            };
            times.addAll(
                    at,
                    Collections.nCopies(random.nextInt(1, Steps.SHORTEST), heights[random.nextInt(heights.length)]));
        }
        return times;
    }

    @Test
    void aLastingRiseOfANoisyCountIsListedOrMarked() {
        SplittableRandom random = new SplittableRandom(2);
        for (int i = 0; i < HISTORIES; i++) {
            int noise = 2 << random.nextInt(13);
            int from = random.nextInt(20, 40);
            // Every other count is exact but for its spikes.
            boolean spikes = i % 2 == 0;
            double rise = spikes ? random.nextInt(1, 500) : noise * random.nextDouble(2, 20);
            double[] counts = IntStream.range(0, from + random.nextInt(1, 20))
                    .mapToDouble(at -> 10_000
                            + (spikes ? (at < 16 && at % 2 == 1 ? noise : 0) : random.nextInt(noise))
                            + (at < from ? 0 : Math.rint(rise)))
                    .toArray();

            CountSteps found = PlainCounts.of(counts, at -> at == counts.length - 1 && at > from && !spikes ? 0.1 : 0);

            if (found.doubts().isEmpty()) {
                assertThat(found.steps()).as(Arrays.toString(counts)).anyMatch(step -> step.at() == from);
            }
        }
    }

    @Test
    void noNumberOfFurtherRisesLosesARegression() {
        List<Double> times = new ArrayList<>(Collections.nCopies(9, 100.0));
        times.addAll(Collections.nCopies(4, 120.0));
        times.addAll(Collections.nCopies(2, 101.0));
        times.addAll(Collections.nCopies(12, 110.0));
        long listed = 0;
        for (int rises = 0; rises < 40; rises++) {
            long now = KeptSteps.regressions(
                    PlainTimes.steps(times.stream().mapToDouble(each -> each).toArray(), MARGIN));
            assertThat(now).as("%s", times).isGreaterThanOrEqualTo(listed);
            listed = now;
            times.add(1.04 * times.getLast());
        }
    }

    /** A search of the whole history would not find all of its first regressions. */
    @Test
    void noLengthOfAHistoryLosesARegression() {
        List<Double> times = new ArrayList<>(List.of(
                1.2024, 1.2147, 1.2076, 1.2051, 1.2122, 1.201, 1.1946, 1.2319, 1.2424, 1.2691, 1.2482, 1.2523, 1.3209,
                1.3226, 1.2978, 1.4024));
        times.addAll(Collections.nCopies(5_000, times.getLast()));
        long first = regressions(times);
        for (int rises = 0; rises < 60; rises++) {
            times.addAll(Collections.nCopies(8, 1.04 * times.getLast()));
        }

        assertThat(regressions(times)).isEqualTo(first + 60);
    }

    private static long regressions(List<Double> times) {
        return KeptSteps.regressions(
                PlainTimes.steps(times.stream().mapToDouble(each -> each).toArray(), MARGIN));
    }

    @Test
    void aNoisyRegressionKeepsThoseOfANoisyCount() {
        SplittableRandom random = new SplittableRandom(3);
        for (int i = 0; i < HISTORIES / 4; i++) {
            int from = random.nextInt(20, 30);
            int until = from + random.nextInt(2, 12);
            double[] counts = IntStream.range(0, until + random.nextInt(1, 8))
                    .mapToDouble(at -> (at < from ? 1_000 : at < until ? 1_300 : 1_700)
                            + at % 2 * 60
                            + random.nextInt(at < until ? 40 : 400))
                    .toArray();

            assertThat(KeptSteps.regressions(ofCounts(counts).steps()))
                    .as(Arrays.toString(counts))
                    .isGreaterThanOrEqualTo(KeptSteps.regressions(
                            ofCounts(Arrays.copyOf(counts, until)).steps()));
        }
    }

    private static CountSteps ofCounts(double[] counts) {
        return PlainCounts.of(counts, any -> 0);
    }

    @Test
    void aLaterDipDoesNotHideAFix() {
        double[] times = IntStream.range(0, 60)
                .mapToDouble(at -> at >= 10 && at < 20 ? 120 : at == 22 ? 95 : 100)
                .toArray();

        assertThat(PlainTimes.steps(times, MARGIN)).map(Step::at).containsExactly(10, 20);
    }
}
