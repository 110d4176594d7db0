package dev.drydock.orchestrator.deployment;

/**
 * The replicas of a workload at the end of the load.
 *
 * @param mostServing the most that ever served at once
 * @param wasComplete true if all wanted ones have served at some time
 * @param wasDown true if none served at some time after that
 */
record ReplicaCounts(String workload, int wanted, int serving, int mostServing, boolean wasComplete, boolean wasDown) {}
