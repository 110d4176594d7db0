package dev.drydock.orchestrator.kube.scheduling;

import java.util.List;

/** A plugin that refuses nodes. */
public interface Filter extends Plugin {

    /** Prepares for a pod, before the first node is checked; returns false if no node can be refused. */
    default boolean prepare(PodClass pod, NodeTable nodes) {
        return true;
    }

    /** Returns why a node is refused, in the scheduler's words, or null if it is accepted. */
    String refuses(PodClass pod, NodeInfo node);

    /** Returns all reasons why a node is refused. */
    default List<String> reasons(PodClass pod, NodeInfo node) {
        return List.of(refuses(pod, node));
    }

    /** True if the removal of other pods could make a refused node acceptable. */
    default boolean isResolvable(PodClass pod, NodeInfo node) {
        return true;
    }

    /**
     * True if a pod that this plugin refused should be tried again after a change of the cluster (the plugin's
     * EventsToRegister and their QueueingHintFn).
     */
    boolean isWorthRetrying(PodClass pod, ClusterEvent event);
}
