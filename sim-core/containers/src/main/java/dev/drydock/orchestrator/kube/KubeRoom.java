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
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Asks Kubernetes' scheduler which further pods fit beside those of a layout. */
public final class KubeRoom implements UpdateRoom {
    private static final int ANY_NODE = -1;

    private final ContainerLayout layout;
    private final Map<String, PodTemplate> templates = new TreeMap<>();
    private final Map<String, PodClass> running = new TreeMap<>();

    /** By the lowest priority of the pods that stay on their nodes. */
    private final Map<Integer, KubeScheduler> schedulers = new TreeMap<>();

    /** Takes a layout with the workloads that it has placed. */
    public KubeRoom(ContainerLayout layout, List<WorkloadSpec> workloads) {
        this.layout = layout;
        for (WorkloadSpec each : workloads) {
            templates.put(each.name(), Derivation.template(each));
            running.put(each.name(), SchedulerPlacer.kind(each.name(), each.kind(), 1, templates.get(each.name())));
        }
    }

    /** How many pods of a workload fit, and the scheduler's reason against the next one. */
    public record Capacity(int pods, String reason) {}

    @Override
    public Optional<String> refusal(WorkloadSpec workload) {
        PodClass pod = SchedulerPlacer.kind(workload.name(), workload.kind(), 2, templates.get(workload.name()));
        if (workload.kind() != Kind.GLOBAL) {
            return refusal(pod, attempt(pod, ANY_NODE));
        }
        // What even an empty node refuses here, such as a cordon, the controller tolerates.
        return layout.replicas().stream()
                .filter(each -> !each.isPending() && each.demand().group().equals(workload.name()))
                .map(each -> attempt(pod, each.machine()))
                .filter(attempt -> refusal(Integer.MAX_VALUE, attempt).isEmpty())
                .flatMap(attempt -> refusal(pod, attempt).stream())
                .findFirst();
    }

    @Override
    public Optional<PendingReason> pending(WorkloadSpec workload) {
        PodClass pod = running.get(workload.name());
        PodClass small =
                new PodClass(pod.workload(), pod.labels(), Resources.NONE, pod.scored(), pod.images(), pod.terms());
        IntStream nodes = workload.kind() != Kind.GLOBAL
                ? IntStream.of(ANY_NODE)
                : IntStream.range(0, layout.machines().size())
                        .filter(node -> layout.on(node).stream()
                                .noneMatch(each -> each.demand().group().equals(workload.name())))
                        .filter(node ->
                                refusal(Integer.MAX_VALUE, attempt(small, node)).isEmpty());
        return nodes.boxed()
                .findFirst()
                .flatMap(node -> refusal(Integer.MIN_VALUE, attempt(pod, node))
                        .map(why -> new PendingReason(
                                why,
                                refusal(Integer.MIN_VALUE, attempt(small, node)).isEmpty())));
    }

    private ToIntFunction<KubeScheduler> attempt(PodClass pod, int node) {
        return scheduler -> node == ANY_NODE
                ? scheduler.schedule(pod, true)
                : scheduler.scheduleOn(layout.replicas().size(), pod, node, true);
    }

    /** Adds pods of a workload until one is refused; empty if this many fit. Other workloads run only if it is not alone. */
    public Optional<Capacity> capacity(String workload, int wanted, boolean alone) {
        NodeTable nodes = new NodeTable(layout.machines());
        KubeScheduler scheduler =
                scheduler(nodes, other -> !alone && !other.workload().equals(workload));
        for (int pods = 0; pods < wanted; pods++) {
            int node = scheduler.schedule(running.get(workload), false);
            if (node == KubeScheduler.NOWHERE) {
                scheduler.schedule(running.get(workload), true);
                return Optional.of(new Capacity(pods, scheduler.failure()));
            }
            nodes.add(node, new PlacedPod((long) layout.replicas().size() + pods, running.get(workload), 0));
        }
        return Optional.empty();
    }

    private Optional<String> refusal(PodClass pod, ToIntFunction<KubeScheduler> attempt) {
        return refusal(Integer.MIN_VALUE, attempt)
                .filter(why -> !pod.terms().preempts()
                        || refusal(pod.terms().priority(), attempt).isPresent());
    }

    private Optional<String> refusal(int lowest, ToIntFunction<KubeScheduler> attempt) {
        KubeScheduler scheduler = schedulers.computeIfAbsent(
                lowest,
                any -> scheduler(
                        new NodeTable(layout.machines()), pod -> pod.terms().priority() >= lowest));
        return attempt.applyAsInt(scheduler) == KubeScheduler.NOWHERE
                ? Optional.of(scheduler.failure())
                : Optional.empty();
    }

    private KubeScheduler scheduler(NodeTable nodes, Predicate<PodClass> stays) {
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
