package dev.drydock.orchestrator.placement;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.RouteListener;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A workload under an orchestrator: its target state, its replicas and the progress of its update. */
final class ManagedWorkload {
    WorkloadSpec spec;
    int revision;
    List<ContainerSpec> before;
    RolloutStatus rollout = RolloutStatus.NONE;
    /** By replica number. */
    final List<Replica> replicas = new ArrayList<>();

    final Deque<Replica> toUpdate = new ArrayDeque<>();
    int updating;
    private final List<RouteListener> listeners = new ArrayList<>();
    private List<Container> routed = List.of();

    ManagedWorkload(WorkloadSpec spec) {
        this.spec = spec;
        this.before = spec.containers();
    }

    boolean isGlobal() {
        return spec.kind() == WorkloadSpec.Kind.GLOBAL;
    }

    boolean isReplaced() {
        return spec.kind() != WorkloadSpec.Kind.SINGLE;
    }

    int available() {
        return (int) replicas.stream().filter(Replica::isAvailable).count();
    }

    void listen(RouteListener listener) {
        listeners.add(listener);
        listener.routed(routed);
    }

    /** Updates the routes when the set of available replicas has changed. */
    void route() {
        List<Container> now = replicas.stream()
                .filter(replica -> replica.reportedAvailable && replica.stage == Replica.Stage.PLACED)
                .map(replica -> replica.containers.get(0))
                .toList();
        if (!now.equals(routed)) {
            routed = now;
            listeners.forEach(listener -> listener.routed(now));
        }
    }
}
