package dev.drydock.regression.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.comparison.BenchmarkOutcome.Broken;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.BenchmarkOutcome.NotChecked;
import dev.drydock.regression.comparison.SimulatedRace.Fork;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds that are far slower, or hang, on a simulated clock. */
class LongOperationsTest {
    private static final Fork QUICK = turn -> 0.003;
    private static final Fork HANGS = turn -> SimulatedRace.FOREVER;

    private static String verdict(BenchmarkOutcome outcome) {
        return outcome instanceof Compared compared
                ? compared.result().verdict().name()
                : outcome.getClass().getSimpleName();
    }

    /** Checks the answer and the time, whichever build starts. */
    private static BenchmarkOutcome check(Fork before, Fork after, int budget, String verdict, double seconds) {
        BenchmarkOutcome outcome = null;
        for (int first = 0; first < 2; first++) {
            SimulatedRace race = new SimulatedRace(first).with("a", before, after);
            outcome = race.compare(budget).getFirst();
            assertThat(verdict(outcome)).as("with a budget of %d s", budget).isEqualTo(verdict);
            assertThat(race.seconds()).as("with a budget of %d s", budget).isLessThan(seconds);
        }
        return outcome;
    }

    private static Fork withFixture(int inTurn, double seconds) {
        return new Fork() {
            @Override
            public double operation(int turn) {
                return QUICK.operation(turn);
            }

            @Override
            public double fixtures(int turn) {
                return turn == inTurn ? seconds : 0;
            }
        };
    }

    @Test
    @Tag("simulation")
    void noSlowdownIsSoLargeThatItPasses() {
        for (int budget : new int[] {5, 20, 45, 200}) {
            for (double operation = 0.04; operation < 2_000; operation *= 1.7) {
                double seconds = operation;
                for (int first = 0; first < 2; first++) {
                    SimulatedRace race = new SimulatedRace(first).with("a", QUICK, turn -> seconds);
                    assertThat(verdict(race.compare(budget).getFirst()))
                            .as("operations of %.2f s in a budget of %d s", seconds, budget)
                            .isIn(seconds < budget / 2.0 ? List.of("SLOWER") : List.of("SLOWER", "Broken"));
                    assertThat(race.seconds()).isLessThan(1.15 * (budget + 11));
                }
            }
        }
    }

    @Test
    void overwhelmingEvidenceEndsAComparisonWithoutABudget() {
        Compared compared = (Compared) check(QUICK, turn -> 3, 0, "SLOWER", 90);

        assertThat(compared.pairs()).isEqualTo(2);
        assertThat(compared.result().time().orElseThrow().value()).isBetween(998.0, 1_000.0);
        assertThat(compared.reasons()).as("a profile needs whole pairs").isEmpty();
        assertThat(((Compared) check(turn -> 1e-6, turn -> 1e-3, 0, "SLOWER", 20)).reasons())
                .containsExactly("profiled");
    }

    @Test
    void aSlowBenchmarkLeavesTheRestOfTheBudgetToOthers() {
        // A pair takes two setups and 8 s, which leaves at least the smallest share of 15 s.
        for (int setup = 3; setup <= 38; setup += 5) {
            SimulatedRace race = new SimulatedRace(0)
                    .with("a", withFixture(0, setup), withFixture(0, setup))
                    .with("b", turn -> 1e-5, turn -> 2e-4);

            assertThat(race.compare(100)).map(LongOperationsTest::verdict).contains("SLOWER");
            assertThat(race.seconds()).isLessThan(111);
        }
    }

    @Test
    void aSmallerFactorNeedsMorePairs() {
        assertThat(((Compared) check(turn -> 0.3, turn -> 1.2, 90, "SLOWER", 90)).pairs())
                .isEqualTo(4);
        assertThat(((Compared) check(QUICK, turn -> 0.0075, 0, "SLOWER", 60)).pairs())
                .isEqualTo(6);
        assertThat(((Compared) check(QUICK, turn -> 0.0045, 0, "SLOWER", 120)).pairs())
                .isEqualTo(12);
    }

    @Test
    void aSlowOldBuildMakesTheNewOneFaster() {
        assertThat(((Compared) check(turn -> 3, QUICK, 40, "FASTER", 40)).pairs())
                .isEqualTo(2);
    }

    @Test
    @Tag("simulation")
    void aNewBuildThatHangsFails() {
        List<Fork> hanging = List.of(
                HANGS,
                withFixture(0, SimulatedRace.FOREVER),
                withFixture(109, SimulatedRace.FOREVER),
                turn -> turn < 4 ? 0.003 : SimulatedRace.FOREVER,
                turn -> turn < 60 ? 0.003 : SimulatedRace.FOREVER);
        for (Fork after : hanging) {
            check(QUICK, after, 25, "Broken", 27);
            check(QUICK, after, 0, "Broken", 320);
        }
        check(withFixture(0, 5), hanging.get(3), 25, "Broken", 27);
        assertThat(((Broken) check(QUICK, hanging.getLast(), 0, "Broken", 70)).message())
                .startsWith("new did not finish turn 61 in 60 s; old needed 0.2 s at most");
    }

