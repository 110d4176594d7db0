package dev.drydock.check.schedule;

/**
 * What a {@link Reducer} has left of a schedule.
 *
 * @param minimal true if no single event can be left out; false if the budget ran out before that was shown
 * @param work number of events that were performed to find it
 */
public record Reduction(Failure failure, boolean minimal, long work) {}
