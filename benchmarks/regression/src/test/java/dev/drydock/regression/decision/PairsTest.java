package dev.drydock.regression.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairsTest {
    private static final DecisionRule USUAL =
            DecisionRule.of(DecisionRule.DEFAULT_MARGIN, DecisionRule.DEFAULT_MAX_PAIRS);

    @Test
    void comparesEachTurnWithItsNeighboursOnly() {
        // The machine becomes twice as slow on the way; the ratio of the means is 28 %.
        List<ProcessTurn> turns = turns(100, 110, 100, 220, 200, 220, 200, 220);

        assertThat(TurnRatios.median(turns, 0, 1, Clock.CPU)).hasValueCloseTo(Math.log(1.1), within(1e-12));
        assertThat(TurnRatios.median(turns, 1, 0, Clock.CPU)).hasValueCloseTo(-Math.log(1.1), within(1e-12));
    }

    @Test
    void leavesOutTheWarmUpOtherSidesAndTurnsWithoutATime() {
        List<ProcessTurn> turns = List.of(
                turn(0, true, 900, 900),
                turn(1, true, 100, 100),
                turn(0, false, 100, 100),
                turn(2, false, 500, 500),
                turn(1, false, 120, 130),
                turn(0, false, Double.NaN, Double.NaN),
                turn(1, false, 0, 0));

        assertThat(TurnRatios.median(turns, 0, 1, Clock.CPU)).hasValueCloseTo(Math.log(1.2), within(1e-12));
        assertThat(TurnRatios.median(turns, 0, 1, Clock.WALL)).hasValueCloseTo(Math.log(1.3), within(1e-12));
        assertThat(TurnRatios.median(turns, 0, 3, Clock.CPU)).isEmpty();
    }

    @Test
    void processorTimeDecidesAndWallTimeIsShownWhereItSaysSomethingElse() {
        Pairs pairs = new Pairs(USUAL, 0, 1);
        Pairs.Answer answer = null;
        for (int i = 0; i < 6; i++) {
            answer = pairs.add(round(1, 1, 1, 1.1).stream()
                    .map(turn -> new ProcessTurn(
                            turn.side(), false, 1_000, 1, turn.wallNanos(), turn.wallNanos() - 1, 0, Map.of()))
                    .toList());
        }

        assertThat(answer.time().clock()).isEqualTo("cpu");
        assertThat(answer.time().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(answer.otherClock()).hasValueSatisfying(other -> {
            assertThat(other.clock()).isEqualTo("wall");
            assertThat(other.verdict()).isEqualTo(BuildVerdict.SLOWER);
        });
        assertThat(USUAL.needsMore(answer.time())).isFalse();
    }

    @Test
    void aBenchmarkThatWaitsInEitherBuildIsDecidedByWallTime() {
        assertThat(new Pairs(USUAL, 0, 1).add(round(0.3, 1, 0.3, 1)).time().clock())
                .isEqualTo("wall");
        assertThat(new Pairs(USUAL, 0, 1).add(round(1, 1, 1, 2)).time().clock()).isEqualTo("wall");
    }

    @Test
    void aBenchmarkWithSeveralThreadsIsDecidedByWallTime() {
        assertThat(new Pairs(USUAL, 0, 1).add(round(4, 1, 4, 1)).time().clock()).isEqualTo("wall");
    }

    @Test
    void aBusyMachineDoesNotMakeABenchmarkOneThatWaits() {
        Pairs pairs = new Pairs(USUAL, 0, 1);
        List<ProcessTurn> mostlyBusy = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            mostlyBusy.add(turn(i % 2, false, 100, i % 14 < 2 ? 101 : 250));
        }

        assertThat(pairs.add(mostlyBusy).time().clock()).isEqualTo("cpu");
        assertThat(pairs.add(round(1, 3, 1, 3)).time().clock()).isEqualTo("cpu");
    }

    @Test
    void aSimulationNeverWaits() {
        assertThat(new Pairs(USUAL, 0, 1, false).add(round(1, 3, 1, 3)).time().clock())
                .isEqualTo("cpu");
        assertThat(new Pairs(USUAL, 0, 1, false).add(round(4, 1, 4, 1)).time().clock())
                .isEqualTo("wall");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, NO_DIFFERENCE",
        "1, 12, SLOWER",
        "1, 1.2, SLOWER",
        "0.9, 1.2, SLOWER",
        "1.1, 2, SLOWER",
        "1.1, 1.1, SLOWER"
    })
    void aSimulationThatBlocksIsJudgedByWallTime(double cpu, double wall, BuildVerdict verdict) {
        Pairs pairs = new Pairs(USUAL, 0, 1, false);
        for (int i = 1; i < USUAL.fewest(); i++) {
            pairs.add(round(1, 1, cpu, wall));
        }
        Change time = pairs.add(round(1, 1, cpu, wall)).time();

        assertThat(time.verdict()).isEqualTo(verdict);
        assertThat(time.value()).isCloseTo(wall - 1, within(1e-9));
    }

    @Test
    void waitingForAProcessorIsNotWhatABenchmarkWaitsFor() {
        assertThat(new Pairs(USUAL, 0, 1).add(queued(0.2, 0.8)).time().clock()).isEqualTo("cpu");
        assertThat(new Pairs(USUAL, 0, 1).add(queued(0.1, 1.0)).time().clock()).isEqualTo("cpu");
        assertThat(new Pairs(USUAL, 0, 1).add(queued(0.02, 0.89)).time().clock())
                .isEqualTo("wall");
        assertThat(new Pairs(USUAL, 0, 1).add(queued(0.2, 1.9)).time().clock()).isEqualTo("wall");
    }

    private static List<ProcessTurn> queued(double cpu, double queued) {
        return round(cpu, 1, cpu, 1).stream()
                .map(turn -> new ProcessTurn(turn.side(), false, 1_000, cpu, 1, queued, 0, Map.of()))
                .toList();
    }

    @Test
    void wallTimeDecidesWhereThereIsNoProcessorTime() {
        Pairs pairs = new Pairs(USUAL, 0, 1);
        pairs.add(round(1, 1, 1, 1));
        Pairs.Answer answer = pairs.add(round(0, 1, 0, 1.2));

        assertThat(answer.time().clock()).isEqualTo("wall");
        assertThat(answer.time().pairs()).hasSize(2);
        assertThat(answer.otherClock()).isEmpty();
    }

    @Test
    void aRoundWithNothingToCompareIsRefused() {
        Pairs pairs = new Pairs(USUAL, 0, 1);

        assertThatThrownBy(() -> pairs.add(List.of(turn(0, false, 1, 1))))
                .isInstanceOf(BrokenBenchmark.class)
                .hasMessageContaining("-r");
    }

    /** Ten turns of each side, with these times of an operation. */
    private static List<ProcessTurn> round(double oldCpu, double oldWall, double newCpu, double newWall) {
        List<ProcessTurn> turns = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            turns.add(turn(0, false, oldCpu, oldWall));
            turns.add(turn(1, false, newCpu, newWall));
        }
        return turns;
    }

    private static List<ProcessTurn> turns(double... nanos) {
        List<ProcessTurn> turns = new ArrayList<>();
        for (double each : nanos) {
            turns.add(turn(turns.size() % 2, false, each, each));
        }
        return turns;
    }

    private static ProcessTurn turn(int side, boolean warmup, double cpu, double wall) {
        return new ProcessTurn(side, warmup, 1_000, cpu, wall, 0, Map.of());
    }
}