    @Test
    void anOldBuildThatHangsIsNotTheNewOnesFault() {
        assertThat(((NotChecked) check(HANGS, QUICK, 25, "NotChecked", 27)).reason())
                .startsWith("old did not finish its setup and first turn");
        check(HANGS, HANGS, 25, "NotChecked", 40);
    }

    @Test
    void aTurnThatIsNotYetOverwhelminglyLongIsNamed() {
        assertThat(((NotChecked) check(withFixture(0, 5), HANGS, 25, "NotChecked", 37)).reason())
                .matches("new did not finish its setup and first turn in \\d+ s; old needed 5.2 s at most");
    }

    @Test
    void theEstimateOfAnUnfinishedPairIncludesRareCosts() {
        Compared compared = (Compared) check(QUICK, turn -> turn % 10 == 5 ? 6 : 0.003, 25, "UNCLEAR", 37);

        assertThat(compared.result().time().orElseThrow().value()).isGreaterThan(10);
    }

    @Test
    void twoSlowBuildsStayUndecided() {
        Compared compared = (Compared) check(turn -> 3, turn -> 3, 100, "UNCLEAR", 101);

        assertThat(compared.pairSeconds()).isBetween(600.0, 700.0);
        check(turn -> 3, turn -> 4, 100, "UNCLEAR", 101);
        check(turn -> 3, turn -> 3, 0, "NO_DIFFERENCE", 4_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10, 20, 40, 100, 400})
    void otherWorkFailsHoweverShortTheBudgetIs(int budget) {
        check(counting(1), counting(2), budget, "OTHER_WORK", 1.15 * (budget + 11));
    }

    private static Fork counting(double steps) {
        return new Fork() {
            @Override
            public double operation(int turn) {
                return 0.15;
            }

            @Override
            public Map<String, Double> counts() {
                return Map.of("steps", steps);
            }
        };
    }

    @Test
    void aLongSetupOrASlowStartIsNoSlowdown() {
        check(QUICK, withFixture(0, 100), 0, "NO_DIFFERENCE", 700);
        check(QUICK, withFixture(0, 40), 400, "NO_DIFFERENCE", 400);
        check(withFixture(0, 400), withFixture(0, 400), 0, "NO_DIFFERENCE", 5_000);
        check(withFixture(109, 400), withFixture(109, 400), 0, "NO_DIFFERENCE", 5_000);
        check(withFixture(109, 100), withFixture(109, 100), 30, "UNCLEAR", 45);
        check(QUICK, turn -> turn < 8 ? 3 : 0.003, 0, "NO_DIFFERENCE", 200);
        check(QUICK, turn -> turn == 0 ? 8 : 0.003, 30, "UNCLEAR", 31);
    }

    @Test
    void slowBenchmarksLeaveTimeForTheOthers() {
        SimulatedRace race = new SimulatedRace(1)
                .with("slow in both", turn -> 2, turn -> 2)
                .with("hangs", QUICK, HANGS)
                .with("hangs in both", HANGS, HANGS)
                .with("far slower", QUICK, turn -> 2)
                .with("same", QUICK, QUICK);

        assertThat(race.compare(400).stream().map(each -> each.benchmark().name() + ": " + verdict(each)))
                .containsExactlyInAnyOrder(
                        "slow in both: UNCLEAR",
                        "hangs: Broken",
                        "hangs in both: NotChecked",
                        "far slower: SLOWER",
                        "same: NO_DIFFERENCE");
        assertThat(race.seconds()).isLessThan(415);
    }

    @Test
    void resultsOfJmhNeedWholePairs() {
        SimulatedRace race = new SimulatedRace(1).with("a", QUICK, turn -> 3);
        race.wantsWholeRounds = true;

        assertThat(verdict(race.compare(0).getFirst())).isEqualTo("SLOWER");
        assertThat(race.wholeRounds).isEqualTo(2);
    }

    @Test
    void oneWildPairIsOverruledByTheNext() {
        Iterator<Fork> forks = List.of(turn -> 0.04, QUICK, QUICK, QUICK).iterator();
        SimulatedRace race = new SimulatedRace(1).withVarying("a", () -> QUICK, forks::next);

        Compared compared = (Compared) race.compare(25).getFirst();

        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.UNCLEAR);
        assertThat(compared.refuted()).isPresent();
    }
}
