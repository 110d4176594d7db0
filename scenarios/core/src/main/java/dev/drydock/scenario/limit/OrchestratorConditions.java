package dev.drydock.scenario.limit;

import dev.drydock.record.Ending;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.scenario.Nodes;
import dev.drydock.sim.cluster.ContainerNodes;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.verdict.Endings;
import java.util.stream.Stream;

/** When the model of an orchestrator could change an answer. */
final class OrchestratorConditions {
    private static final String KUBERNETES = "kubernetes";

    /** What joining a network added to a real update: for each batch, and for the first one on top of that. */
    private static final double JOIN_NANOS = 3e8;

    private static final double FIRST_JOIN_NANOS = 6e8;

    private OrchestratorConditions() {}

    static boolean scalesByQueue(Situation at) {
        return at.runsUnder("kubernetes")
                && at.workloads().stream()
                        .flatMap(workload -> workload.kube().flatMap(terms -> terms.autoscaler()).stream())
                        .anyMatch(autoscaler -> !autoscaler.queueTargets().isEmpty());
    }

    /** Versions of Docker differ in how often they check during a start period. */
    static boolean hasStartPeriod(Situation at) {
        return (at.runsUnder("compose") || at.runsUnder("swarm"))
                && at.workloads().stream()
                        .flatMap(workload -> workload.containers().getFirst().health().stream())
                        .anyMatch(check -> check.startPeriodNanos() > 0);
    }

    static boolean leavesItsDisk(Situation at) {
        return at.runsUnder(KUBERNETES)
                && at.scenario()
                        .nodes()
                        .flatMap(Nodes::group)
                        .flatMap(group -> group.containers()
                                .filter(in -> in.volume() == ContainerNodes.Volume.LOCAL
                                        && at.placed(in.workload())
                                                        .mapToInt(MachineReplicas::after)
                                                        .sum()
                                                == group.count()))
                        .isPresent()
                && Endings.of(at.results()).stream()
                        .anyMatch(
                                ending -> ending.state() == Ending.State.SHORT || ending.state() == Ending.State.DOWN);
    }

    static boolean fillsMemory(Situation at) {
        return at.runsUnder(KUBERNETES)
                && at.workloads().stream()
                        .flatMap(workload -> workload.containers().stream())
                        .anyMatch(each -> each.behaviour().leakBytesPerSecond() > 0
                                && each.limits().memoryBytes() == 0)
                && at.workloads().stream()
                        .anyMatch(each -> at.mean(Situation.owner(each.name()) + "." + Measures.DEGRADED) > 0);
    }

    /** On a single machine, a volume stays attached. */
    static boolean attaches(Situation at) {
        return at.runsUnder(KUBERNETES)
                && at.trial().deployment().orElseThrow().machines().machines().size() > 1
                && at.workloads().stream()
                        .filter(each -> each.kube()
                                .filter(terms -> terms.claims().stream().anyMatch(Claim::attaches))
                                .isPresent())
                        .flatMap(each -> asked(at, each, Measures.ROLLOUT, Measures.DEGRADED))
                        .anyMatch(time ->
                                time.mean().value() > 0 && time.censored().isEmpty());
    }

    static boolean joinsNetwork(Situation at) {
        return at.runsUnder("swarm")
                && at.workloads().stream()
                        .filter(each -> each.swarm().filter(SwarmTerms::bridged).isEmpty())
                        .anyMatch(each -> asked(at, each, Measures.ROLLOUT)
                                .anyMatch(time -> FIRST_JOIN_NANOS + JOIN_NANOS * batches(each)
                                        > Situation.NOTICEABLE * time.mean().value()));
    }

    private static int batches(WorkloadSpec workload) {
        int atOnce = workload.swarm().map(terms -> terms.update().parallelism()).orElse(1);
        return atOnce == 0 ? 1 : (workload.replicas() + atOnce - 1) / atOnce;
    }

    /** Returns the times of a workload that are asked for. */
    private static Stream<MeasureSummary> asked(Situation at, WorkloadSpec workload, String... names) {
        return at.asked(names)
                .filter(each -> each.measure().owner().equals(Situation.owner(workload.name()))
                        && !each.measure().plainName().equals(Measures.ROLLOUTS_FAILED));
    }
}
