/**
 * The variants of a sweep as numbers, axes and lines, from which tables, figures and sentences are made.
 *
 * <p>{@code SweepFigures} has the figures over each {@code verdict.SweptAxis}, and {@code report.figure} lays them out.
 * {@code TableMeasures} separates the measures that are always 0 from the others of a table.
 */
package dev.drydock.report.sweep;
