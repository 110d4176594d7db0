package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;

/** Recognises the files that are histograms rather than tables or logs. */
final class Histograms {
    /** What load tools print by default, known by two texts. */
    private record Summary(String tool, String words, String moreWords, String instead) {}

    private static final List<Summary> SUMMARIES = List.of(
            new Summary("wrk", "Thread Stats", "Requests/sec", "the output of wrk2 with --latency"),
            new Summary("hey or oha", "Response time histogram:", "Slowest:", "the output of hey -o csv"),
            new Summary("ab", "Concurrency Level:", "Time taken for tests:", "the file of ab -g"),
            new Summary("vegeta", "Bucket  ", "  Histogram", "the output of vegeta encode"),
            new Summary("vegeta", "Latencies ", "[total, rate", "the output of vegeta encode"),
            new Summary("k6", "http_req_duration", "p(95)\":", "the file of k6 --out csv"),
            new Summary("k6", "http_req_duration.", "p(95)=", "the file of k6 --out csv"));

    private Histograms() {}

    static boolean isIn(String start) {
        return PercentileOutput.isIn(start) || IntervalLog.isIn(start) || PrometheusBuckets.isIn(start);
    }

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
        if (PrometheusBuckets.isIn(start) && (columns.isEmpty() || !BucketTable.isIn(start))) {
            if (!columns.isEmpty()) {
                throw file.wrong("has metrics of Prometheus, not columns: choose a metric with 'series', and remove"
                        + " 'column' and 'count'");
            }
            return Optional.of(PrometheusBuckets.read(file, named.unit(), named.series()));
        }
        return Optional.empty();
    }

    /** Rejects a histogram where arrivals are expected. */
    static void refuseAsArrivals(DataFile file) {
        if (isIn(file.start())) {
            throw file.wrong("has histograms, which do not say when requests arrived: use it as { empirical: "
                    + file.name() + " }, and a log or a rate for the arrivals");
        }
    }

    /** Rejects the summaries of known tools, with the option that gives their single requests. */
    static void refuseSummary(DataFile file) {
        String start = file.start();
        for (Summary summary : SUMMARIES) {
            if (start.contains(summary.words()) && start.contains(summary.moreWords())) {
                throw Formats.notRead(
                        file.name(),
                        "it has only a summary by " + summary.tool() + ", which does not show the single requests; use "
                                + summary.instead() + ", or { lognormal: { median: 1ms, p99: 8ms } } for their times");
            }
        }
    }
}
