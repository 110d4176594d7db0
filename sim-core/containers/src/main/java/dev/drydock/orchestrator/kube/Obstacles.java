package dev.drydock.orchestrator.kube;

import static dev.drydock.record.CommandLineText.quoted;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.KubeNode;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.orchestrator.kube.disruption.Disruption;
import dev.drydock.orchestrator.kube.scheduling.NodeDemands;
import dev.drydock.orchestrator.kube.scheduling.NodeDemands.Missing;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.container.UnmetNeed;
import dev.drydock.sim.orchestration.KubeTerms.Defect;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds what blocks rollouts, scaling and drains, with a kubectl command that fixes it or shows more. */
final class Obstacles {
    private final ApiServer api;
    private final Disruption disruption;

    Obstacles(ApiServer api, Disruption disruption) {
        this.api = api;
        this.disruption = disruption;
    }

    /** Returns the first problem that keeps a workload from having all its pods up to date and ready. */
    Optional<Obstacle> of(Workload workload) {
        // A pod that is shutting down is about to free its room, its volumes and its quota.
        boolean frees = api.pods(workload.name()).stream()
                .anyMatch(pod -> pod.isEnding()
                        && pod.isPlaced()
                        && api.node(pod.machine()).isReady());
        return deadlock(workload).or(() -> ofPods(workload).map(found -> frees ? found.passing() : found));
    }

    /** Finds a StatefulSet whose first pod needs more pods than exist, which are only created once it is ready. */
    Optional<Obstacle> deadlock(Workload workload) {
        List<Pod> pods = api.pods(workload.name());
        if (workload.kind() != Kind.STATEFUL || workload.terms().parallel() || pods.size() >= workload.replicas()) {
            return Optional.empty();
        }
        return pods.stream()
                .filter(pod -> pod.identity().ordinal() == 0 && pod.isActive() && !pod.isReady())
                .filter(pod -> holdsBack(pod.template().containers().getFirst()))
                .filter(pod ->
                        unmet(pod).filter(need -> need.peers() > pods.size()).isPresent())
                .findFirst()
                .map(pod -> new Obstacle(
                        "pod " + pod.name() + " is only ready with a quorum, and podManagementPolicy OrderedReady"
                                + " creates no further pod until it is ready; a new StatefulSet with"
                                + " podManagementPolicy Parallel starts them all",
                        "kubectl delete statefulset " + quoted(workload.name()) + " --cascade=orphan"));
    }

    /** True if a container cannot become ready while one of its needs is not met. */
    private static boolean holdsBack(ContainerSpec spec) {
        return spec.readiness().filter(HealthCheck::deep).isPresent()
                || spec.startup().filter(HealthCheck::deep).isPresent();
    }

    private Optional<UnmetNeed> unmet(Pod pod) {
        return pod.status().containers().stream()
                .findFirst()
                .flatMap(api.world().engine().responder()::unmet);
    }

    private Optional<Obstacle> ofPods(Workload workload) {
        List<Pod> pods = api.pods(workload.name());
        for (Pod pod : pods) {
            Optional<Obstacle> found = of(workload, pod);
            if (found.isPresent()) {
                return found;
            }
        }
        if (!workload.refusal().isEmpty()
                && api.refusal(workload, workload.template()).isEmpty()) {
            return Optional.of(new Obstacle(
                            "a full quota refused its pods; there is room again, but Kubernetes backs off for up to 1,000 s",
                            "kubectl get events --field-selector reason=FailedCreate -n "
                                    + quoted(workload.terms().namespace()))
                    .passing());
        }
        if (!workload.refusal().isEmpty()) {
            return Optional.of(new Obstacle(
                    "the API server refuses its next pod: " + workload.refusal(),
                    "kubectl describe resourcequota,limitrange -n "
                            + quoted(workload.terms().namespace())));
        }
        boolean waits =
                workload.rollout().isUnderWay() && workload.terms().rollout().strategy() == Strategy.ON_DELETE;
        return pods.stream()
                .filter(pod -> waits && pod.revision() != workload.revision())
                .findFirst()
                .map(pod -> new Obstacle(
                        workload.kind() == Kind.REPLICATED
                                ? "only a Deployment replaces existing pods; a ReplicaSet or ReplicationController"
                                        + " uses the new template for new pods only"
                                : "pods are only replaced after they are deleted (updateStrategy OnDelete)",
                        "kubectl delete pod " + quoted(pod.name())));
    }

