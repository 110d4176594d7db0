package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.rolling;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A volume attaches to one machine at a time. */
class VolumeTest {
    private static final ContainerSpec OLD = container("old", 100, 0, 5_000);
    private static final ContainerSpec NEW = container("new", 100, 0, 100);

    private static Cluster running(int machines, int replicas, KubeTerms terms, boolean onePod) {
        KubeTerms claiming = KubeTermsBuilder.builder(terms)
                .claims(List.of(new Claim("data", onePod)))
                .build();
        return Cluster.of(machines, workload("db", Kind.REPLICATED, replicas, claiming, OLD))
                .runFor(10);
    }

    private static Cluster updated(int machines, KubeTerms terms, boolean onePod) {
        Cluster cluster = running(machines, 1, terms, onePod);
        cluster.update("db", NEW);
        return cluster.runFor(60);
    }

    @Test
    void aNewPodOnAnotherMachineWaitsForEver() {
        assertThat(updated(2, rolling(1, 0), false)
                        .kubernetes
                        .obstacle("db")
                        .orElseThrow()
                        .reason())
                .contains("Multi-Attach error", "'data'", "Recreate");
    }

    @Test
    void podsOnOneMachineShareIt() {
        assertThat(updated(1, rolling(1, 0), false).kubernetes.rollout("db")).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(running(2, 4, rolling(1, 0), false).ready("db")).isEqualTo(2);
    }

    @Test
    void readWriteOncePodAllowsNoSecondPodAnywhere() {
        assertThat(updated(1, rolling(1, 0), true)
                        .kubernetes
                        .obstacle("db")
                        .orElseThrow()
                        .reason())
                .contains("is pending", "ReadWriteOncePod");
    }

    @Test
    void aNewPodStartsOnceTheOldOneIsGone() {
        for (boolean onePod : List.of(false, true)) {
            Cluster cluster = updated(2, rolling(0, 1), onePod);
            assertThat(cluster.when("COMPLETED", 0)).isBetween(15 * Cluster.SECOND, 25 * Cluster.SECOND);
        }
    }

    @Test
    void aLostMachineKeepsItUntilItIsBack() {
        Cluster cluster = running(2, 1, rolling(1, 0), false);
        int machine = cluster.active("db").getFirst().machine();
        cluster.machines.crash(machine);
        assertThat(cluster.runFor(600).ready("db")).isZero();
        cluster.machines.restore(machine);
        assertThat(cluster.runFor(30).ready("db")).isEqualTo(1);
    }
}
