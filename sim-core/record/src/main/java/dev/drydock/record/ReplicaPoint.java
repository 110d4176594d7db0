package dev.drydock.record;

/**
 * Numbers of replicas of a workload from a point in time on.
 *
 * @param wanted the number requested by the user or an autoscaler
 * @param available the number that the orchestrator considers available
 * @param serving the number that receive requests and would answer them
 */
public record ReplicaPoint(long timeNanos, String workload, int wanted, int available, int serving) {}
