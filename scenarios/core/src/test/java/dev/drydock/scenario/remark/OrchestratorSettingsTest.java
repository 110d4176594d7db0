package dev.drydock.scenario.remark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that a real orchestrator refuses or replaces get a warning, and their nearest valid neighbours get none. */
class OrchestratorSettingsTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    private static List<String> warnings(String nodes) {
        String text = """
                scenario: a test
                machines: { count: 1 }
                nodes: { %s }
                services:
                  api: { traffic: { arrivals: { poisson: 1/s } }, servers: { containers: web } }
                """.formatted(nodes);
        ScenarioLoader.Loaded loaded = LOADER.load(new ScenarioText("test.yaml", text), List.of());
        assertThat(loaded.variants().getFirst().refused())
                .containsExactlyElementsOf(loaded.remarks().stream()
                        .filter(remark -> remark.what().contains(" refuses"))
                        .map(Remark::key)
                        .toList());
        return loaded.remarks().stream().map(Remark::toString).toList();
    }

    private static void check(String nodes, String wrong, String right, String warning) {
        assertThat(warnings(nodes.replace("?", wrong)))
                .singleElement()
                .asString()
                .contains(warning);
        assertThat(warnings(nodes.replace("?", right))).isEmpty();
    }

    /** Kubernetes 1.34.5: the types and the validation of pkg/apis/apps, autoscaling, core and policy. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            probes: { readiness: { period: ? } }                      | 500ms     | 1s       | period is simulated, but Kubernetes refuses parts of a second
            probes: { liveness: { timeout: ? } }                      | 1.5s      | 2000ms   | parts of a second
            grace: ?                                                  | 100ms     | 0        | parts of a second
            autoscale: { max: 2, cpu: 50%, stabiliseDown: ? }         | 3601s     | 1h       | at most 1h
            autoscale: { max: 2, cpu: ? }                             | 0.4%      | 1%       | at least 1%
            kind: ?, autoscale: { max: 2, cpu: 50% }                  | global    | stateful | scales only replicated and stateful
            minReady: ?                                               | 10m       | 599s     | not longer than minReady
            kind: ?, progressDeadline: 1m                             | stateful  | replicated | only a replicated workload
            memory: 1GiB, memoryLimit: ?                              | 1023MiB   | 1GiB     | below the request
            budget: { minAvailable: ? }                               | 101%      | 101      | at most 100%
            rollout: { maxSurge: 200%, maxUnavailable: ? }            | 101%      | 100%     | at most 100%
            rollout: { maxSurge: 0%, maxUnavailable: ? }              | 0         | 1%       | counts as 1
            rollout: { strategy: ? }                                  | on-delete | recreate | write rolling-update or recreate
            rollout: { strategy: ?, maxSurge: 2 }                     | recreate  | rolling-update | only a rolling update
            kind: global, rollout: { strategy: ? }                    | recreate  | on-delete | write rolling-update or on-delete
            kind: global, rollout: { maxSurge: 1, maxUnavailable: ? } | 1         | 0        | set maxUnavailable to 0
            kind: ?, rollout: { maxUnavailable: 2 }                   | stateful  | global   | one pod at a time
            """)
    void ofPods(String web, String wrong, String right, String warning) {
        check("orchestrator: kubernetes, containers: { web: { " + web + " } }", wrong, right, warning);
    }

    /** Kubernetes 1.34.5, ValidateKubeletConfiguration; metrics-server 0.8.0, options.go. */
    @ParameterizedTest
    @CsvSource({"crashBackOffMax, 301s, 1s, 1s to 300s", "metricResolution, 9s, 10s, at least 10s"})
    void ofTheCluster(String key, String wrong, String right, String warning) {
        check("orchestrator: { kubernetes: { " + key + ": ? } }, containers: { web: {} }", wrong, right, warning);
    }

    /** Docker 28.5.2: linuxMinMemory in daemon_unix.go, and convertUpdateConfig. Compose 5.5.0: ToSeconds. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            compose | grace: ?               | 1500ms | 2s   | rounded down
            compose | memoryLimit: ?         | 6MB    | 6MiB | Docker refuses
            swarm   | update: { monitor: ? } | 0s     | 1ms  | counts as 5s
            """)
    void ofDocker(String orchestrator, String web, String wrong, String right, String warning) {
        check("orchestrator: " + orchestrator + ", containers: { web: { " + web + " } }", wrong, right, warning);
    }

    @Test
    void aMapThatIsWrittenInPartNamesWhatItDrops(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("stack.yml"), """
                services:
                  web: { image: "web:1", deploy: { update_config: { order: start-first, parallelism: 3 } } }
                """);

        check(
                "orchestrator: swarm, compose: '" + file + "', containers: { web: { update: { parallelism: 2? } } }",
                "",
                ", order: stop-first",
                "update replaces the earlier settings as a whole, and so drops order: start-first;");
        check(
                "orchestrator: kubernetes, containers: { web: { rollout: { maxUnavailable: 0 } } },"
                        + " changes: [{ at: 1s, update: web, with: { rollout: { maxSurge: 2? } } }]",
                "",
                ", maxUnavailable: 0",
                "drops maxUnavailable: 0;");
    }
}
