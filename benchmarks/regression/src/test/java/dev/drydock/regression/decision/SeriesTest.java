package dev.drydock.regression.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.ProcessTurn.Part;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the median of turns alone would hide, or invent. Even turns are the old build's. */
class SeriesTest {
    private static final double TURN = 20e6;

    private static Series.Answer judge(IntFunction<ProcessTurn> turn) {
        Series series = new Series(DecisionRule.of(0.03, 20), true);
        List<ProcessTurn> round = IntStream.range(0, 200).mapToObj(turn).toList();
        IntStream.range(0, 5).forEach(i -> series.add(round));
        return series.add(round);
    }

    /** A turn of 1,000 operations, with its times in turns of the usual length. */
    private static ProcessTurn turn(int number, double computed, double waited, double queued) {
        double each = TURN / 1000;
        return new ProcessTurn(
                number % 2,
                false,
                1000,
                computed * each,
                (computed + waited + queued) * each,
                queued * each,
                0,
                Map.of());
    }

    private static ProcessTurn with(ProcessTurn turn, double cpuNanos, boolean fixtures, Map<String, Part> parts) {
        return new ProcessTurn(
                turn.side(), false, 1000, cpuNanos, turn.wallNanos(), 0, 0, Map.of(), fixtures, parts, 0, 1, 0);
    }

    @Test
    void aCostInOneTurnOfTenIsFoundWhetherComputedOrWaited() {
        for (Series.Answer answer : List.of(
                judge(i -> turn(i, i % 20 == 1 ? 4 : 1, 0, 0)), judge(i -> turn(i, 1, i % 20 == 1 ? 3 : 0, 0)))) {
            assertThat(answer.deciding().verdict()).isEqualTo(BuildVerdict.SLOWER);
            assertThat(answer.deciding().value()).isCloseTo(0.3, within(1e-9));
            assertThat(answer.score().typical().orElseThrow().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        }
    }

    @Test
    void everyDecidedChangeIsThatOfTheScore() {
        assertThat(List.of(0.01, 0.1, 1.0, 3.0, 20.0)).allSatisfy(typical -> {
            for (double rare : new double[] {16, 31, 2001}) {
                List<ProcessTurn> round = IntStream.range(0, 40)
                        .mapToObj(i -> turn(i, i % 2 == 0 ? 1 : typical * (i % 20 == 1 ? rare : 1), 0, 0))
                        .toList();
                Series series = new Series(DecisionRule.of(0.03, 20), true);

                assertThat(IntStream.range(0, 6)
                                .mapToObj(i -> series.add(round).deciding())
                                .toList())
                        .filteredOn(change -> change.verdict() != BuildVerdict.UNCLEAR)
                        .extracting(change -> Math.round(1000 * (1 + change.value())))
                        .containsOnly(Math.round(100 * typical * (9 + rare)));
            }
        });
    }

    @Test
    void turnsThatWaitedForTheProcessorRaiseNoAlarm() {
        assertThat(judge(i -> turn(i, 1, 0, i % 20 == 1 ? 3 : 0)).deciding().verdict())
                .isEqualTo(BuildVerdict.NO_DIFFERENCE);
    }

    /** Eight threads share two processors. They waited for 1 before, and compute for 0.6 now. */
    @Test
    void threadsThatWaitForEachOtherAreSlowerInEveryMode() {
        for (int scoredTogether : new int[] {1, 8}) {
            Series.Answer answer = judge(i -> {
                ProcessTurn one = i % 2 == 0 ? turn(i, 0.01, 0.99, 0) : turn(i, 0.6, 0, 1.8);
                return new ProcessTurn(
                        one.side(),
                        false,
                        1000,
                        one.cpuNanos(),
                        one.wallNanos() / scoredTogether,
                        one.queuedNanos(),
                        0,
                        Map.of(),
                        false,
                        Map.of(),
                        0,
                        8,
                        0);
            });

            assertThat(answer.deciding().value()).isCloseTo(1.4, within(1e-9));
        }
    }

    @Test
    void aRareCostThatIsSpreadOverAllOperationsIsNoSlowdown() {
        assertThat(judge(i -> turn(i, i % 2 == 1 ? 1.3 : i % 20 == 0 ? 4 : 1, 0, 0))
                        .deciding()
                        .verdict())
                .isEqualTo(BuildVerdict.NO_DIFFERENCE);
    }

    @Test
    void aFasterTypicalTurnDoesNotHideARareCost() {
        assertThat(judge(i -> turn(i, i % 2 == 0 ? 1 : i % 20 == 1 ? 6 : 0.8, 0, 0))
                        .deciding()
                        .verdict())
                .isEqualTo(BuildVerdict.SLOWER);
    }

    @Test
    void processorTimeWithFixturesDoesNotCount() {
        Series.Answer answer = judge(i -> with(turn(i, 1, 0, 0), TURN / 1000 * (1 + 0.15 * (i % 2)), true, Map.of()));

        assertThat(answer.deciding().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(answer.score().otherClock()).isEmpty();
    }

    @Test
    void eachPartHasItsOwnVerdict() {
        Series.Answer answer = judge(i -> with(
                turn(i, 1, 0, 0),
                TURN / 1000,
                false,
                Map.of(
                        "write", new Part(i % 2 == 0 ? 100 : 300, 10),
                        "read", new Part(5, 1000),
                        "read p99", new Part(i % 2 == 0 ? 100 : 105, 0),
                        "write p99", new Part(Double.NaN, 0))));

        assertThat(answer.score().time().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(answer.deciding().value()).isCloseTo(2, within(1e-9));
        assertThat(answer.parts().values().stream().map(part -> part.verdict()))
                .containsExactly(
                        BuildVerdict.NO_DIFFERENCE,
                        BuildVerdict.NO_DIFFERENCE,
                        BuildVerdict.SLOWER,
                        BuildVerdict.NOT_CHECKED);
    }
}
