package dev.drydock.record;

/**
 * A trial that has been simulated and checked, as a run merges it.
 *
 * @param id of the order that it answers
 */
public record TrialResult(TrialId id, CheckedTrial trial) {}
