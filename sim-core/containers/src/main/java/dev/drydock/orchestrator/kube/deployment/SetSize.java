package dev.drydock.orchestrator.kube.deployment;

/**
 * Size of a ReplicaSet.
 *
 * @param replicas wanted pods (spec)
 * @param available available pods (status)
 */
public record SetSize(int replicas, int available) {}
