package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.LocalFleet;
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
import org.junit.jupiter.api.Tag;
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
        ScenarioRun scenario = ScenarioRun.of(
                new ScenarioText("test", "scenario: a test\nduration: 10m\nmeasure: { warmup: 0s }\n" + system));
        CompletableFuture<Void> running = new CompletableFuture<>();
        try (LiveMonitor monitor =
                new LiveMonitor(new MonitorFiles(new RunFolder(folder)), scenario, "test", line -> {})) {
            LiveTrials live = new LiveTrials(
                    () -> new LocalFleet(List.of(), note -> {}), LiveTrialPlanTest.OPTIONS, monitor, step -> {
                        if (step.startsWith("running for")) {
                            running.complete(null);
                        }
                    });
            var unused = running.thenRunAsync(live::stop, CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS));
            Runner runner = scenario.runnerOn(live, 1);
            runner.run(1);

            RunRecord record = live.judged(scenario.record(runner));

            assertThat(record.variants().getFirst().expectations())
                    .extracting(Expectation::status)
                    .hasSize(2)
                    .doesNotContain(Verdict.Status.BROKEN);
        }
    }
}
