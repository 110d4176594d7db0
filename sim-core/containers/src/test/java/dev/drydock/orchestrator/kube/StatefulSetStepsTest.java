package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.terms;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Revisions of the pods of a StatefulSet, step by step, as changed by the controller of Kubernetes 1.34.3. */
class StatefulSetStepsTest {

    @ParameterizedTest
    @CsvSource({
        "false, 0, 1500, 1111 111 1112 112 1122 122 1222 222 2222",
        "true, 0, 1500, 1111 111 1112 112 1122 122 1222 222 2222",
        "false, 2, 1500, 1111 111 1112 112 1122",
        "false, 0, 100000000, 1111 111 1112",
        "true, 0, 100000000, 1111 111 1112",
    })
    void oneAfterTheOtherFromTheLast(boolean parallel, int partition, long startMillis, String steps) {
        Rollout rollout = new Rollout(Strategy.ROLLING_UPDATE, IntOrPercent.of(0), IntOrPercent.of(1), partition);
        Cluster cluster = Cluster.of(
                        3,
                        workload(
                                "db",
                                Kind.STATEFUL,
                                4,
                                terms(rollout, 0, 600, parallel),
                                container("v1", 1500, 0, 1000)))
                .runFor(60);
        List<String> seen = new ArrayList<>(List.of(revisions(cluster)));
        cluster.simulation.afterEachEvent((target, kind) -> {
            if (!seen.getLast().equals(revisions(cluster))) {
                seen.add(revisions(cluster));
            }
        });
        cluster.update("db", container("v2", startMillis, 0, 1000));
        cluster.runFor(60);
        assertThat(String.join(" ", seen)).isEqualTo(steps);
    }

    private static String revisions(Cluster cluster) {
        return cluster.active("db").stream()
                .sorted(Comparator.comparing(Pod::name))
                .map(pod -> String.valueOf(pod.revision()))
                .collect(Collectors.joining());
    }
}
