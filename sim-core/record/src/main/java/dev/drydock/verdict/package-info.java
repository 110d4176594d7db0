/**
 * Decides what a record shows: whether a bound holds, whether a run passes, and which variant is better. Every command,
 * JUnit and the page ask these classes; {@code report} puts their answers into words.
 *
 * <p>{@code BoundJudge} judges a bound, {@code RunVerdict} a run and {@code UpdateVerdict} an update. {@code Ranking}
 * and {@code Stars} choose the winner, after each variant's {@code Drawback}; the test of a difference is
 * {@code stats.MeanDifference}. {@code Bottleneck} finds what limits a group, and {@code Peak} how much it can carry.
 *
 * <p>{@code MeasureOrder} chooses the measures that matter. {@code SweptAxis} and {@code LoadCurves} find a sweep's curves.
 *
 * <p>{@code Blame} and {@code Delay} choose the causes that explain losses and latency. {@code CauseRules} and
 * {@code CaveatRules} return findings, and {@code Selection} chooses those that an answer gives.
 */
package dev.drydock.verdict;
