package dev.drydock.report.monitor;

import dev.drydock.record.monitor.Metric;
import java.util.List;
import java.util.function.LongToDoubleFunction;

/**
 * A metric with one set of labels over the time of a trial.
 *
 * @param labels names and values in turn, without those of the trial
 * @param lines what one moment is written as: one line, or several for a summary
 * @param fromNanos when the record first knows it
 * @param untilNanos when the record stops knowing it
 */
record Signal(Metric metric, List<String> labels, List<Line> lines, long fromNanos, long untilNanos) {
    /**
     * One time series.
     *
     * @param suffix of the metric's name
     * @param labels further names and values
     * @param value by the time since the start of the trial
     */
    record Line(String suffix, List<String> labels, LongToDoubleFunction value) {}

    /** Returns a gauge or a counter that is known throughout. */
    static Signal of(Metric metric, LongToDoubleFunction value, String... labels) {
        return new Signal(metric, List.of(labels), List.of(new Line("", List.of(), value)), 0, Long.MAX_VALUE);
    }

    Signal until(long nanos) {
        return new Signal(metric, labels, lines, fromNanos, nanos);
    }

    Signal from(long nanos) {
        return new Signal(metric, labels, lines, nanos, untilNanos);
    }
}
