package dev.drydock.scenario;

import static dev.drydock.scenario.ConsumerTrials.times;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys of orchestrators with values that are not their defaults, against the sources of the real systems. */
class OrchestratorRulesTest {
    private static final String UPDATE = "nodes.changes=[{ at: 10s, update: web }]";

    private static ProbedTrial run(String orchestrator, String web, String... settings) {
        return ProbedTrial.of("""
                scenario: a test
                duration: 3m
                machines: { count: 8 }
                nodes: { orchestrator: %s, containers: { web: { %s } } }
                measure: { trials: 1 }
                """.formatted(orchestrator, web), settings);
    }

    private static double updateSeconds(String orchestrator, String web) {
        return run(orchestrator, web, UPDATE).measure("web.rollout") / 1e9;
    }

    /** Kubernetes 1.34.5, killContainer in kuberuntime_container.go. Ten seconds are also the default of Docker. */
    @ParameterizedTest
    @CsvSource({"'', 30", "'grace: 9s,', 9", "'grace: 10s,', 10", "'grace: 10s, minReady: 0s,', 10"})
    void aPodIsKilledAfterItsGrace(String grace, double seconds) {
        assertThat(updateSeconds("kubernetes", grace + " kind: stateful, start: 0s, stop: 1h"))
                .isBetween(seconds, seconds + 2.5);
    }

    @ParameterizedTest
    @CsvSource({
        "kubernetes, '', 30",
        "kubernetes, 'stop_grace_period: 10s', 10",
        "compose, 'stop_grace_period: 1900ms', 1"
    })
    void theGraceOfAComposeFileCounts(String orchestrator, String key, long seconds, @TempDir Path folder)
            throws IOException {
        Path file =
                Files.writeString(folder.resolve("compose.yaml"), "services:\n  web:\n    image: web:1\n    " + key);
        Scenario scenario = InlineTrials.variants("""
                duration: 1m
                machines: { count: 1 }
                nodes: { orchestrator: %s, compose: '%s' }
                """.formatted(orchestrator, file))
                .getFirst()
                .scenario();
        WorkloadSpec web = scenario.nodes()
                .flatMap(Nodes::deployed)
                .orElseThrow()
                .workloads()
                .getFirst();

        assertThat(
                        orchestrator.equals("kubernetes")
                                ? Derivation.terms(web).graceNanos()
                                : web.containers().getFirst().stopGraceNanos())
                .isEqualTo(seconds * 1_000_000_000L);
    }

    /** Docker 20.10.24, shutdown in daemon/cluster/executor/container/adapter.go; Compose 5.5.0, ToSeconds in convert.go. */
    @ParameterizedTest
    @CsvSource({"swarm", "compose"})
    void dockerRoundsTheGraceDownToSeconds(String orchestrator) {
        assertThat(updateSeconds(orchestrator, "grace: 1900ms, stop: 1h"))
                .isEqualTo(updateSeconds(orchestrator, "grace: 1s, stop: 1h"));
    }

    /** Docker 20.10.24, convertUpdateConfig in daemon/cluster/convert/service.go: 0 means that it is not set. */
    @Test
    void swarmMonitorsForItsDefaultTimeInsteadOfNotAtAll() {
        assertThat(updateSeconds("swarm", "update: { monitor: 0s }"))
                .isEqualTo(updateSeconds("swarm", "update: { monitor: 5s }"));
    }

    /** Kubernetes 1.34.5, SetDefaults_DaemonSet and UnavailableCount: there is no surge by default, and a share is rounded up. */
    @ParameterizedTest
    @CsvSource({"maxUnavailable: 3, 5", "maxUnavailable: 25%, 6", "maxUnavailable: 30%, 5", "maxUnavailable: 0, 8"})
    void aDaemonSetStopsAsManyPodsAsMayBeUnavailable(String rollout, double left) {
        assertThat(run("kubernetes", "kind: global, start: 3s, minReady: 2s, rollout: { " + rollout + " }", UPDATE)
                        .measure("web.serving.min"))
                .isEqualTo(left / 8);
    }

    /** Kubernetes 1.34.5, tryUpdateNodeHealth: the grace counts from the check that saw the last renewal. */
    @Test
    void aNodesGraceEndsOnlyWithAWholeCheck() {
        for (int second = 20; second < 30; second += 3) {
            String crash = "machines.faults=[{ at: " + second + "s, crash: m1 }]";
            String options = "{ kubernetes: { leaseRenewal: 1s, nodeMonitorPeriod: 10s, nodeMonitorGrace: %s } }";

            assertThat(times(run(options.formatted("11s"), "", crash), "NotReady"))
                    .isNotEmpty()
                    .isEqualTo(times(run(options.formatted("20s"), "", crash), "NotReady"));
        }
    }

    /** Kubernetes 1.34.5, newCrashLoopBackOff in kubelet.go: a low maximum lowers the first delay, and only ten minutes reset it. */
    @Test
    void aLowMaximumOfTheBackOffAppliesToEveryRestart() {
        List<Double> waits = times(
                run("{ kubernetes: { crashBackOffMax: 4s } }", "start: 0s, exits: { after: 20s }"),
                "CrashLoopBackOff: back-off 4s");

        assertThat(waits).hasSizeBetween(6, 7);
    }

    @Test
    void sweptMillicoresAreNoMinutes() {
        RunRecord run = ScenarioRun.of(new ScenarioText("test", """
                scenario: a test
                duration: 1s
                machines: { cpu: 4000m }
                nodes: { orchestrator: kubernetes, containers: { web: {} } }
                measure: { trials: 1 }
                sweep: { nodes.containers.web.cpuLimit: [250m, 2] }
                """)).run();

        assertThat(run.setup().numbers())
                .singleElement()
                .satisfies(key -> assertThat(key.numbers().values()).containsExactly(0.25, 2.0));
    }

    /** Kubernetes 1.34.5, validateMetricTarget: a target need only be above 0. 600m are 300 % of the request. */
    @Test
    void aTargetForCpuUseMayExceedTheRequest() {
        ProbedTrial trial = run("kubernetes", "cpu: 200m, idleCpu: 600m, autoscale: { max: 3, cpu: 290% }");
        ProbedTrial lower = run("kubernetes", "cpu: 200m, idleCpu: 600m, autoscale: { max: 3, cpu: 250% }");

        assertThat(trial.record().replicas().getLast().wanted()).isEqualTo(1);
        assertThat(lower.record().replicas().getLast().wanted()).isEqualTo(3);
    }
}
