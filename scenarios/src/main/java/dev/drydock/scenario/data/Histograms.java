package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;

/** Recognises the files that are histograms rather than tables or logs. */
final class Histograms {
    private Histograms() {}

    /**
     * Reads a histogram; empty if the file is none, or if the user named other columns of it.
     *
     * @param columns that the user named
     */
    static Optional<MeasuredTimes> read(DataFile file, List<String> columns, MeasuredTimes.Named named) {
        String start = file.start();
        if (PercentileOutput.isIn(start)
                && columns.stream()
                        .map(Cells::key)
                        .allMatch(key -> key.startsWith("value") || key.equals("totalcount"))) {
            return Optional.of(PercentileOutput.read(file, named.unit(), named.series()));
        }
        if (IntervalLog.isIn(start) && columns.isEmpty()) {
            return Optional.of(IntervalLog.read(file, named.unit(), named.series()));
        }
        if (PrometheusBuckets.isIn(start)) {
            if (!columns.isEmpty()) {
                throw file.wrong("has metrics of Prometheus, not columns: choose a metric with 'series', and remove"
                        + " 'column' and 'count'");
            }
            return Optional.of(PrometheusBuckets.read(file, named.unit(), named.series()));
        }
        if (PercentileOutput.isMissingIn(start)) {
            throw file.wrong("has only a summary by wrk, which does not show how the times are distributed: use the"
                    + " output of wrk2 with --latency, or { lognormal: { median: 1ms, p99: 8ms } }");
        }
        return Optional.empty();
    }

    /** Rejects a histogram where arrivals are expected. */
    static void refuseAsArrivals(DataFile file) {
        String start = file.start();
        if (PercentileOutput.isIn(start) || IntervalLog.isIn(start) || PrometheusBuckets.isIn(start)) {
            throw file.wrong("has histograms, which do not say when requests arrived: use it as { empirical: "
                    + file.name() + " }, and a log or a rate for the arrivals");
        }
    }
}
