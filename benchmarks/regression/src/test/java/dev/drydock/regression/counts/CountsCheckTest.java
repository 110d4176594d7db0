package dev.drydock.regression.counts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.counts.CountFinding.Broken;
import dev.drydock.regression.counts.CountFinding.Changed;
import dev.drydock.regression.counts.CountFinding.New;
import dev.drydock.regression.counts.CountFinding.Same;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CountsCheckTest {
    private static final Benchmark STEP = new Benchmark("org.example.Map.step", "thrpt", new TreeMap<>());

    private final Deque<List<ProcessTurn>> forks = new ArrayDeque<>();
    private final Deque<List<ProcessTurn>> longForks = new ArrayDeque<>();
    private List<ProcessTurn> lastFork;

    private static ProcessTurn turn(boolean warmup, double bytes, double events) {
        return new ProcessTurn(0, warmup, 10, 1, 1, bytes, Map.of("events", events));
    }

    private void fork(double bytes, double events) {
        forks.add(
                List.of(turn(true, 10 * bytes, 99), turn(false, bytes + 50, events), turn(false, bytes + 0.2, events)));
    }

    private CountFinding check(AcceptedCounts accepted, boolean accepting) {
        return new CountsCheck(accepted, 25, accepting)
                .check(
                        STEP,
                        benchmark -> {
                            if (!forks.isEmpty() || !accepting) {
                                lastFork = forks.removeFirst();
                            }
                            return lastFork;
                        },
                        benchmark -> longForks.isEmpty() ? List.of() : longForks.removeFirst());
    }

    private static AcceptedCounts accepted(double bytes, double events) {
        Counts counts = new Counts(new TreeMap<>(Map.of("bytes", bytes, "events", events)), new TreeSet<>());
        return new AcceptedCounts(25, List.of(new Counted(STEP, counts)));
    }

    @Test
    void aCounterOfEveryTenthCallIsNotAcceptedAsExact() {
        for (AcceptedCounts file : List.of(new AcceptedCounts(25, List.of()), accepted(16, 0))) {
            CountFinding found = new CountsCheck(file, 25, true)
                    .check(
                            STEP,
                            any -> List.of(turn(false, 16, 0)),
                            any -> List.of(turn(true, 16, 0), turn(true, 16, 0), turn(true, 16, 1 / 3.0)));

            assertThat(file.accepting(List.of(found), 25).of(STEP).orElseThrow().varying())
                    .containsExactly("events");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hits", "meanBytes"})
    void aCounterOfAnyNameChangesBesideTheBytes(String name) {
        for (OptionalDouble mean : List.of(OptionalDouble.empty(), OptionalDouble.of(16))) {
            Counts before = new Counts(new TreeMap<>(Map.of("bytes", 16.0, name, 5.0)), new TreeSet<>(), mean);
            List<ProcessTurn> turns = List.of(new ProcessTurn(0, false, 10, 1, 1, 160, Map.of(name, 6.0)));

            CountFinding found = new CountsCheck(new AcceptedCounts(25, List.of(new Counted(STEP, before))), 25, false)
                    .check(STEP, any -> turns, any -> List.of());

            assertThat(((CountFinding.Changed) found).names()).contains("bytes", name);
        }
    }

    @Test
    void acceptingGuardsAsMuchAsANewFile() {
        Counts today =
                new Counts(new TreeMap<>(Map.of("bytes", 0.0, "events", 7.0)), new TreeSet<>(), OptionalDouble.of(0));
        Counts bursts = new Counts(today.exact(), today.varying(), OptionalDouble.of(900));
        Counts varied = new Counts(new TreeMap<>(Map.of("bytes", 0.0)), new TreeSet<>(List.of("events")));
        for (Counts before : List.of(today, bursts, varied, today.withoutBytes(true))) {
            for (int i = 0; i < 3; i++) {
                forkWarmingUp(0, 0, 0, 0);
            }
            AcceptedCounts file = new AcceptedCounts(25, List.of(new Counted(STEP, before)));

            assertThat(file.accepting(List.of(check(file, true)), 25).of(STEP)).contains(today);
        }
    }

    @Test
    void acceptingReplacesAnOldMeanThatCannotBeCompared() {
        Counts old = new Counts(
                accepted(120, 7).of(STEP).orElseThrow().exact(), new TreeSet<>(), OptionalDouble.of(12), true);
        AcceptedCounts file = new AcceptedCounts(25, List.of(new Counted(STEP, old)));

        assertThat(check(file, false, 120, 30_000)).isInstanceOf(Same.class);
        assertThat(check(file, true, 120, 30_000))
                .isEqualTo(new Same(STEP, new Counts(old.exact(), old.varying(), OptionalDouble.of(120))));
    }

    @Test
    void theFewestBytesAfterTheWarmupCount() {
        fork(216, 7);
        assertThat(check(accepted(216, 7), false)).isInstanceOf(Same.class);
        assertThat(forks).isEmpty();
    }

    @Test
    void aChangeThatOneProcessDoesNotShowWasChance() {
        fork(262, 7);
        fork(216, 7);
        assertThat(check(accepted(216, 7), false)).isInstanceOf(Same.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void acceptingAChangeKeepsTheCountsThatDifferedByChance(int unusual) {
        AcceptedCounts file = accepted(216, 7);
        for (int i = 0; i < 3; i++) {
            fork(i == unusual ? 262 : 216, 8);
        }
        assertThat(file.accepting(List.of(check(file, true)), 25)).isEqualTo(accepted(216, 8));

        for (int i = 0; i < 3; i++) {
            fork(262, i == unusual ? 8 : 7);
        }
        assertThat(file.accepting(List.of(check(file, true)), 25)).isEqualTo(accepted(262, 7));
    }

    @Test
    void aChangeThatAllProcessesShowIsReported() {
        fork(262, 8);
        fork(262, 8);
        fork(262, 8);
        assertThat(check(accepted(216, 7), false)).isInstanceOfSatisfying(Changed.class, changed -> {
            assertThat(changed.names()).containsExactly("bytes", "events");
            assertThat(changed.now().exact()).containsEntry("bytes", 262.0).containsEntry("events", 8.0);
        });
    }

    @Test
    void bytesThatComeNowAndThenAreComparedButNotThoseThatComeOnce() {
        Counts steady =
                new Counts(new TreeMap<>(Map.of("bytes", 0.0, "events", 7.0)), new TreeSet<>(), OptionalDouble.of(0));
        AcceptedCounts accepted = new AcceptedCounts(25, List.of(new Counted(STEP, steady)));
        forkWarmingUp(500, 500, 0, 0);
        assertThat(check(accepted, false)).isInstanceOf(Same.class);

        for (int i = 0; i < 3; i++) {
            forkWarmingUp(500, 90, 0, 110);
        }
        assertThat(check(accepted, false))
                .isInstanceOfSatisfying(
                        Changed.class, changed -> assertThat(changed.names()).containsExactly("meanBytes"));

        forkWarmingUp(500, 90, 0, 110);
        assertThat(check(accepted(0, 7), false)).as("files of 0.3.0").isInstanceOf(Same.class);
    }

    @Test
    void newBurstsAreNamedWhateverTheExactBytesDo() {
        Counts steady =
                new Counts(accepted(100, 7).of(STEP).orElseThrow().exact(), new TreeSet<>(), OptionalDouble.of(100));
        CountsCheck check = new CountsCheck(new AcceptedCounts(25, List.of(new Counted(STEP, steady))), 25, false);
        for (int bytes : new int[] {50, 108, 900}) {
            for (int bursts : new int[] {0, 5000}) {
                Changed changed = (Changed) check.check(
                        STEP,
                        any -> List.of(turn(false, bytes, 7)),
                        any -> Collections.nCopies(5, turn(true, bytes + bursts, 7)));

                assertThat(changed.names()).contains("bytes").hasSize(bursts == 0 ? 1 : 2);
            }
        }
    }

    @Test
    void aProcessWithOtherBytesDoesNotHideAHigherMean() {
        Counts steady =
                new Counts(accepted(0, 7).of(STEP).orElseThrow().exact(), new TreeSet<>(), OptionalDouble.of(0));
        fork(50, 7);
        for (int i = 0; i < 3; i++) {
            forkWarmingUp(900, 900, 900, 900);
        }

        assertThat(check(new AcceptedCounts(25, List.of(new Counted(STEP, steady))), false))
                .isInstanceOf(Changed.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCounterThatChangesOnlyInLongTurnsFailsTheCheckToo(boolean accepting) {
        for (int i = 0; i < 6; i++) {
            forks.add(List.of(turn(false, 0, 7)));
            longForks.add(List.of(turn(true, 0, 7), turn(true, 0, 14), turn(true, 0, 14)));
        }

        assertThat(check(accepted(0, 7), accepting)).isInstanceOf(Changed.class);
    }

    private void forkWarmingUp(double... bytes) {
        forks.add(List.of(turn(false, 0, 7)));
        longForks.add(
                DoubleStream.of(bytes).mapToObj(each -> turn(true, each, 7)).toList());
    }

    @Test
    void bytesOfAnotherJavaAreNotChecked() {
        forks.add(List.of(new ProcessTurn(0, false, 10, 1, 1, 500, Map.of())));
        Counts bytes = new Counts(new TreeMap<>(Map.of("bytes", 0.0)), new TreeSet<>(), OptionalDouble.of(0));

        assertThat(check(new AcceptedCounts(21, List.of(new Counted(STEP, bytes))), false))
                .isInstanceOf(CountFinding.NotChecked.class);
    }

    /** With one operation in a turn, it takes 20 ms or more. */
    @ParameterizedTest
    @ValueSource(ints = {0, 24, 64, 96, 216})
    void bytesDoNotDependOnTheSpeedOfTheMachine(int bytes) {
        int[] speeds = {1, 2, 3, 6, 7, 30, 30_000};
        AcceptedCounts none = new AcceptedCounts(25, List.of());
        for (int old : speeds) {
            AcceptedCounts file = none.accepting(List.of(check(none, true, bytes, old)), 25);
            for (int now : speeds) {
                for (int other : new int[] {0, Math.max(0, bytes - 8), bytes, bytes + 8}) {
                    assertThat(check(file, false, other, now))
                            .as("%d bytes in %d operations instead of %d", other, now, old)
                            .isInstanceOf(other == bytes ? Same.class : Changed.class);
                }
            }
        }
    }

    private static CountFinding check(AcceptedCounts file, boolean accepting, double bytes, long operations) {
        LongFunction<ProcessTurn> turn =
                count -> new ProcessTurn(0, count > operations, count, 1, 1, bytes, Map.of("events", 7.0));
        return new CountsCheck(file, 25, accepting)
                .check(
                        STEP,
                        any -> List.of(turn.apply(operations)),
                        any -> Collections.nCopies(5, turn.apply(15 * operations)));
    }

    @Test
    void halfAPercentOfTheBytesIsChance() {
        fork(100_400, 7);
        assertThat(check(accepted(100_000, 7), false)).isInstanceOf(Same.class);
    }

    @Test
    void whatDiffersBetweenProcessesIsNotAcceptedAsExact() {
        fork(216, 7);
        fork(300, 7);
        assertThat(check(new AcceptedCounts(25, List.of()), true)).isInstanceOfSatisfying(New.class, fresh -> {
            assertThat(fresh.now().exact()).containsOnlyKeys("events");
            assertThat(fresh.now().varying()).containsExactly("bytes");
        });
    }

    /** Each process draws other data, and some agree by chance. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void countsThatDifferBetweenProcessesDoNotFailTheSameCode(int values) {
        Random random = new Random(1);
        CountsCheck.Fork fork =
                any -> List.of(turn(false, random.nextGaussian(10_000, 40 * values), random.nextInt(values)));
        int failed = 0;
        for (int run = 0; run < 500; run++) {
            AcceptedCounts file = new AcceptedCounts(25, List.of());
            for (int again = 0; again < 2; again++) {
                file = file.accepting(List.of(new CountsCheck(file, 25, true).check(STEP, fork)), 25);
                failed += new CountsCheck(file, 25, false).check(STEP, fork) instanceof Changed ? 1 : 0;
            }
        }

        assertThat(failed).as("of 1,000 checks").isLessThan(15);
    }

    @Test
    void countsThatDifferFromTurnToTurnAreNotExact() {
        forks.add(List.of(turn(false, 5, 7), turn(false, 5, 8)));
        assertThat(check(new AcceptedCounts(25, List.of()), false))
                .isInstanceOfSatisfying(
                        New.class, fresh -> assertThat(fresh.now().exact()).containsOnlyKeys("bytes"));
    }

    @Test
    void aBenchmarkThatFailsIsBroken() {
        CountFinding finding = new CountsCheck(accepted(1, 1), 25, false).check(STEP, benchmark -> {
            throw new BrokenBenchmark("it threw");
        });
        assertThat(finding).isEqualTo(new Broken(STEP, "it threw"));
    }
}
