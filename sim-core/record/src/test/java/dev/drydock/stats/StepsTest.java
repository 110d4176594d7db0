package dev.drydock.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepsTest {
    private static final double MARGIN = 0.03;

    @Test
    void aFlatSeriesHasNoStep() {
        assertThat(steps(80, i -> 1)).isEmpty();
    }

    @Test
    void findsAStepAndItsSize() {
        List<Steps.Step> steps = steps(80, i -> i >= 40 ? 1.1 : 1);

        assertThat(steps).singleElement().satisfies(step -> {
            assertThat(step.at()).isEqualTo(40);
            assertThat(100 * step.change()).isCloseTo(10.0, within(0.05));
        });
    }

    @Test
    void twoSmallChangesAreNeverPutOnAValueBetweenThem() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            double[] values = IntStream.range(0, 60)
                    .mapToDouble(i -> (i < 20 ? 1 : i < 40 ? 1.025 : 1.05) + random.nextGaussian(0, 0.003))
                    .toArray();

            assertThat(Steps.of(values, MARGIN)).as("seed %d", seed).allMatch(step -> step.at() % 20 == 0);
        }
    }

    @Test
    void aShortExcursionNeverHidesAStepInSilence() {
        int doubted = 0;
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            int length = 1 + random.nextInt(4);
            int from = random.nextInt(16 - length);
            double height = random.nextDouble(0.7, 1.5);
            double after = random.nextDouble(1.06, 1.3);
            int later = 5 + random.nextInt(30);
            double[] values = IntStream.range(0, 20 + later)
                    .mapToDouble(i -> (i >= 20 ? after : i >= from && i < from + length ? height : 1)
                            + random.nextGaussian(0, 0.003))
                    .toArray();

            List<Steps.Step> steps = Steps.of(values, MARGIN);

            if (steps.stream().noneMatch(step -> step.at() == 20)) {
                assertThat(StepFit.explains(steps, values, MARGIN))
                        .as("seed %d: %s", seed, steps)
                        .isFalse();
                doubted++;
            }
        }
        assertThat(doubted).isLessThan(100);
    }

    @Test
    void oneWildValueIsNoStep() {
        assertThat(steps(80, i -> i == 30 ? 2 : 1)).isEmpty();
    }

    @Test
    void findsTheWayUpAndTheWayBack() {
        assertThat(steps(80, i -> i >= 30 && i < 50 ? 1.08 : 1))
                .extracting(Steps.Step::at)
                .containsExactly(30, 50);
    }

    @Test
    void aNewLevelNeedsFiveValues() {
        assertThat(steps(80, i -> i >= 77 ? 1.1 : 1)).isEmpty();
        assertThat(steps(80, i -> i >= 75 ? 1.1 : 1)).extracting(Steps.Step::at).containsExactly(75);
    }

    @Test
    void smallerStepsThanTheMarginDoNotMatter() {
        double[] values = series(80, i -> i >= 40 ? 1.1 : 1);

        assertThat(Steps.of(values, 0.09)).hasSize(1);
        assertThat(Steps.of(values, 0.11)).isEmpty();
    }

    @Test
    void shortAndEqualSeriesHaveNoSteps() {
        assertThat(Steps.of(new double[0], MARGIN)).isEmpty();
        assertThat(Steps.of(new double[] {1}, MARGIN)).isEmpty();
        assertThat(Steps.of(new double[] {1, 1, 1, 1, 2, 2, 2, 2}, MARGIN)).isEmpty();
        assertThat(Steps.of(new Random(1).doubles(1_000).map(any -> 0.1).toArray(), MARGIN))
                .isEmpty();
    }

    @Test
    void refusesWhatHasNoLogarithm() {
        assertThatThrownBy(() -> Steps.of(new double[] {1, 0}, MARGIN)).hasMessageContaining("above 0, not 0.0");
    }

    /** Steps of +10, -5, +5 and +5 percent, with 2 percent outliers. */
    @ParameterizedTest
    @CsvSource({"0.01, 0.97, 0.1, 0.03", "0.02, 0.9, 0.25, 0.06", "0.03, 0.7, 0.7, 0.08"})
    void findsStepsInNoise(double noise, double leastFound, double mostFalse, double mostFlat) {
        Random random = new Random(11);
        int[] truth = {30, 60, 90, 120};
        double[] levels = {1, 1.1, 1.1 * 0.95, 1.1 * 0.95 * 1.05, 1.1 * 0.95 * 1.05 * 1.05};
        int found = 0;
        int wrong = 0;
        int flat = 0;
        int series = 200;
        for (int i = 0; i < series; i++) {
            List<Steps.Step> steps = Steps.of(noisy(random, 150, noise, at -> levels[at / 30]), MARGIN);
            for (int place : truth) {
                found += steps.stream().anyMatch(step -> Math.abs(step.at() - place) <= 3) ? 1 : 0;
            }
            wrong += (int) steps.stream()
                    .filter(step -> Arrays.stream(truth).noneMatch(place -> Math.abs(step.at() - place) <= 3))
                    .count();
            flat += Steps.of(noisy(random, 150, noise, at -> 1), MARGIN).isEmpty() ? 0 : 1;
        }
        assertThat(found / 4.0 / series).isGreaterThan(leastFound);
        assertThat((double) wrong / series).isLessThan(mostFalse);
        assertThat((double) flat / series).isLessThan(mostFlat);
    }

    @Test
    void longSeriesHaveTheirStepsFound() {
        double[] values =
                noisy(new Random(5), 10_000, 0.02, i -> i < 4_000 ? 1 : i < 4_020 ? 1.2 : i < 9_990 ? 1.05 : 1.15);

        assertThat(Steps.of(values, MARGIN)).extracting(Steps.Step::at).containsExactly(4_000, 4_020, 9_990);
    }

    private static List<Steps.Step> steps(int count, IntToDoubleFunction factor) {
        return Steps.of(series(count, factor), MARGIN);
    }

    private static double[] series(int count, IntToDoubleFunction factor) {
        double[] values = new double[count];
        Arrays.setAll(values, i -> 100 * (1 + ((7919 * i % 41) - 20) / 1000.0) * factor.applyAsDouble(i));
        return values;
    }

    private static double[] noisy(Random random, int count, double noise, IntToDoubleFunction level) {
        double[] values = new double[count];
        Arrays.setAll(
                values,
                i -> level.applyAsDouble(i)
                        * Math.exp(noise * random.nextGaussian())
                        * (random.nextInt(50) == 0 ? 1.3 : 1));
        return values;
    }
}
