package dev.drydock.record;

/**
 * Number of a workload's replicas that served on a machine.
 *
 * @param before when the first change was requested; equal to {@code after} if there was none
 * @param after at the end of the load
 */
public record MachineReplicas(String workload, String machine, int before, int after) {}
