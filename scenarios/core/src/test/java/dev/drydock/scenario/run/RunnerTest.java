package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Action;
import dev.drydock.record.Conflict;
import dev.drydock.record.Expectation;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the runner with real trials, and with artificial ones for errors. */
class RunnerTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String SCENARIO = """
            scenario: x
            duration: 3s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 100/s } }
            faults: [{ at: 1s, crash: leader, for: 500ms }]
            expect: [linearizable, invariants, throughput > 10/s, elections = 7]
            sweep: { network.loss: [0%, 2%] }
            """;

    private static List<Variant> variants(String text) {
        try {
            return new ScenarioLoader(PROTOCOLS)
                    .load(new ScenarioText("x.yaml", text), List.of())
                    .variants();
        } catch (Mistakes e) {
            throw new IllegalStateException(e.text(), e);
        }
    }

    private static Runner runner(String text, int trials, TrialRunner trialRunner) {
        return new Runner(variants(text), PROTOCOLS, trials, trialRunner, RunProgress.SILENT);
    }

    @Test
    @Tag("simulation")
    void anyNumberOfThreadsGivesTheSameRecord() {
        Runner serial = runner(SCENARIO, 30, Trials::run);
        serial.run(1);
        Runner parallel = runner(SCENARIO, 30, Trials::run);
        parallel.run(5);

        assertThat(parallel.records()).isEqualTo(serial.records()).hasSize(2);
        assertThat(parallel.firstHistory()).isEqualTo(serial.firstHistory());
        assertThat(serial.firstHistory().operations()).hasSizeGreaterThan(100);
    }

    @Test
    void anotherSeedGivesAnotherRun() {
        Runner one = runner(SCENARIO, 1, Trials::run);
        one.run(1);
        Runner other = runner(SCENARIO + "seed: 2", 1, Trials::run);
        other.run(1);

        assertThat(one.records().get(0).traceHash())
                .isNotEqualTo(other.records().get(0).traceHash());
    }

    @Test
    void variantsShareTheSeedsOfTheirTrials() {
        Runner runner = runner(SCENARIO, 2, Trials::run);
        runner.run(2);

        List<VariantRecord> records = runner.records();
        assertThat(records.get(0).trials())
                .extracting(TrialRecord::seed)
                .isEqualTo(
                        records.get(1).trials().stream().map(TrialRecord::seed).toList());
    }

    @Test
    void judgesWhatWasExpected() {
        Runner runner = runner(SCENARIO, 3, Trials::run);
        runner.run(2);

        assertThat(runner.records().get(0).expectations())
                .extracting(Expectation::status)
                .containsExactly(Status.HELD, Status.HELD, Status.HELD, Status.BROKEN);
    }

    @Test
    void keepsTheFirstTrialsAndThoseThatBrokeSomething() {
        Runner runner = runner(SCENARIO, 60, (cluster, seed, number) -> made(seed, number, number == 47));
        runner.run(3);

        VariantRecord variant = runner.records().get(0);
        assertThat(variant.trialsDone()).isEqualTo(60);
        assertThat(variant.trials()).extracting(TrialRecord::number).hasSize(21).contains(1, 20, 47);
        assertThat(variant.verdicts())
                .filteredOn(verdict -> verdict.name().equals("Election Safety"))
                .singleElement()
                .satisfies(verdict -> {
                    assertThat(verdict.status()).isEqualTo(Status.BROKEN);
                    assertThat(verdict.detail()).contains("1 of 60 trials", "trial 47", "seed " + TrialSeeds.of(1, 47));
                });
    }

    @Test
    void refutesAHistoryThatIsWrong() {
        Runner runner = runner(
                SCENARIO,
                3,
                (cluster, seed, number) -> new TrialOutcome(
                        made(seed, number, false).record(),
                        number == 1 ? new History(List.of()) : staleRead(),
                        new TreeMap<>()));
        runner.run(1);

        VariantRecord variant = runner.records().get(0);
        Expectation linearizable = variant.expectations().get(0);
        assertThat(linearizable.text()).isEqualTo("linearizable");
        assertThat(linearizable.status()).isEqualTo(Status.BROKEN);
        assertThat(variant.trials())
                .as("the first trial that fails keeps the reason")
                .extracting(TrialRecord::conflict)
                .containsExactly(null, new Conflict("k", staleRead().operations(), 1, List.of(0)), null);
    }

    @Test
    void whenStoppedItKeepsTheTrialsThatAreDone() {
        AtomicReference<Runner> self = new AtomicReference<>();
        CountDownLatch stopped = new CountDownLatch(1);
        Runner runner = runner(SCENARIO, 50, (cluster, seed, number) -> {
            if (number == 8) {
                self.get().stop();
                stopped.countDown();
            } else if (number > 8) {
                await(stopped);
            }
            return made(seed, number, false);
        });
        self.set(runner);
        runner.run(2);

        assertThat(runner.isInterrupted()).isTrue();
        assertThat(runner.done()).isBetween(8, 9);
        assertThat(runner.records()).hasSize(1);
        assertThat(runner.records().get(0).trialsDone()).isEqualTo(runner.done());
    }

    @Test
    void whenAbandonedItKeepsWhatIsDoneAndWaitsForNoTrial() throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch stuck = new CountDownLatch(2);
        CountDownLatch returned = new CountDownLatch(1);
        String one = SCENARIO.replaceAll("sweep:.*", "");
        Runner runner = runner(one, 9, (cluster, seed, number) -> {
            if (number == 3 || number == 6) {
                stuck.countDown();
                await(never);
            }
            return made(seed, number, false);
        });
        Thread running = Thread.ofVirtual().start(() -> {
            runner.run(2);
            returned.countDown();
        });
        stuck.await();
        runner.abandon();
        returned.await();
        running.join();

        assertThat(runner.isInterrupted()).isTrue();
        assertThat(runner.done()).isEqualTo(4);
        assertThat(runner.records().get(0).trials())
                .extracting(TrialRecord::number)
                .containsExactly(1, 2, 4, 5);
        never.countDown();
    }

    @Test
    void amongSeveralVariantsNoneHasAGapInItsTrials() throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch stuck = new CountDownLatch(2);
        Runner runner = runner(SCENARIO, 4, (cluster, seed, number) -> {
            if (number == 2) {
                stuck.countDown();
                await(never);
            }
            return made(seed, number, false);
        });
        Thread running = Thread.ofVirtual().start(() -> runner.run(2));
        stuck.await();
        runner.abandon();
        running.join();

        assertThat(runner.allRecords()).extracting(VariantRecord::trialsDone).containsExactly(1, 1);
        never.countDown();
    }

    @Test
    void aVariantWithoutATrialIsInTheRecordAndNotJudged() {
        Runner runner = runner(SCENARIO, 3, (cluster, seed, number) -> made(seed, number, false));
        runner.stop();
        runner.run(2);

        assertThat(runner.records()).isEmpty();
        assertThat(runner.allRecords()).hasSize(2).allSatisfy(variant -> {
            assertThat(variant.trialsDone()).isZero();
            assertThat(variant.expectations()).hasSize(4).allMatch(each -> each.status() == Status.UNDECIDED);
        });
    }

    @Test
    void simulatedTrialsOfAnAbandonedRunEndSoon() {
        List<Variant> years = variants(SCENARIO.replace("duration: 3s", "duration: 100000s"));
        Runner runner = new Runner(
                years, PROTOCOLS, new RunPlan(new Schedule(years.size(), 1)), Runner::simulate, RunProgress.SILENT);
        Set<Thread> others = trialThreads();
        Thread running = Thread.ofVirtual().start(() -> runner.run(2));
        Set<Thread> trials = Set.of();
        while (trials.size() < 2) {
            trials = trialThreads();
            trials.removeAll(others);
        }
        runner.abandon();

        assertThatCode(running::join).doesNotThrowAnyException();
        for (Thread trial : trials) {
            assertThatCode(trial::join).doesNotThrowAnyException();
        }
        assertThat(runner.done()).isZero();
    }

    private static Set<Thread> trialThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("trials-"))
                .collect(Collectors.toSet());
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aTrialThatFailsIsNamedWithItsSeed() {
        Runner runner = runner(SCENARIO, 5, RunnerTest::failing);

        assertThatThrownBy(() -> runner.run(2))
                .hasMessageContaining("trial 3 (seed " + TrialSeeds.of(1, 3) + ") failed")
                .hasMessageContaining("boom");
    }

    @Test
    void theEarliestFailureCountsEvenIfALaterTrialFailsSooner() {
        CompletableFuture<Thread> second = new CompletableFuture<>();
        Runner runner = runner(SCENARIO, 2, (cluster, seed, number) -> {
            if (number == 2) {
                second.complete(Thread.currentThread());
            } else {
                assertThatCode(() -> second.get().join()).doesNotThrowAnyException();
            }
            throw new IllegalStateException("boom");
        });

        assertThatThrownBy(() -> runner.run(2)).hasMessageContaining("trial 1 (seed");
    }

    @Test
    void aTrialThatRunsOutOfMemorySaysWhatToDo() {
        Runner runner = runner(SCENARIO, 5, (cluster, seed, number) -> {
            if (number == 3) {
                throw new OutOfMemoryError("Java heap space");
            }
            return made(seed, number, false);
        });

        assertThatThrownBy(() -> runner.run(2))
                .isInstanceOf(TooLittleMemory.class)
                .hasMessageContaining("trial 3 (seed " + TrialSeeds.of(1, 3) + ") needs more memory")
                .hasMessageContaining("DRYDOCK_OPTS=-Xmx");
    }

    @Test
    void seriesThatTakeTooMuchMemoryAreRefusedBeforeTheRun() {
        long heap = Runtime.getRuntime().maxMemory();
        // One kept trial with 100 bytes per point, and enough variants to need the whole memory.
        int variants = (int) (heap / 100 / 1_000_000) + 1;
        String sweep =
                IntStream.rangeClosed(1, variants).mapToObj(Integer::toString).collect(Collectors.joining(", "));
        String text =
                "scenario: x\nnodes: { group: { protocol: raft } }\nduration: 100000s\nmeasure: { interval: 100ms }\n"
                        + "sweep: { seed: [" + sweep + "] }";
        Runner runner = runner(text, 10, (spec, seed, number) -> {
            throw new AssertionError("it began");
        });

        assertThatThrownBy(() -> runner.run(2))
                .isInstanceOf(TooLittleMemory.class)
                .hasMessageContaining(String.format(Locale.ROOT, "%,d points", variants * 1_000_000L))
                .hasMessageContaining("set measure.interval to 15s, not 100ms");
    }

    private static TrialOutcome failing(TrialSpec spec, long seed, int number) {
        if (number == 3) {
            throw new IllegalStateException("boom");
        }
        return made(seed, number, false);
    }

    private static TrialOutcome made(long seed, int number, boolean broken) {
        TrialRecord record = new TrialRecord(
                number,
                seed,
                "%016x".formatted(seed),
                10,
                1_000,
                new TreeMap<>(),
                List.of(new Verdict("Election Safety", broken ? Status.BROKEN : Status.HELD, "at 3 s: two leaders")),
                List.of(),
                List.of(),
                List.of());
        return new TrialOutcome(record, new History(List.of()), new TreeMap<>());
    }

    /** A write that has completed, and a later read that does not return it. */
    private static History staleRead() {
        return new History(List.of(
                new Operation(0, new Action.Write("k", "1"), 0, 0, 10, Outcome.OK),
                new Operation(1, new Action.Read("k", Optional.empty()), 20, 20, 30, Outcome.OK)));
    }

    @Test
    void aPrecisionAddsNoTrialsInAnotherWorld() {
        Runner runner = ScenarioRun.of(
                        new ScenarioText("x.yaml", SCENARIO),
                        "measure.precision={ throughput: 0.1% }",
                        "measure.maxTrials=10")
                .runnerOn(Trials::run, 1);

        runner.run(1);

        assertThat(runner.records()).extracting(VariantRecord::trialsDone).containsExactly(1, 1);
        assertThat(runner.isInterrupted()).isFalse();
    }
}
