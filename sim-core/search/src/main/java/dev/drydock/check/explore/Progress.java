package dev.drydock.check.explore;

/**
 * How far a search has come.
 *
 * @param states number of distinct states
 * @param waiting number of those whose moves have not been tried
 * @param steps number of moves that were tried
 * @param depth all schedules with up to this number of steps have been checked
 */
public record Progress(long states, long waiting, long steps, int depth) {}
