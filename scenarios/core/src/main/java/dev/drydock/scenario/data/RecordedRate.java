package dev.drydock.scenario.data;

import dev.drydock.protocol.text.TimeText;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The requests per second in a table or a log of latencies. */
final class RecordedRate {
    private static final long SECOND = 1_000_000_000L;

    private RecordedRate() {}

    /**
     * Returns the rate; empty if the table does not show it.
     *
     * @param needed if false, timestamps that cannot be read are no error
     */
    static Optional<Double> of(Table table, Column latency, boolean needed) {
        boolean ofTool = LoadTool.of(table).isPresent() || table.proxy().isPresent();
        Optional<Column> counts = MeasuredTimes.counts(table, latency);
        List<Column> others =
                table.columns().stream().filter(column -> column != latency).toList();
        if (!ofTool && counts.isEmpty()) {
            others.stream()
                    .filter(MeasuredTimes::mayCount)
                    .findFirst()
                    .ifPresent(column -> doubt(
                            table,
                            "column " + (column.index() + 1)
                                    + " may count requests. If so, call it count, in a CSV file"));
        } else if (counts.isPresent() && Cells.key(latency.name()).contains("total")) {
            doubt(table, "totals beside a count may be sums of many latencies");
        }
        List<Column> dates = others.stream().filter(Log::isOfDates).toList();
        if (dates.isEmpty() && !ofTool) {
            return Optional.empty();
        }
        try {
            List<Long> at = arrivals(table, dates, counts.isPresent() ? Spread.NONE : Spread.EVEN);
            // With a count, each timestamp stands for a period, including the last.
            List<Long> times = counts.isPresent() ? at.stream().distinct().toList() : at;
            long step = ofTool ? 0 : step(times);
            double paused = step > 0
                    ? (double) (times.getLast() - step * (times.size() - 1))
                    : Pauses.total(times.stream().mapToLong(Long::longValue).toArray());
            if (needed && paused > Pauses.NOTED * times.getLast().doubleValue()) {
                table.data()
                        .note(
                                "finds no request for " + TimeText.rounded(paused) + " in "
                                        + table.data().quoted() + ", so the rate may be too low; --rate sets it",
                                "export one period");
            }
            if (counts.isPresent()) {
                return total(table, counts.get())
                        .flatMap(total -> perSecond(times).map(rate -> rate * total / times.size()));
            }
            if (step > 0) {
                doubt(table, "they are evenly spaced, like the averages or percentiles of a dashboard");
            }
            return perSecond(at);
        } catch (DataFault e) {
            if (needed) {
                throw e.because(e.reason().orElse("the timestamps must be valid") + "; or give the load with --rate");
            }
            return Optional.empty();
        }
    }

    private static List<Long> arrivals(Table table, List<Column> dates, Spread spread) {
        RecordedArrivals.Named named = new RecordedArrivals.Named(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                table.proxy().map(any -> "all"),
                Optional.of(spread));
        // How arrivals are spread does not matter to their rate.
        return table.data()
                .withoutNotes(() -> RecordedArrivals.read(table, named, dates, true))
                .atNanos();
    }

    private static Optional<Double> perSecond(List<Long> at) {
        return Optional.of(at.getLast()).filter(span -> span > 0).map(span -> (at.size() - 1) * 1e9 / span);
    }

    /** Adds up counts; empty for weights and shares, which do not say how many requests there were. */
    private static Optional<Double> total(Table table, Column counts) {
        Durations amounts = Durations.ofAmounts(table, counts);
        double[] sum = {0};
        table.each(row -> {
            double count = amounts.share(row).doubleValue();
            sum[0] += count == Math.rint(count) && !row.of(counts).endsWith("%") ? count : Double.NaN;
        });
        return Optional.of(sum[0])
                .filter(total ->
                        Double.isFinite(total) && !Cells.key(counts.name()).startsWith("weight"));
    }

    /** Returns the time between most rows, if it is the same and at least a second; otherwise 0. */
    private static long step(List<Long> at) {
        long[] steps = IntStream.range(1, at.size())
                .mapToLong(i -> at.get(i) - at.get(i - 1))
                .sorted()
                .toArray();
        long median = steps.length < 2 ? 0 : steps[steps.length / 2];
        return median >= SECOND
                        && 3
                                        * Arrays.stream(steps)
                                                .filter(step -> step == median)
                                                .count()
                                >= 2L * steps.length
                ? median
                : 0;
    }

    private static void doubt(Table table, String why) {
        table.data()
                .note(
                        "takes the rows of " + table.data().quoted() + " for single requests, but " + why,
                        "export single requests");
    }
}
