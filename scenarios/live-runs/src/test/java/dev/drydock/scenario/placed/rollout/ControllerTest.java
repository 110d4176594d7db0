package dev.drydock.scenario.placed.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.kube.KubeApi;
import org.junit.jupiter.api.Test;

/** When the status of a real workload means that its update is over. */
class ControllerTest {
    private static boolean isComplete(
            String kind, int partition, int observed, int existing, int updated, int available) {
        return new Controller(
                        kind, KubeApi.JSON.readTree("""
            {"metadata": {"generation": 2}, "spec": {"replicas": 3, "updateStrategy": {"rollingUpdate": {"partition": %s}}},
             "status": {"observedGeneration": %s, "replicas": %s, "updatedReplicas": %s, "availableReplicas": %s}}
            """.formatted(partition, observed, existing, updated, available)))
                .isComplete();
    }

    @Test
    void allPodsAreNewAndAvailable() {
        assertThat(isComplete("Deployment", 0, 2, 3, 3, 3)).isTrue();
        assertThat(isComplete("Deployment", 0, 1, 3, 3, 3)).as("a stale status").isFalse();
        assertThat(isComplete("Deployment", 0, 2, 4, 3, 3)).as("an old pod").isFalse();
        assertThat(isComplete("Deployment", 0, 2, 3, 3, 2)).as("a starting pod").isFalse();
    }

    @Test
    void podsBelowThePartitionStayOld() {
        assertThat(isComplete("StatefulSet", 2, 2, 3, 1, 3)).isTrue();
        assertThat(isComplete("StatefulSet", 1, 2, 3, 1, 3)).isFalse();
    }
}
