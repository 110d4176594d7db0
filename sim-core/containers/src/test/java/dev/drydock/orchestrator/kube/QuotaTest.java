package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.rolling;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.Quota;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The API server creates no pod that a quota has no room for. */
class QuotaTest {
    private static final ContainerSpec OLD = container("old", 100, 0, 5_000);
    private static final ContainerSpec NEW = container("new", 100, 0, 100);

    private static KubeTerms limited(KubeTerms terms, String resource, long most) {
        return KubeTermsBuilder.builder(terms)
                .quotas(List.of(new Quota("team", false, new TreeMap<>(Map.of(resource, most)))))
                .build();
    }

    private static Cluster updated(Kind kind, KubeTerms terms) {
        Cluster cluster = Cluster.of(3, workload("web", kind, 3, terms, OLD)).runFor(30);
        assertThat(cluster.ready("web")).isEqualTo(3);
        cluster.update("web", NEW);
        return cluster;
    }

    @Test
    void anUpdateThatNeedsAnotherPodIsStuck() {
        for (Kind kind : List.of(Kind.REPLICATED, Kind.GLOBAL)) {
            Cluster cluster =
                    updated(kind, limited(rolling(1, 0), "requests.cpu", 350)).runFor(100);
            assertThat(cluster.kubernetes.rollout("web")).isEqualTo(RolloutStatus.UPDATING);
            assertThat(cluster.kubernetes.obstacle("web").orElseThrow().reason())
                    .endsWith("exceeded quota: team, requested: requests.cpu=100m, used: requests.cpu=300m, limited:"
                            + " requests.cpu=350m");
        }
    }

    @Test
    void aTerminatingPodCountsUntilItIsGone() {
        Cluster cluster = updated(Kind.REPLICATED, limited(rolling(0, 1), "pods", 3));
        for (int second = 0; second < 60; second++) {
            assertThat(cluster.runFor(1).kubernetes.pods("web")).hasSizeLessThanOrEqualTo(3);
        }
        assertThat(cluster.when("exceeded quota", 0)).isPositive();
        assertThat(cluster.kubernetes.rollout("web")).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(cluster.kubernetes.obstacle("web")).isEmpty();
    }

    @Test
    void aControllerTriesAgainUntilAnotherWorkloadMakesRoom() {
        KubeTerms terms = limited(rolling(1, 0), "pods", 3);
        Cluster cluster = Cluster.of(
                        3,
                        workload("first", Kind.REPLICATED, 2, terms, NEW),
                        workload("second", Kind.STATEFUL, 3, terms, NEW))
                .runFor(30);
        assertThat(cluster.ready("second")).isEqualTo(1);
        cluster.kubernetes.change(new Change.Scale("first", 0));
        assertThat(cluster.runFor(30).ready("second")).isEqualTo(3);
    }

    @Test
    void aPodOnALostMachineStopsCountingAfterItsGracePeriod() {
        Cluster cluster = Cluster.of(3, workload("web", Kind.REPLICATED, 3, limited(rolling(1, 0), "pods", 3), NEW))
                .runFor(30);
        cluster.machines.crash(cluster.active("web").getFirst().machine());
        assertThat(cluster.runFor(500).ready("web")).isEqualTo(3);
        assertThat(cluster.kubernetes.pods("web")).hasSize(4);
    }

    @Test
    void aRejectedPodIsNeverCreated() {
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .rejection("too large")
                .build();
        for (Kind kind : Kind.values()) {
            Cluster cluster =
                    Cluster.of(1, workload("web", kind, 1, terms, NEW)).runFor(10);
            assertThat(cluster.kubernetes.pods("web")).isEmpty();
            assertThat(cluster.kubernetes.obstacle("web").orElseThrow().reason())
                    .endsWith("too large");
        }
    }
}
