package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Machine;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import dev.drydock.record.TrialResult;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.TrialBytes;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioRunTest {
    private static final String GROUP = """
            scenario: x
            duration: 2s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 50/s } }
            faults: [{ at: 1s, crash: leader, for: 500ms }]
            """;
    private static final String SERVICE = """
            scenario: x
            duration: 2s
            services:
              api:
                traffic: { arrivals: { poisson: 200/s } }
                work: { exponential: 10ms }
                servers: { count: 3 }
                balancer: { policy: two-choices }
            """;

    private static ScenarioRun read(String text, String... settings) {
        return ScenarioRun.of(new ScenarioText("x.yaml", text), settings);
    }

    private static RunRecord withoutClock(RunRecord run) {
        return RunRecordBuilder.builder(run)
                .machine(new Machine("", "", 1, "", "", 0))
                .build();
    }

    /** Returns a source that only bytes reach and leave, as one in another process. */
    private static TrialSource overBytes() {
        TrialSimulator far = new TrialSimulator(List.of());
        return order -> TrialBytes.result(TrialBytes.of(far.resultOf(TrialBytes.order(TrialBytes.of(order)))));
    }

    private static TrialOrder firstOrder(ScenarioRun run) {
        AtomicReference<TrialOrder> first = new AtomicReference<>();
        TrialSource far = overBytes();
        run.run(
                order -> {
                    first.compareAndSet(null, order);
                    return far.resultOf(order);
                },
                1);
        return first.get();
    }

    @Test
    void settingsChangeTheRunAndAreInTheCommandThatRepeatsIt() {
        RunRecord run =
                read(GROUP, "measure.trials=2", "expect=[p99(write) < 1ns]").run();

        assertThat(run.variants().getFirst().trialsDone()).isEqualTo(2);
        assertThat(run.variants().getFirst().expectations().getFirst().status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(run.command())
                .isEqualTo("drydock run x.yaml --set measure.trials=2 --set 'expect=[p99(write) < 1ns]'");
    }

    @Test
    void errorsAreReportedBeforeAnythingRuns() {
        assertThatThrownBy(() -> read(GROUP, "nodes.group.protocol=rafft"))
                .isInstanceOf(Mistakes.class)
                .satisfies(e -> assertThat(((Mistakes) e).text()).contains("raft"));
        assertThatThrownBy(() -> read(GROUP).compared(ComparisonChoices.USUAL))
                .hasMessageContaining("nothing to compare");
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(
            strings = {
                GROUP + "measure: { trials: 2 }\nsweep: { network.loss: [0%, 2%] }",
                SERVICE + "measure: { trials: 3, precision: { sojourn.p50: 8% } }",
                SERVICE + "measure: { trials: 22 }\nexpect: [p99(sojourn) < 1s]",
                SERVICE + "measure: { trials: 2, warmup: auto }\nsweep: { seed: [1, 2] }"
            })
    void trialsThatAreSentAsBytesGiveTheSameRecord(String text) {
        ScenarioRun run = read(text, "about='Quotes: \"a\", [b]'");

        assertThat(withoutClock(run.run(overBytes(), 3))).isEqualTo(withoutClock(run.run()));
    }

    @Test
    void aWarmUpThatThePilotFoundTravelsWithTheOrder() {
        ScenarioRun run = read(SERVICE, "measure={ trials: 2, warmup: auto }", "services.api.work.exponential=20ms");

        RunRecord sent = run.run(overBytes(), 2);

        assertThat(sent.warmupNanos()).isPositive();
        assertThat(withoutClock(sent)).isEqualTo(withoutClock(run.run()));
    }

    @Test
    void aComparisonSendsThePoliciesThatItAdded() {
        ScenarioRun run = read(SERVICE, "measure.trials=2").compared(ComparisonChoices.USUAL);

        RunRecord sent = run.run(overBytes(), 2);

        assertThat(sent.variants()).hasSize(3);
        assertThat(withoutClock(sent)).isEqualTo(withoutClock(run.run()));
    }

    @Test
    void containersWithoutAPolicyAreComparedByTheSweptKey() {
        ScenarioRun run = read("""
                scenario: x
                machines: {}
                nodes: { orchestrator: swarm, containers: { web: {} } }
                services: { api: { traffic: { arrivals: { poisson: 5/s } }, servers: { containers: web } } }
                sweep: { nodes.containers.web.replicas: [1, 2] }
                """, "duration=10s", "measure.trials=1");

        assertThat(run.compared(ComparisonChoices.USUAL).run().comparing().key())
                .isEqualTo("nodes.containers.web.replicas");
    }

    @Test
    void aComparisonIsRepeatedByTheCommandThatCompares() {
        ScenarioRun run = read(SERVICE, "measure.trials=1");

        assertThat(run.compared(ComparisonChoices.USUAL).command())
                .isEqualTo(run.command().replace(" run ", " compare "));
        assertThat(run.compared(new ComparisonChoices(null, "random,round-robin", "errors", "random", false, 3))
                        .command())
                .endsWith(
                        "--policies random,round-robin --measure errors --baseline random --trials 3 --no-references");
    }

    @Test
    void keptResultsCanBeMergedAgain() {
        ScenarioRun run = read(SERVICE, "measure.trials=3");
        Map<TrialId, TrialResult> kept = new ConcurrentHashMap<>();
        TrialSource far = overBytes();
        run.run(order -> kept.computeIfAbsent(order.id(), id -> far.resultOf(order)), 2);

        assertThat(withoutClock(run.run(order -> kept.get(order.id()), 2))).isEqualTo(withoutClock(run.run()));
    }

    @Test
    void theHistoryOfTheFirstTrialIsInItsBytes() {
        TrialResult result = new TrialSimulator(List.of()).resultOf(firstOrder(read(GROUP)));

        assertThat(result.trial().history().operations()).isNotEmpty();
        assertThat(TrialBytes.result(TrialBytes.of(result))).isEqualTo(result);
    }

    @Test
    void theResultOfAnotherTrialOrScenarioIsRefused() {
        TrialResult other = overBytes().resultOf(firstOrder(read(SERVICE, "seed=2")));

        assertThatThrownBy(() -> read(SERVICE).run(order -> other, 1))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("must return trial 1 of variant 1");
        assertThatThrownBy(() -> read(SERVICE).run(order -> new TrialResult(order.id(), other.trial()), 1))
                .hasMessageContaining("must hold that trial");
        assertThatThrownBy(() -> read(SERVICE).run(order -> null, 1)).hasMessageEndingWith("not null");
    }

    @Test
    void aSimulatorWithOtherDataRefusesTheOrder(@TempDir Path folder) throws IOException {
        Path data = Files.writeString(folder.resolve("work.txt"), "5ms\n7ms\n9ms\n");
        ScenarioText text = new ScenarioText(folder.resolve("x.yaml").toString(), SERVICE);
        TrialOrder order = firstOrder(ScenarioRun.of(text, "services.api.work={ empirical: work.txt }"));
        Files.writeString(data, "5ms\n7ms\n90ms\n");

        assertThatThrownBy(() -> new TrialSimulator(List.of()).resultOf(order))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("must be the same as where the run was started");
    }

    @Test
    void damagedBytesAreRefused() {
        TrialOrder order = firstOrder(read(SERVICE));
        byte[] whole = TrialBytes.of(overBytes().resultOf(order));
        byte[] flipped = whole.clone();
        flipped[whole.length / 2] ^= 1;

        for (byte[] bytes :
                List.of(new byte[0], Arrays.copyOf(whole, whole.length - 1), flipped, TrialBytes.of(order))) {
            assertThatThrownBy(() -> TrialBytes.result(bytes)).isInstanceOf(RecordFileException.class);
        }
        assertThatThrownBy(() -> TrialBytes.order(whole)).isInstanceOf(RecordFileException.class);
    }
}
