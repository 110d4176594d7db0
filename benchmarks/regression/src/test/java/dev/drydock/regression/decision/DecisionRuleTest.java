package dev.drydock.regression.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pairs whose answers were worked out by hand; all numbers are percent. */
class DecisionRuleTest {
    private static final DecisionRule USUAL =
            DecisionRule.of(DecisionRule.DEFAULT_MARGIN, DecisionRule.DEFAULT_MAX_PAIRS);

    @Test
    void saysSlowerAfterSixPairsThatAgree() {
        Change answer = judge(10.2, 11.9, 9.6, 12.4, 11.1, 10.7);

        assertAnswer(answer, BuildVerdict.SLOWER, 10.97, 8.24, 13.78);
        assertThat(answer.level()).isEqualTo(0.99);
        assertThat(answer.clock()).isEqualTo("cpu");
        assertThat(answer.morePairs()).isZero();
        assertThat(answer.pairs().getFirst()).isCloseTo(0.102, within(1e-12));
        assertThat(USUAL.needsMore(answer)).isFalse();
    }

    @Test
    void saysFasterWhenTheSidesAreSwapped() {
        Change answer = USUAL.judge(
                Clock.WALL,
                logs(10.2, 11.9, 9.6, 12.4, 11.1, 10.7).stream()
                        .map(log -> -log)
                        .toList());

        assertAnswer(answer, BuildVerdict.FASTER, -9.89, -12.11, -7.61);
        assertThat(answer.clock()).isEqualTo("wall");
    }

    @Test
    void saysNoDifferenceWithItsOwnInterval() {
        Change answer = judge(0.4, -0.9, 1.1, 0.2, -0.6, 0.7);

        assertAnswer(answer, BuildVerdict.NO_DIFFERENCE, 0.17, -0.99, 1.35);
        assertThat(answer.level()).isEqualTo(0.95);
        assertThat(USUAL.needsMore(answer)).isFalse();
    }

    @Test
    void oneWildPairChangesNothing() {
        assertAnswer(judge(0.4, -0.9, 21.6, 0.2, -0.6, 0.7), BuildVerdict.NO_DIFFERENCE, 0.17, -0.99, 1.35);
    }

    @Test
    void saysHowManyPairsWouldDecide() {
        Change answer = judge(5.5, 0.9, 4.9, 2.0, 7.0, 1.6);

        assertAnswer(answer, BuildVerdict.UNCLEAR, 3.49, -3.33, 10.78);
        assertThat(answer.morePairs()).isEqualTo(5);
        assertThat(USUAL.needsMore(answer)).isTrue();
    }

    @Test
    void goesOnUntilItIsSure() {
        double[] pairs = {6.1, -2.0, 4.8, 0.3, 7.9, 1.2, 3.9, 5.2, 2.8, 4.4};
        for (int count = 1; count < pairs.length; count++) {
            Change answer = judge(Arrays.copyOf(pairs, count));
            assertThat(answer.verdict()).isEqualTo(BuildVerdict.UNCLEAR);
            assertThat(answer.morePairs()).isPositive();
            assertThat(USUAL.needsMore(answer)).isTrue();
        }
        assertAnswer(judge(pairs), BuildVerdict.SLOWER, 3.71, 0.03, 7.52);
    }

    @Test
    void aRealDifferenceBelowTheMarginDoesNotMatter() {
        Change answer = judge(1.9, 2.4, 1.6, 2.2, 2.0, 2.3);

        assertThat(answer.verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(answer.low()).isPositive();
    }

    @Test
    void endsUnclearAfterTheMostPairs() {
        double[] pairs = new double[DecisionRule.DEFAULT_MAX_PAIRS];
        Arrays.setAll(pairs, i -> i % 2 == 0 ? 20 : -12);

        Change answer = judge(pairs);

        assertThat(answer.verdict()).isEqualTo(BuildVerdict.UNCLEAR);
        assertThat(USUAL.needsMore(answer)).isFalse();
    }

    @Test
    void fewerPairsThanUsualAreJudgedOnceAtTheEnd() {
        DecisionRule three = DecisionRule.of(0.03, 3);

        assertThat(three.judge(Clock.CPU, logs(11, 11.2)).verdict()).isEqualTo(BuildVerdict.UNCLEAR);
        assertThat(three.judge(Clock.CPU, logs(11, 11.2, 10.9)).verdict()).isEqualTo(BuildVerdict.SLOWER);
    }

    @Test
    void onePairHasNoInterval() {
        DecisionRule one = DecisionRule.of(0.03, 1);

        Change answer = one.judge(Clock.CPU, logs(50));

        assertAnswer(answer, BuildVerdict.UNCLEAR, 50, 50, 50);
        assertThat(answer.level()).isZero();
        assertThat(answer.morePairs()).isEqualTo(5);
        assertThat(one.needsMore(answer)).isFalse();
    }

    @Test
    void pairsOnTheMarginGetAForecastWithAnEnd() {
        double margin = 3 - 1e-9;

        Change answer = judge(margin - 2, margin + 2, margin - 1, margin + 1, margin, margin);

        assertThat(answer.verdict()).isEqualTo(BuildVerdict.UNCLEAR);
        assertThat(answer.morePairs()).isEqualTo(994);
    }

    @Test
    void refusesImpossibleRulesInWordsForTheUser() {
        assertThatThrownBy(() -> DecisionRule.of(0, 20))
                .hasMessage("the margin must be above 0 % and below 100 %, not 0.0 %");
        assertThatThrownBy(() -> DecisionRule.of(0.03, 0)).hasMessageContaining("pairs must be at least 1");
    }

    private static Change judge(double... percent) {
        return USUAL.judge(Clock.CPU, logs(percent));
    }

    private static List<Double> logs(double... percent) {
        return Arrays.stream(percent).mapToObj(each -> Math.log1p(each / 100)).toList();
    }

    private static void assertAnswer(Change answer, BuildVerdict verdict, double value, double low, double high) {
        assertThat(answer.verdict()).isEqualTo(verdict);
        assertThat(100 * answer.value()).isCloseTo(value, within(0.05));
        assertThat(100 * answer.low()).isCloseTo(low, within(0.05));
        assertThat(100 * answer.high()).isCloseTo(high, within(0.05));
    }
}
