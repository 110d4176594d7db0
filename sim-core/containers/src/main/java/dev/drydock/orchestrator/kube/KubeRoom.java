package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.kube.api.PodTemplate;
import dev.drydock.orchestrator.kube.scheduling.KubeScheduler;
import dev.drydock.orchestrator.kube.scheduling.NodeTable;
import dev.drydock.orchestrator.kube.scheduling.PlacedPod;
import dev.drydock.orchestrator.kube.scheduling.PodClass;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.UpdateRoom;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Asks Kubernetes' scheduler which further pods fit beside those of a layout. */
public final class KubeRoom implements UpdateRoom {

    private final ContainerLayout layout;
    private final Map<String, PodTemplate> templates = new TreeMap<>();
    private final Map<String, PodClass> running = new TreeMap<>();

    /** By the lowest priority of the pods that stay on their nodes. */
    private final Map<Integer, KubeScheduler> schedulers = new TreeMap<>();

    private final Set<String> daemonSets = new TreeSet<>();
    private final Set<String> deployments = new TreeSet<>();
    private KubeScheduler withoutPodLimit;
    private NodeLoss loss;

    /** Takes a layout with the workloads that it has placed. */
    public KubeRoom(ContainerLayout layout, List<WorkloadSpec> workloads) {
        this.layout = layout;
        for (WorkloadSpec each : workloads) {
            templates.put(each.name(), Derivation.template(each));
            running.put(each.name(), SchedulerPlacer.kind(each.name(), each.kind(), 1, templates.get(each.name())));
            if (each.kind() == Kind.GLOBAL) {
                daemonSets.add(each.name());
            } else if (each.kind() == Kind.REPLICATED) {
                deployments.add(each.name());
            }
        }
    }

    /** How many pods of a workload fit, and the scheduler's reason against the next one. */
    public record Capacity(int pods, String reason) {}

    @Override
    public Optional<String> refusal(WorkloadSpec workload) {
        PodClass pod = SchedulerPlacer.kind(workload.name(), workload.kind(), 2, templates.get(workload.name()));
        // What even an empty node refuses here, such as a cordon, the controller of a DaemonSet tolerates.
        List<Integer> hosts = daemonSets.contains(workload.name()) ? suitable(pod, hosts(workload)) : List.of();
        return refusal(beside(Integer.MIN_VALUE), pod, hosts)
                .filter(why -> !pod.terms().preempts()
                        || refusal(beside(pod.terms().priority()), pod, hosts).isPresent());
    }

    @Override
    public Optional<PendingReason> pending(WorkloadSpec workload) {
        PodClass pod = running.get(workload.name());
        PodClass small =
                new PodClass(pod.workload(), pod.labels(), Resources.NONE, pod.scored(), pod.images(), pod.terms());
        List<Integer> waiting = suitable(small, others(workload));
        if (withoutPodLimit == null) {
            withoutPodLimit = scheduler(any -> true);
            IntStream.range(0, layout.machines().size())
                    .forEach(node -> withoutPodLimit.nodes().limitPods(node, Long.MAX_VALUE));
        }
        return refusal(beside(Integer.MIN_VALUE), pod, waiting)
                .map(why -> new PendingReason(
                        why, refusal(withoutPodLimit, small, waiting).isEmpty(), false));
    }

    @Override
    public int unplaceable(List<Integer> lost) {
        if (loss == null) {
            loss = new NodeLoss(layout, scheduler(any -> true), daemonSets, deployments);
        }
        return loss.unplaceable(lost);
    }

    /** Counts the nodes that run a pod of a workload, or would take the next one. */
    public int nodesFor(WorkloadSpec workload) {
        return layout.machines().size()
                - beside(Integer.MIN_VALUE)
                        .refusing(running.get(workload.name()), others(workload))
                        .size();
    }

    private List<Integer> hosts(WorkloadSpec workload) {
        return layout.replicas().stream()
                .filter(each -> !each.isPending() && each.demand().group().equals(workload.name()))
                .map(each -> each.machine())
                .toList();
    }

    private List<Integer> others(WorkloadSpec workload) {
        Set<Integer> hosts = new TreeSet<>(hosts(workload));
        return IntStream.range(0, layout.machines().size())
                .boxed()
                .filter(node -> !hosts.contains(node))
                .toList();
    }

    /** Returns those of these nodes that would take a pod if they were empty. */
    private List<Integer> suitable(PodClass pod, List<Integer> nodes) {
        Set<Integer> refusing = new TreeSet<>(beside(Integer.MAX_VALUE).refusing(pod, nodes));
        return nodes.stream().filter(node -> !refusing.contains(node)).toList();
    }

    /** Adds pods of a workload until one is refused; empty if this many fit. Other workloads run only if it is not alone. */
    public Optional<Capacity> capacity(String workload, int wanted, boolean alone) {

        KubeScheduler scheduler = scheduler(other -> !alone && !other.workload().equals(workload));
        for (int pods = 0; pods < wanted; pods++) {
            int node = scheduler.schedule(running.get(workload), false);
            if (node == KubeScheduler.NOWHERE) {

                return Optional.of(new Capacity(pods, scheduler.failureClause()));
            }
            scheduler
                    .nodes()
                    .add(node, new PlacedPod((long) layout.replicas().size() + pods, running.get(workload), 0));
        }
        return Optional.empty();
    }

    /** Tries one more pod, or for a DaemonSet one on each of these nodes. */
    private Optional<String> refusal(KubeScheduler scheduler, PodClass pod, List<Integer> ifGlobal) {
        if (daemonSets.contains(pod.workload())) {
            return scheduler.refusing(pod, ifGlobal).isEmpty() ? Optional.empty() : Optional.of(scheduler.reasons());
        }
        return scheduler.schedule(pod, false) == KubeScheduler.NOWHERE
                ? Optional.of(scheduler.failureClause())
                : Optional.empty();
    }

    private KubeScheduler beside(int lowest) {
        return schedulers.computeIfAbsent(
                lowest, any -> scheduler(pod -> pod.terms().priority() >= lowest));
    }

    private KubeScheduler scheduler(Predicate<PodClass> stays) {
        NodeTable nodes = new NodeTable(layout.machines());
        KubeScheduler scheduler = SchedulerPlacer.scheduler(nodes, KubernetesOptions.DEFAULT, new Simulation(1));
        for (int id = 0; id < layout.replicas().size(); id++) {
            var replica = layout.replicas().get(id);
            PodClass pod = running.get(replica.demand().group());
            if (!replica.isPending() && stays.test(pod)) {
                nodes.add(replica.machine(), new PlacedPod(id, pod, 0));
            }
        }
        return scheduler;
    }
}
