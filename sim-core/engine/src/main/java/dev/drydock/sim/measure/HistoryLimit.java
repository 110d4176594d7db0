package dev.drydock.sim.measure;

import dev.drydock.record.RunningCheck;

/**
 * What becomes of the history of a long trial.
 *
 * @param operations a trial with more than this number is long; at least 1
 * @param piece number of operations between two checks of a long trial; at least 1
 * @param check receives all operations of a long trial
 * @param whole the most operations of a history that is kept whole; of a longer one, only the first {@code operations} are kept
 */
public record HistoryLimit(int operations, int piece, RunningCheck check, int whole) {}
