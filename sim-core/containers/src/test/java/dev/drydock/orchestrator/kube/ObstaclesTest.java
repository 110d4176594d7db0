package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.ending;
import static dev.drydock.orchestrator.kube.Cluster.every;
import static dev.drydock.orchestrator.kube.Cluster.probed;
import static dev.drydock.orchestrator.kube.Cluster.rolling;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Budget;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Explanations for workloads and machines that do not reach the state that an operator wants. */
class ObstaclesTest {
    private static final ContainerSpec WELL = container("db", 100, 0, 100);

    private static String of(Cluster cluster) {
        return cluster.kubernetes.obstacle("db").map(Object::toString).orElse("");
    }

    private static Cluster stateful(KubeTerms terms) {
        return Cluster.of(3, workload("db", Kind.STATEFUL, 3, terms, WELL)).runFor(30);
    }

    @Test
    void nothingIsSaidOfWhatRuns() {
        Cluster cluster = stateful(KubeTerms.DEFAULT);
        assertThat(of(cluster)).isEmpty();
        assertThat(cluster.kubernetes.obstacle(0)).isEmpty();
    }

    @Test
    void aBrokenRevisionOfAStatefulSetIsNotReplacedByTheOneBefore() {
        Cluster cluster = stateful(KubeTerms.DEFAULT);
        cluster.update("db", ending("db", 100, 500, 1));
        cluster.runFor(60);
        assertThat(of(cluster)).contains("container db of pod db-2 keeps failing", "kubectl logs db-2");
        cluster.kubernetes.change(new Change.Rollback("db"));
        cluster.runFor(60);
        assertThat(of(cluster))
                .contains("a StatefulSet only replaces pods while all are ready", "kubectl delete pod db-2");
    }

    @Test
    void aPodThatFitsNowhereIsNamedWithTheReasonOfTheScheduler() {
        ContainerSpec large = WELL.requesting(Resources.of(64_000, 0));
        Cluster cluster = Cluster.of(2, workload("db", Kind.REPLICATED, 1, rolling(1, 0), large))
                .runFor(30);
        assertThat(of(cluster)).contains("is pending: 0/2 nodes are available", "kubectl describe pod db-1-1");
    }

    @Test
    void aPodThatIsNeverReady() {
        ContainerSpec slow = probed(container("db", 100, 3_600_000, 100), null, every(1, 3), null);
        Cluster cluster = Cluster.of(2, workload("db", Kind.REPLICATED, 1, rolling(1, 0), slow))
                .runFor(30);
        assertThat(of(cluster)).contains("pod db-1-1 is not ready");
    }

    @Test
    void podsOfAStatefulSetOnAMachineThatIsGone() {
        Cluster cluster = stateful(KubeTerms.DEFAULT);
        cluster.machines.crash(cluster.active("db").getFirst().machine());
        cluster.runFor(600);
        assertThat(of(cluster)).contains("which is unreachable", "out-of-service");
    }

    @Test
    void podsThatOnlyAnOperatorReplaces() {
        Rollout onDelete = new Rollout(Strategy.ON_DELETE, IntOrPercent.of(0), IntOrPercent.of(1), 0);
        Cluster cluster = stateful(Cluster.terms(onDelete, 0, 600, false));
        cluster.update("db", container("db", 200, 0, 100));
        cluster.runFor(60);
        assertThat(of(cluster)).contains("only replaced after they are deleted", "kubectl delete pod db-0");
    }

    @Test
    void theBudgetThatHoldsADrainUp() {
        Budget all = new Budget(Optional.of(IntOrPercent.percent(100)), Optional.empty());
        Cluster cluster = stateful(Cluster.with(Rollout.DEFAULT, 0, 600, false, Optional.empty(), Optional.of(all)));
        int machine = cluster.active("db").getFirst().machine();
        cluster.kubernetes.change(new Change.Drain(machine));
        cluster.runFor(30);
        assertThat(cluster.kubernetes.obstacle(machine).orElseThrow().reason())
                .isEqualTo("the disruption budget of db needs 3 healthy pods and has 3");
    }
}
