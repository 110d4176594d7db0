package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.placement.Taint;
import java.util.List;
import java.util.SortedMap;

/** A change of the cluster that may allow a pending pod to be scheduled (pkg/scheduler/framework/events.go). */
public sealed interface ClusterEvent {

    /** A pod has been bound to a node. */
    record PodAssigned(PodClass pod) implements ClusterEvent {}

    /** A pod that was bound to a node has finished or is gone; terminating pods do not count. */
    record PodDeleted(PodClass pod) implements ClusterEvent {}

    /** The taints of a node have changed; a cordoned node has the taint {@code node.kubernetes.io/unschedulable}. */
    record TaintsChanged(SortedMap<String, String> labels, List<Taint> before, List<Taint> now)
            implements ClusterEvent {}
}
