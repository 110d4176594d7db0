package dev.drydock.record.files;

/**
 * Names a stored trial.
 *
 * @param series a hash of everything but the number that its result depends on
 * @param number from 1
 */
public record TrialKey(long series, int number) {}
