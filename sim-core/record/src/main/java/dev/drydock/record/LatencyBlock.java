package dev.drydock.record;

import org.HdrHistogram.Histogram;

/**
 * Latencies of the operations of one kind that were due to start in one part of a trial. Comparing the parts shows how
 * much of a figure is chance if there are few trials.
 *
 * @param variant index of the variant in the run
 * @param trial number of the trial, from 1
 * @param number number of the part, from 0
 * @param latencies in nanoseconds
 */
public record LatencyBlock(int variant, int trial, String kind, int number, Histogram latencies) {}
