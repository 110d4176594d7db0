package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.SECOND;
import static dev.drydock.orchestrator.kube.Cluster.alike;
import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Scheduling of pods while the cluster changes. */
class SchedulingTest {
    private static final String HOST = "kubernetes.io/hostname";

    private static List<Requirement> app(String name) {
        return List.of(new Requirement("app", Operator.IN, List.of(name)));
    }

    private static KubeTerms near(String app) {
        List<PodTerm> terms = List.of(new PodTerm(app(app), HOST, 0));
        Affinity affinity = new Affinity(List.of(), List.of(), terms, List.of(), List.of(), List.of());
        return KubeTermsBuilder.builder(KubeTerms.DEFAULT).affinity(affinity).build();
    }

    private static List<Integer> machines(Cluster cluster, String workload) {
        return cluster.active(workload).stream().map(Pod::machine).sorted().toList();
    }

    @Test
    void aPodThatWantsToBeNearAnotherFollowsItAtOnce() {
        Cluster cluster = Cluster.of(
                3,
                workload("agent", Kind.REPLICATED, 1, near("db"), container("agent", 100, 0, 100)),
                workload("db", Kind.REPLICATED, 1, KubeTerms.DEFAULT, container("db", 100, 0, 100)));
        cluster.runFor(3);

        assertThat(cluster.ready("agent")).isEqualTo(1);
        assertThat(machines(cluster, "agent")).isEqualTo(machines(cluster, "db"));
    }

    /**
     * The only pod of a series with affinity to itself is drained. Its successor cannot join it on the cordoned node,
     * and no event triggers another attempt once it is gone.
     */
    @Test
    void aSuccessorThatWantsToBeNearItsPredecessorWaitsForFiveMinutes() {
        Cluster cluster =
                Cluster.of(2, workload("web", Kind.REPLICATED, 1, near("web"), container("web", 100, 0, 1000)));
        cluster.runFor(30);
        cluster.kubernetes.change(new Change.Drain(machines(cluster, "web").getFirst()));

        cluster.runFor(300);
        assertThat(cluster.active("web")).hasSize(1).noneMatch(Pod::isPlaced);
        cluster.runFor(35);
        assertThat(cluster.ready("web")).isEqualTo(1);
    }

    /** Terminating pods do not count, so that their successors take their places. */
    @Property(tries = 10, seed = "7")
    void aRequiredSpreadStaysEvenThroughAnUpdateWithoutSurge(@ForAll @IntRange(min = 1, max = 1000) int seed) {
        KubeTerms terms = KubeTermsBuilder.builder(Cluster.rolling(0, 1))
                .spreads(List.of(new Spread(1, HOST, true, app("web"), 0)))
                .build();
        assertThat(machinesAfterUpdate(seed, 3, terms)).containsExactly(0, 1, 2);
    }

    /** Each revision is spread by itself, wherever the old pods are. */
    @Property(tries = 10, seed = "7")
    void replicasAreSpreadEvenlyAfterAnUpdate(@ForAll @IntRange(min = 1, max = 1000) int seed) {
        assertThat(machinesAfterUpdate(seed, 6, KubeTerms.DEFAULT)).containsExactly(0, 0, 1, 1, 2, 2);
    }

    private static List<Integer> machinesAfterUpdate(int seed, int replicas, KubeTerms terms) {
        WorkloadSpec web = workload("web", Kind.REPLICATED, replicas, terms, container("v1", 500, 0, 2000));
        Cluster cluster = new Cluster(seed, alike(3), web).runFor(20);
        cluster.update("web", container("v2", 500, 0, 2000));
        cluster.runFor(60);
        assertThat(cluster.active("web")).hasSize(replicas).allMatch(pod -> pod.revision() == 2);
        return machines(cluster, "web");
    }

    /** The cordon comes from a Node with {@code unschedulable: true}. */
    @Test
    void aNodeThatIsCordonedFromTheStartGetsNoPods() {
        List<MachineSpec> machines = alike(2);
        Taint cordoned = new Taint("node.kubernetes.io/unschedulable", "", Taint.Effect.NO_SCHEDULE);
        machines.set(0, machines.getFirst().tainted(List.of(cordoned)));
        WorkloadSpec web = workload("web", Kind.REPLICATED, 3, KubeTerms.DEFAULT, container("web", 100, 0, 100));

        assertThat(machines(new Cluster(1, machines, web).runFor(5), "web")).containsExactly(1, 1, 1);
    }

    private static WorkloadSpec large(String name, int replicas, int priority) {
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .priority(priority)
                .preempts(true)
                .build();
        ContainerSpec container = container(name, 100, 0, 5000).requesting(Resources.of(1500, 1 << 20));
        return workload(name, Kind.REPLICATED, replicas, terms, container);
    }

    /** The space freed by a pod of low priority is reserved for the pod that preempted it. */
    @Test
    void preemptionEndsOnePodForEachThatNeedsRoom() {
        Cluster cluster = new Cluster(1, alike(2), large("low", 4, 1), large("middle", 0, 5), large("high", 0, 9));
        cluster.runFor(20);
        long from = cluster.simulation.now();
        cluster.kubernetes.change(new Change.Scale("high", 1));
        cluster.runFor(1);
        cluster.kubernetes.change(new Change.Scale("middle", 1));
        cluster.runFor(30);

        assertThat(cluster.ready("high")).isEqualTo(1);
        assertThat(cluster.ready("middle")).isEqualTo(1);
        assertThat(cluster.ready("low")).isEqualTo(2);
        assertThat(cluster.reports.stream().filter(each -> each.what().contains("makes room")))
                .hasSize(2);
        assertThat(cluster.when("makes room for high", from)).isLessThan(from + SECOND);
    }
}
