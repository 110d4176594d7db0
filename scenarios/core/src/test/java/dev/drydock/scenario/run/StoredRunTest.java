package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measures;
import dev.drydock.record.Reuse;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialBytes;
import dev.drydock.record.files.TrialFiles;
import dev.drydock.record.files.TrialStore;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredRunTest {
    private static final String SERVICE = """
            scenario: x
            duration: 1s
            services:
              api:
                traffic: { arrivals: { poisson: 60/s } }
                work: { exponential: 10ms }
                balancer: { policy: two-choices }
            sweep: { services.api.servers.count: [1, 2] }
            measure: { trials: 3 }
            """;
    private static final String GROUP = """
            scenario: x
            duration: 1s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 20/s } }
            measure: { trials: 2 }
            """;
    private static final String OVERLOAD = "services.api.work.exponential=30ms";
    private static final String POINTS = "sweep.services.api.servers.count=";

    @TempDir
    private Path folder;

    private ScenarioRun read(String text, String... settings) {
        return ScenarioRun.of(new ScenarioText(folder.resolve("x.yaml").toString(), text), settings);
    }

    /** Runs against the trials of all earlier runs, and checks that the results are those of a run without a store. */
    private int reused(ScenarioRun run, Optional<TrialEngine> engine) {
        RunFolder home = new RunFolder(folder.resolve("run"));
        try (TrialStore store = new TrialStore(home, "run", new TrialFiles(home).all())) {
            StoredRun stored =
                    new StoredRun(run, store, Shard.WHOLE, engine, RunProgress.SILENT, (some, all, files) -> {});
            stored.runner().run(2);
            Runner plain = run.runner(RunProgress.SILENT);
            plain.run(1);
            assertThat(stored.runner().allRecords()).isEqualTo(plain.allRecords());
            assertThat(stored.runner().firstHistory()).isEqualTo(plain.firstHistory());
            return Math.toIntExact(stored.reused().map(Reuse::trials).orElse(0L));
        }
    }

    private int reused(ScenarioRun run) {
        return reused(run, Optional.empty());
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = ';',
            value = {
                "measure.trials=70; 6",
                "measure.trials=2; 4",
                POINTS + "[1, 3, 2]; 6",
                "expect=[errors < 1%]; 6",
                "scenario=another title; 6",
                "measure.confidence=90%; 6",
                "measure.precision={ sojourn.mean: 30% }; 6",
                // The new first variant's first trial is the only one that needs a history.
                POINTS + "[3, 1, 2]; 6",
                POINTS + "[2, 1]; 5",
                "seed=2; 0",
                "duration=1001ms; 0",
                "measure.warmup=1ms; 0",
                "measure.interval=100ms; 0",
                "services.api.work.exponential=10000001ns; 0"
            })
    void onlyWhatIsNewOrChangedIsSimulated(String setting, int reused) {
        assertThat(reused(read(SERVICE))).isZero();

        assertThat(reused(read(SERVICE, setting))).isEqualTo(reused);
    }

    @Test
    void furtherRunsShareTheFirstHistoryButNoLatencies() {
        RunFolder home = new RunFolder(folder.resolve("run"));
        StoredRun.Listener deaf = (some, all, files) -> {};
        try (TrialStore store = new TrialStore(home, "run", new TrialFiles(home).all())) {
            StoredRun first =
                    new StoredRun(read(GROUP), store, Shard.WHOLE, Optional.empty(), RunProgress.SILENT, deaf);
            first.runner().run(1);
            Runner again = first.next(read(GROUP), RunProgress.SILENT, deaf).runner();
            again.run(1);
            assertThat(again.firstHistory()).isSameAs(first.runner().firstHistory());

            for (ScenarioRun run : List.of(read(GROUP), read(GROUP, "seed=7"), read(GROUP))) {
                Runner next = first.next(run, RunProgress.SILENT, deaf).runner();
                next.run(1);
                assertThat(next.allRecords()).isEqualTo(run.run().variants());
            }
        }
    }

    @Test
    void aQuestionAboutTheStartGivesTheTrialsOtherNames() {
        List<RunPrint> running = RunPrint.of(read(GROUP), "code");

        assertThat(RunPrint.of(read(GROUP, "answer=[" + Measures.FIRST_LEADER + "]"), "code"))
                .isNotEqualTo(running);
        assertThat(RunPrint.of(read(GROUP, "expect=[errors < 1%]"), "code")).isEqualTo(running);
    }

    @Test
    void aFurtherProtocolLeavesTheTrialsOfTheOthersValid() {
        reused(read(GROUP));

        assertThat(reused(read(GROUP, "nodes.group.protocol=[raft, multi-paxos]")))
                .isEqualTo(2);
    }

    @Test
    void aChangeInAFileThatAManifestReadsIsAChangeOfTheScenario() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"), "services: { web: { extends: { file: base.yaml, service: web } } }");
        String base = "services: { web: { image: web, deploy: { replicas: %d } } }";
        String text =
                "scenario: x\nduration: 5s\nmachines: {}\nnodes: { orchestrator: swarm, compose: compose.yaml }\nmeasure: { trials: 1 }";
        Files.writeString(folder.resolve("base.yaml"), base.formatted(2));
        reused(read(text));
        assertThat(reused(read(text))).isEqualTo(1);

        Files.writeString(folder.resolve("base.yaml"), base.formatted(3));

        assertThat(reused(read(text))).isZero();
    }

    @Test
    void aPointThatNeedsALongerWarmUpMakesTheOthersRunAgain() {
        ScenarioRun quiet = read(SERVICE, "measure.warmup=auto", POINTS + "[50]", "duration=4s", OVERLOAD);
        ScenarioRun busy = read(SERVICE, "measure.warmup=auto", POINTS + "[50, 1]", "duration=4s", OVERLOAD);
        assertThat(busy.run().warmupNanos()).isNotEqualTo(quiet.run().warmupNanos());
        reused(quiet);

        assertThat(reused(busy)).isZero();
        assertThat(reused(busy)).isEqualTo(6);
    }

    @Test
    void aStoredTrialThatComesOutDifferentlyIsNotUsedAlsoWithoutPlugIns() {
        ScenarioRun run = read(SERVICE, POINTS + "[1]");
        Runner any = run.runner(RunProgress.SILENT);
        TrialOrders orders = new TrialOrders(run, ProviderCode.digest(run.protocols()));
        TrialKeys keys = new TrialKeys(orders, any, 1);
        try (TrialStore store = new TrialStore(new RunFolder(folder.resolve("run")), "run", List.of())) {
            TrialOrder second = orders.order(orders.id(any, 0, 2));
            byte[] trial =
                    TrialBytes.of(new TrialSimulator(List.of()).resultOf(second).trial());
            store.put(keys.of(new Round.Slot(0, 1)), trial);
            store.put(keys.of(new Round.Slot(0, 3)), trial);
        }

        assertThat(reused(run)).isZero();
        assertThat(reused(run)).as("from the second file").isEqualTo(3);
    }

    /** Returns an engine that simulates here, and delivers what a function makes of the orders. */
    private static Optional<TrialEngine> engine(UnaryOperator<List<TrialOrder>> delivered) {
        TrialSimulator simulator = new TrialSimulator(List.of());
        return Optional.of(new TrialEngine() {
            @Override
            public void simulate(Iterator<TrialOrder> orders, int count, BiConsumer<TrialId, byte[]> receiver) {
                List<TrialOrder> all = new ArrayList<>();
                orders.forEachRemaining(all::add);
                assertThat(all).hasSize(count);
                delivered
                        .apply(all)
                        .forEach(order -> receiver.accept(order.id(), TrialBytes.of(simulator.resultOf(order))));
            }

            @Override
            public void close() {}
        });
    }

    @Test
    void anEngineMayDeliverInAnyOrderAndTwice() {
        ScenarioRun run =
                read(SERVICE, "measure={ trials: 3, warmup: auto, precision: { sojourn.mean: 25% }, maxTrials: 30 }");

        assertThat(reused(
                        run,
                        engine(orders -> Stream.concat(orders.reversed().stream(), orders.stream())
                                .toList())))
                .isZero();
    }

    @Test
    void anEngineOnlyGetsOneTrialToCheckAndWhatIsNotStored() {
        reused(read(SERVICE));
        List<TrialOrder> ordered = new ArrayList<>();

        reused(read(SERVICE, "measure.trials=4"), engine(orders -> {
            ordered.addAll(orders);
            return orders;
        }));

        assertThat(ordered).extracting(order -> order.id().number()).containsExactly(1, 4, 4);
    }

    @Test
    void anEngineThatLosesATrialOrFailsEndsTheRun() {
        assertThatThrownBy(() -> reused(read(SERVICE), engine(orders -> orders.subList(1, orders.size()))))
                .hasMessageContaining("without delivering every trial");
        assertThatThrownBy(() -> reused(read(SERVICE), engine(orders -> {
                    throw new InputException("as it said");
                })))
                .hasMessage("as it said");
    }

    @Test
    void aTrialThatFailsInAnEngineIsNamed() {
        assertThatThrownBy(() -> reused(read(SERVICE), engine(orders -> {
                    throw new TrialFailedException(orders.getLast().id(), new InputException("as it said"));
                })))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("--variant 2", "--trial 3")
                .hasMessageEndingWith(": as it said");
    }

    @Test
    void shardsHaveEveryTrialOnceAndTheirShareOfEachVariant() {
        List<Integer> trials = List.of(7, 1, 12);
        for (int count = 1; count <= 23; count++) {
            List<Round.Slot> all = new ArrayList<>();
            for (int number = 1; number <= count; number++) {
                List<Round.Slot> own = new ArrayList<>();
                Schedule.interleaved(trials, new Shard(number, count)).round().forEach(own::add);
                assertThat(own.size()).isBetween(20 / count, Math.ceilDiv(20, count));
                assertThat(own.stream().filter(slot -> slot.variant() == 2).count())
                        .isBetween(12L / count, Math.ceilDiv(12L, count));
                all.addAll(own);
            }
            assertThat(all)
                    .hasSize(20)
                    .doesNotHaveDuplicates()
                    .allMatch(slot -> slot.number() <= trials.get(slot.variant()));
        }
    }

    @Test
    void theRecordOfALargeSweepKeepsFewCourses() {
        List<Variant> variants = read(SERVICE, POINTS + "{ from: 1, to: 100, step: 1 }", "duration=2000s")
                .loaded()
                .variants();

        assertThat(KeptTrials.points(variants)).isEqualTo(100 * 400);
        assertThat(KeptTrials.of(variants)).isEqualTo(1);
        assertThat(KeptTrials.of(variants.subList(0, 3))).isEqualTo(20);
    }
}