    private Optional<Obstacle> of(Workload workload, Pod pod) {
        if (pod.isPlaced() && !api.node(pod.machine()).isReady()) {
            return workload.kind() == Kind.STATEFUL
                    ? Optional.of(lost(pod, api.node(pod.machine())))
                    : Optional.empty();
        }
        if (pod.isEnding() || pod.isReady() || pod.isFinished()) {
            return Optional.empty();
        }
        if (!pod.isPlaced()) {
            Optional<Missing> label = NodeDemands.missing(workload.terms(), machines());
            if (label.isPresent()) {
                return Optional.of(new Obstacle(
                        "pod " + pod.name() + " is pending: no machine has the label " + label.get()
                                + " (add it with machines: { labels: "
                                + label.get().inBraces() + " })",
                        "kubectl label nodes --all " + quoted(label.get().assigned())));
            }
            return Optional.of(new Obstacle(
                    "pod " + pod.name() + " is pending"
                            + (pod.refusal().isEmpty()
                                    ? ""
                                    : ": " + pod.refusal().replaceFirst("\\.$", "")),
                    "kubectl describe pod " + quoted(pod.name())));
        }
        if (!pod.refusal().isEmpty()) {
            boolean surges = workload.kind() == Kind.REPLICATED
                    && workload.replicas() == 1
                    && api.pods(workload.name()).stream()
                            .anyMatch(other -> other.isReady() && other.revision() != pod.revision());
            return Optional.of(new Obstacle(
                    "pod " + pod.name() + " cannot start: " + pod.refusal()
                            + (surges ? "; with strategy: Recreate the old pod would end first" : ""),
                    "kubectl describe pod " + quoted(pod.name())));
        }
        Optional<Defect> defect = Defect.in(pod.template().terms());
        if (defect.isPresent()) {
            return Optional.of(new Obstacle(
                    "pod " + pod.name() + (defect.get().starts() ? " never becomes ready: " : " cannot start: ")
                            + defect.get().reason(),
                    "kubectl describe pod " + quoted(pod.name())));
        }
        Optional<UnmetNeed> need = unmet(pod);
        if (need.isPresent()) {
            return Optional.of(new Obstacle(
                    "pod " + pod.name() + " " + need.get().phrase(), "kubectl describe pod " + quoted(pod.name())));
        }
        if (workload.kind() == Kind.STATEFUL && !workload.terms().parallel() && pod.revision() != workload.revision()) {
            return Optional.of(new Obstacle(
                    "pod " + pod.name()
                            + " of another revision is not ready, and a StatefulSet only replaces pods while all are"
                            + " ready",
                    "kubectl delete pod " + quoted(pod.name())));
        }
        return Optional.of(unready(pod).passing());
    }

    private List<MachineSpec> machines() {
        return api.nodes().stream().map(KubeNode::spec).toList();
    }

    private static Obstacle lost(Pod pod, KubeNode node) {
        return new Obstacle(
                "pod " + pod.name() + " is on " + node.spec().name()
                        + ", which is unreachable, and a StatefulSet does not replace it until it is gone",
                "kubectl taint nodes " + quoted(node.spec().name())
                        + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
    }

    private static Obstacle unready(Pod pod) {
        if (pod.status().restarts() == 0) {
            return new Obstacle("pod " + pod.name() + " is not ready", "kubectl describe pod " + quoted(pod.name()));
        }
        // The container started last is the one that keeps failing.
        String container = pod.status().containers().stream()
                .max(Comparator.comparingLong(Container::runningSince))
                .map(each -> each.spec().name())
                .orElse("");
        return new Obstacle(
                "container " + container + " of pod " + pod.name() + " keeps failing, "
                        + pod.status().restarts() + " restarts so far",
                "kubectl logs " + quoted(pod.name()) + " -c " + quoted(container) + " --previous");
    }

    /** Returns what keeps pods on a drained node: the first disruption budget that allows no eviction. */
    Optional<Obstacle> on(int machine) {
        for (Pod pod : api.podsOn(machine)) {
            Workload workload = api.workload(pod.workload());
            if (workload.kind() != Kind.GLOBAL && !pod.isEnding() && !disruption.allows(pod)) {
                return Optional.of(new Obstacle(disruption.refusal(pod), "kubectl get pdb,pods"));
            }
        }
        return Optional.empty();
    }
}
