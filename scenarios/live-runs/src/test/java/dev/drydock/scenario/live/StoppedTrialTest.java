package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.LocalFleet;
import dev.drydock.record.Checks;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
class StoppedTrialTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"""
        nodes: { group: { protocol: raft, count: 1 } }
        network: { latency: 200ms }
        workload: { arrivals: { constant: 10/s } }
        expect: [lost.operations < 1%, all.max < 30s]
        """, """
        services: { api: { traffic: { arrivals: { constant: 10/s } }, work: 400ms, servers: { cores: 50 }, balancer: { policy: random } } }
        expect: [lost < 1%, sojourn.p99 < 30s]
        """})
    void whatIsUnderWayAtAStopBreaksNoBound(String system) {
        RunRecord record = stopped("duration: 10m\n" + system, "running for", live -> {
            var unused = CompletableFuture.runAsync(live::stop, CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS));
        });

        assertThat(record.variants().getFirst().expectations())
                .extracting(Expectation::status)
                .hasSize(2)
                .doesNotContain(Verdict.Status.BROKEN);
    }

    @Test
    void aStopAfterTheLoadWithdrawsNothing() {
        RunRecord record = stopped("""
                duration: 2s
                nodes: { group: { protocol: raft, count: 1 } }
                network: { latency: 1s }
                workload: { arrivals: { constant: 10/s }, timeout: 100ms, giveUp: 100ms }
                """, "testing durability", LiveTrials::stop);

        assertThat(record.variants().getFirst().trials().getFirst().verdicts())
                .filteredOn(verdict -> verdict.status() == Verdict.Status.BROKEN)
                .extracting(Verdict::name)
                .containsExactly(Checks.PROGRESS);
    }

    private RunRecord stopped(String keys, String atStep, Consumer<LiveTrials> stop) {
        ScenarioRun scenario =
                ScenarioRun.of(new ScenarioText("test", "scenario: a test\nmeasure: { warmup: 0s }\n" + keys));
        CompletableFuture<Void> reached = new CompletableFuture<>();
        try (LiveMonitor monitor =
                new LiveMonitor(new MonitorFiles(new RunFolder(folder)), scenario, "test", line -> {})) {
            LiveTrials live = new LiveTrials(
                    () -> new LocalFleet(List.of(), note -> {}), LiveTrialPlanTest.OPTIONS, monitor, step -> {
                        if (step.startsWith(atStep)) {
                            reached.complete(null);
                        }
                    });
            var unused = reached.thenRun(() -> stop.accept(live));
            Runner runner = scenario.runnerOn(live, 1);
            runner.run(1);
            assertThat(live.cutShort()).isPresent();
            return live.judged(scenario.record(runner));
        }
    }
}
