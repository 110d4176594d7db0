package dev.drydock.orchestrator.kube.scheduling;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Nodes reserved for pods: other pods were preempted there, and the pod will go there once those have ended
 * (pkg/scheduler/backend/queue/nominator.go).
 */
public final class Nominations {
    private final SortedMap<Long, Nominated> pods = new TreeMap<>();

    private record Nominated(int node, PlacedPod pod) {}

    /** Reserves a node for a pod. Pods of lower priority lose their reservation of it, because they may not fit. */
    public void add(long id, PodClass kind, int node) {
        int priority = kind.terms().priority();
        pods.values().removeIf(each -> each.node == node && each.pod.priority() < priority);
        pods.put(id, new Nominated(node, new PlacedPod(id, kind, 0)));
    }

    /** Removes the reservation of a pod; returns true if there was one. */
    public boolean remove(long id) {
        return pods.remove(id) != null;
    }

    /** Returns the node reserved for a pod. */
    public OptionalInt of(long id) {
        Nominated own = pods.get(id);
        return own == null ? OptionalInt.empty() : OptionalInt.of(own.node);
    }

    /** Returns the pods with a reservation on a node that count as if they were there, for a pod of this priority. */
    List<PlacedPod> aheadOf(long id, int priority, int node) {
        if (pods.isEmpty()) {
            return List.of();
        }
        List<PlacedPod> ahead = new ArrayList<>();
        for (Nominated each : pods.values()) {
            if (each.node == node && each.pod.id() != id && each.pod.priority() >= priority) {
                ahead.add(each.pod);
            }
        }
        return ahead;
    }
}
