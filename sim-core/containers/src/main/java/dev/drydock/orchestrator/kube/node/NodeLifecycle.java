package dev.drydock.orchestrator.kube.node;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.ApiWatcher;
import dev.drydock.orchestrator.kube.api.ClusterPart;
import dev.drydock.orchestrator.kube.api.KubeNode;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.placement.RecoveryRule;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects unreachable nodes by their leases. If a lease is too old, the node and its pods become not ready. Such nodes
 * are tainted, at a limited rate per zone, and pods are deleted once their toleration of the taint has expired
 * (kubernetes/kubernetes, pkg/controller/nodelifecycle, pkg/controller/tainteviction). Only its kubelet ends a pod, so
 * deleted pods of an unreachable node remain until the node is back.
 */
public final class NodeLifecycle extends ClusterPart implements ApiWatcher {
    private static final int MONITOR = 0;
    private static final int TAINT = 1;
    private static final int EVICT = 2;
    /** Time between checks of the queue of nodes to taint (nodeEvictionPeriod). */
    private static final long TAINT_NANOS = 100_000_000L;

    private final SortedMap<String, Long> nextTaint = new TreeMap<>();
    private final List<Integer> toTaint = new ArrayList<>();
    /** Number of times each node has been tainted, so that evictions from an earlier taint are ignored. */
    private final int[] taintings;

    private boolean looks;

    /** Creates the controller and starts watching the API server. */
    public NodeLifecycle(ApiServer api) {
        super(api);
        this.taintings = new int[api.nodes().size()];
        api.watch(this);
    }

    /** Starts the periodic checks of leases. */
    public void start() {
        simulation.schedule(this, options.nodeMonitorPeriod().toNanos(), MONITOR, 0);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        switch (kind) {
            case MONITOR -> {
                simulation.schedule(this, options.nodeMonitorPeriod().toNanos(), MONITOR, 0);
                api.nodes().forEach(this::monitor);
                if (allAreGone()) {
                    api.nodes().stream().filter(KubeNode::isEvicting).forEach(this::spare);
                }
                scheduleTaints();
            }
            case TAINT -> {
                looks = false;
                taint();
            }
            default -> {
                Pod pod = (Pod) payload;
                if (taintings[pod.machine()] == argument
                        && api.node(pod.machine()).isEvicting()) {
                    evict(pod);
                }
            }
        }
    }

    private void monitor(KubeNode node) {
        // The grace counts from the check that saw the renewal, so it ends a whole number of periods after that.
        long period = options.nodeMonitorPeriod().toNanos();
        boolean isAlive = simulation.now() - node.renewedNanos()
                <= Math.ceilDiv(options.nodeMonitorGrace().toNanos(), period) * period;
        int machine = node.machine();
        if (isAlive && !node.isReady()) {
            course.machine(machine, "Ready");
            toTaint.remove(Integer.valueOf(machine));
            taintings[machine]++;
            if (node.isEvicting()) {
                api.evicting(machine, false);
            }
            api.ready(machine, true);
        } else if (!isAlive && node.isReady()) {
            course.machine(machine, "NotReady");
            api.ready(machine, false);
            api.podsOn(machine).forEach(api::unready);
            toTaint.add(machine);
        }
    }

    /** True if no node is ready. The controller then suspects its own connection, and evicts nothing. */
    private boolean allAreGone() {
        return api.nodes().stream().noneMatch(KubeNode::isReady);
    }

    /** Removes the taint of a node, until another node is ready again. */
    private void spare(KubeNode node) {
        taintings[node.machine()]++;
        api.evicting(node.machine(), false);
        toTaint.add(node.machine());
    }

    private void scheduleTaints() {
        if (!toTaint.isEmpty() && !looks) {
            looks = true;
            simulation.schedule(this, TAINT_NANOS, TAINT, 0);
        }
    }

    private void taint() {
        for (int machine : allAreGone() ? List.<Integer>of() : List.copyOf(toTaint)) {
            String zone = api.node(machine).spec().zone();
            double rate = ZoneState.of(api.nodes(), zone).rate(options.evictionsPerSecond(), size(zone));
            if (rate > 0 && simulation.now() >= nextTaint.getOrDefault(zone, 0L)) {
                nextTaint.put(zone, simulation.now() + (long) (1e9 / rate));
                toTaint.remove(Integer.valueOf(machine));
                evictPodsOf(machine);
            }
        }
        scheduleTaints();
    }

    private int size(String zone) {
        return (int) api.nodes().stream()
                .filter(node -> node.spec().zone().equals(zone))
                .count();
    }

    private void evictPodsOf(int machine) {
        taintings[machine]++;
        api.evicting(machine, true);
        api.podsOn(machine).forEach(this::evictLater);
    }

    @Override
    public void pod(Pod pod) {
        // A pod that was placed just before the taint.
        boolean late =
                pod.isPlaced() && !pod.isRemoved() && api.node(pod.machine()).isEvicting();
        if (late && pod.startedNanos() < 0) {
            evictLater(pod);
        }
    }

    private void evictLater(Pod pod) {
        OptionalLong after = toleration(pod);
        if (after.isPresent()) {
            simulation.schedule(this, after.getAsLong(), EVICT, taintings[pod.machine()], pod);
        }
    }

    /** Returns how long a pod tolerates an unreachable node; empty for ever. */
    private OptionalLong toleration(Pod pod) {
        if (api.workload(pod.workload()).kind() == Kind.GLOBAL) {
            return OptionalLong.empty();
        }
        return RecoveryRule.toleration(
                pod.template().terms(), options.tolerationSeconds().toNanos());
    }

    private void evict(Pod pod) {
        if (!pod.isEnding() && !pod.isRemoved()) {
            course.remark(
                    pod.workload(),
                    "pod " + pod.name() + " is deleted for its node "
                            + api.node(pod.machine()).spec().name() + " is unreachable");
            api.delete(pod);
        }
    }
}
