package dev.drydock.orchestrator.kube.api;

/** Receives changes in the API server, after the delay of a write and a watch. */
public interface ApiWatcher {

    /** A pod was created, placed, deleted or removed, or its status changed. */
    default void pod(Pod pod) {}

    /** A node's readiness, cordon or eviction state changed. */
    default void node(KubeNode node) {}

    /** The specification of a workload changed. */
    default void workload(Workload workload) {}
}
