/**
 * Wording shared by all forms of reports: quantities, titles of measures, outcomes.
 *
 * <p>{@code Quantities} formats numbers, and {@code RunOutcome} puts the outcome into words.
 */
package dev.drydock.report.wording;
