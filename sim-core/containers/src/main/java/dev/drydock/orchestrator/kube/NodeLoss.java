package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.KubeNode;
import dev.drydock.orchestrator.kube.scheduling.KubeScheduler;
import dev.drydock.orchestrator.kube.scheduling.NodeTable;
import dev.drydock.orchestrator.kube.scheduling.PlacedPod;
import dev.drydock.orchestrator.kube.scheduling.Preemption;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lets the scheduler place the pods of lost nodes, and then restores the layout. A pod's id is its index in the layout. */
final class NodeLoss {
    private static final Taint LOST = new Taint(KubeNode.UNREACHABLE, "", Taint.Effect.NO_SCHEDULE);

    private final ContainerLayout layout;
    private final KubeScheduler scheduler;
    private final Set<String> daemonSets;
    private final Set<String> deployments;
    private final NodeTable nodes;
    private final Preemption preemption;
    private final Map<Integer, List<PlacedPod>> before = new TreeMap<>();
    private int lowestPriority = Integer.MAX_VALUE;

    NodeLoss(ContainerLayout layout, KubeScheduler scheduler, Set<String> daemonSets, Set<String> deployments) {
        this.layout = layout;
        this.scheduler = scheduler;
        this.daemonSets = daemonSets;
        this.deployments = deployments;
        nodes = scheduler.nodes();
        preemption = new Preemption(scheduler, pod -> List.of(), new Simulation(1).stream("preemption"));
        for (int node = 0; node < nodes.size(); node++) {
            for (PlacedPod pod : nodes.podsOn(node)) {
                scheduler.volumes().next(ordinal(pod));
                scheduler.volumes().bind(pod.kind(), nodes.node(node));
                lowestPriority = Math.min(lowestPriority, pod.kind().terms().priority());
            }
        }
    }

    /** Counts the lost and preempted pods that find no node, except those of DaemonSets. */
    int unplaceable(List<Integer> lost) {
        List<PlacedPod> waiting = new ArrayList<>();
        Map<Integer, Long> limits = new TreeMap<>();
        for (int node : lost) {
            waiting.addAll(remember(node));
            nodes.clear(node);
            // No kubelet confirms their end, so they still count for the affinity of their replacements.
            remember(node).stream()
                    .filter(pod -> deployments.contains(pod.kind().workload()))
                    .forEach(pod -> nodes.add(node, new PlacedPod(pod.id(), pod.kind(), 0, true)));
            nodes.state(node, List.of(LOST), false);
            // Some pods tolerate every taint.
            limits.put(node, nodes.limitPods(node, 0));
        }
        do {
            waiting.removeIf(pod -> daemonSets.contains(pod.kind().workload()));
        } while (placeSome(waiting));
        limits.forEach(nodes::limitPods);
        before.forEach((node, pods) -> {
            nodes.clear(node);
            nodes.state(node, layout.machines().get(node).taints(), false);
            pods.forEach(pod -> nodes.add(node, pod));
        });
        before.clear();
        return waiting.size();
    }

    /** Tries each pod once. Returns true if one got a node, which may satisfy the affinity or spread of another. */
    private boolean placeSome(List<PlacedPod> waiting) {
        List<PlacedPod> queue = waiting.stream()
                .sorted(Comparator.comparingLong(
                        pod -> -(long) pod.kind().terms().priority()))
                .toList();
        waiting.clear();
        Set<String> refused = new TreeSet<>();
        boolean any = false;
        for (PlacedPod pod : queue) {
            boolean hopeless = refused.contains(pod.kind().workload())
                    && pod.kind().terms().claims().isEmpty();
            int node = hopeless ? KubeScheduler.NOWHERE : nodeFor(pod, waiting);
            if (node == KubeScheduler.NOWHERE) {
                refused.add(pod.kind().workload());
                waiting.add(pod);
            } else {
                remember(node);
                nodes.add(node, pod);
                any = true;
            }
        }
        return any;
    }

    private int nodeFor(PlacedPod pod, List<PlacedPod> waiting) {
        scheduler.volumes().next(ordinal(pod));
        int node = scheduler.schedule(pod.kind(), false);
        if (node != KubeScheduler.NOWHERE || pod.kind().terms().priority() == lowestPriority) {
            return node;
        }
        return preemption
                .find(pod.id(), pod.kind())
                .map(found -> {
                    remember(found.node());
                    found.victims().forEach(victim -> nodes.remove(found.node(), victim));
                    waiting.addAll(found.victims());
                    return found.node();
                })
                .orElse(node);
    }

    private List<PlacedPod> remember(int node) {
        return before.computeIfAbsent(node, any -> List.copyOf(nodes.podsOn(node)));
    }

    private int ordinal(PlacedPod pod) {
        return layout.replicas().get((int) pod.id()).demand().replica();
    }
}
