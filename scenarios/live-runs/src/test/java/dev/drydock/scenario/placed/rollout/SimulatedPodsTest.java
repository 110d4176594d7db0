package dev.drydock.scenario.placed.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.kube.KubeApi;
import dev.drydock.scenario.text.ScenarioText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What the pods of a real cluster report, on a clock that the test moves. */
class SimulatedPodsTest {
    private static final long SECOND = 1_000_000_000L;

    private final ClusterChange change =
            new ClusterChange(new ScenarioText("pods.yaml", """
        scenario: Pods
        duration: 30m
        measure: { trials: 1 }
        machines: { count: 1 }
        nodes:
          orchestrator: kubernetes
          containers:
            web: { replicas: 4, start: 2s, ready: 8s, preStop: 5s, stop: 1s, probes: { readiness: { period: 1s } } }
          changes: [ { at: 2m, update: web, with: { ready: 100h } } ]
        """), ClusterChangeTest.options(1));
    private final List<String> reports = new ArrayList<>();
    private final SimulatedPods pods = new SimulatedPods(
            change, (real, running, ready) -> reports.add(ready ? "ready" : "running"), real -> reports.add("gone"));
    private final JsonNode pod = KubeApi.JSON.readTree("""
        {"metadata": {"name": "web-a", "uid": "1"}, "spec": {"nodeName": "m1"}}""");

    @Test
    void aPodTakesTheTimesOfItsProbeAndItsHook() {
        pods.see(pod, false, change.version("web", false));
        pods.advance(9 * SECOND);
        assertThat(reports).containsExactly("running");
        assertThat(pods.isInTransit(pod)).isTrue();
        pods.advance(20 * SECOND);
        pod.withObject("/metadata").put("deletionTimestamp", "2026-01-01T00:00:00Z");
        pods.see(pod, false, change.version("web", false));
        pods.advance(25 * SECOND);
        assertThat(reports).containsExactly("running", "ready");
        pods.advance(28 * SECOND);
        assertThat(reports).containsExactly("running", "ready", "gone");
    }

    @Test
    void aPodThatWillNotBeReadyIsAnObstacleAtOnce() {
        pods.see(pod, false, change.version("web", true));
        assertThat(pods.isInTransit(pod)).isFalse();
        assertThat(pods.obstacle(pod)).contains("the simulated pod web-a does not become ready");
        ChangeCourse predicted = change.predict().model().getFirst();
        assertThat(predicted.outcome()).isEqualTo(ChangeCourse.Outcome.STUCK);
        assertThat(predicted.workload("web").sizes()).endsWith(new ChangeCourse.Sizes(3, 2));
    }
}
