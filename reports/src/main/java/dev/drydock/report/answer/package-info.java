/**
 * The answer of a run in one sentence, for the top of pages and terminals.
 *
 * <p>{@code verdict.Questions} finds what is asked, {@code verdict.Selection} chooses the findings, and {@code FindingWords}
 * puts them into words. {@code CauseAnswer}, {@code BottleneckAnswer}, {@code CurveAnswer} and {@code PeakAnswer}
 * describe a cause, a group's limit, a sweep's curves and the highest throughput.
 */
package dev.drydock.report.answer;
