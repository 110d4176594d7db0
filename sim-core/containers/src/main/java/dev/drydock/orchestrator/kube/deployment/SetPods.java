package dev.drydock.orchestrator.kube.deployment;

import dev.drydock.orchestrator.kube.api.Pod;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** The pods of one ReplicaSet, counted as they are written, so that its status takes no visit of every pod. */
final class SetPods {
    private final Set<Pod> active = new LinkedHashSet<>();
    /** Active pods that are placed, by machine. */
    private final Map<Integer, Set<Pod>> byMachine = new LinkedHashMap<>();
    /** Active pods that are not placed, running and ready. */
    private final Set<Pod> unsettled = new LinkedHashSet<>();
    /** Pods that are neither finished nor removed; terminating ones included. */
    private final Set<Pod> unfinished = new LinkedHashSet<>();
    /** Active pods that are ready. */
    private final Map<Pod, Ready> ready = new LinkedHashMap<>();
    /** Those of them that were not available at the last status, or have become ready since. */
    private final TreeSet<Ready> waiting = new TreeSet<>();
    /** Those of them that no status has seen. */
    private final TreeSet<Ready> unseen = new TreeSet<>();

    private long lastMinReadyNanos;

    private record Ready(long since, long pod) implements Comparable<Ready> {
        @Override
        public int compareTo(Ready that) {
            return since != that.since ? Long.compare(since, that.since) : Long.compare(pod, that.pod);
        }
    }

    /** Takes note of a pod that was created or has changed. */
    void written(Pod pod) {
        include(active, pod, pod.isActive());
        if (pod.isPlaced()) {
            include(byMachine.computeIfAbsent(pod.machine(), machine -> new LinkedHashSet<>()), pod, pod.isActive());
        }
        boolean settled = pod.isPlaced() && pod.phase() == Pod.Phase.RUNNING && pod.isReady();
        include(unsettled, pod, pod.isActive() && !settled);
        include(unfinished, pod, !pod.isFinished() && !pod.isRemoved());
        Ready now = pod.isActive() && pod.isReady() ? new Ready(pod.status().readySince(), pod.uid()) : null;
        Ready before = now == null ? ready.remove(pod) : ready.put(pod, now);
        if (before != null && now != null && before.since() == now.since()) {
            return;
        }
        if (before != null) {
            waiting.remove(before);
            unseen.remove(before);
        }
        if (now != null) {
            waiting.add(now);
            unseen.add(now);
        }
    }

    private static void include(Set<Pod> set, Pod pod, boolean member) {
        if (member) {
            set.add(pod);
        } else {
            set.remove(pod);
        }
    }

    /** Returns the number of pods that count for the ReplicaSet. */
    int active() {
        return active.size();
    }

    /** Returns a view of the active pods on each machine. */
    Map<Integer, Set<Pod>> byMachine() {
        return byMachine;
    }

    /** Returns a view of the active pods that are not placed, running and ready. */
    Set<Pod> unsettled() {
        return unsettled;
    }

    /** True if a pod is neither finished nor gone, even if it is terminating. */
    boolean anyUnfinished() {
        return !unfinished.isEmpty();
    }

    /**
     * Returns the status at a time that is not before that of the last call.
     *
     * @param due gets, at least once, each future time at which a pod becomes available
     */
    ReplicaSet.Status status(long minReadyNanos, long nowNanos, LongConsumer due) {
        if (minReadyNanos != lastMinReadyNanos) {
            lastMinReadyNanos = minReadyNanos;
            waiting.addAll(ready.values());
            unseen.addAll(ready.values());
        }
        while (!waiting.isEmpty() && waiting.first().since() + minReadyNanos <= nowNanos) {
            unseen.remove(waiting.pollFirst());
        }
        while (!unseen.isEmpty()) {
            due.accept(unseen.pollFirst().since() + minReadyNanos);
        }
        return new ReplicaSet.Status(active.size(), ready.size(), ready.size() - waiting.size());
    }
}
