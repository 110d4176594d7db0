package dev.drydock.scenario.data;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The latency of one service in a histogram, a log or a table. Unlike work, it includes the time in a proxy's queue.
 *
 * @param backend as the log of a proxy names it; otherwise empty
 * @param nanos equally likely times
 * @param perSecond empty unless the file says when requests arrived
 */
@SuppressWarnings("ArrayRecordComponent") // A log has millions of times.
public record RecordedLatency(String backend, double[] nanos, Optional<Double> perSecond) {
    /** Number of times that represent a histogram. */
    private static final int POINTS = 20_000;

    /** Returns true if a file begins like a histogram or a log. */
    public static boolean isIn(String start) {
        return Histograms.isIn(start) || Log.of(DataFile.of("", start)).isPresent();
    }

    /**
     * Reads each backend of a proxy's log, or else the whole file; the series of a metric are added up.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    public static List<RecordedLatency> of(DataFile file) {
        if (Histograms.isIn(file.start())) {
            Optional<String> series = Optional.of("{}").filter(all -> PrometheusBuckets.isIn(file.start()));
            return List.of(new RecordedLatency("", times(file, series), Optional.empty()));
        }
        if (Log.of(file).flatMap(Log::proxy).isPresent()) {
            return Table.read(file, List.of(), Optional.empty(), RecordedLatency::byBackend);
        }

        boolean timed = Table.read(file, List.of(), Optional.empty(), table -> {
            if (table.columns().stream().anyMatch(column -> column.name().matches(BucketTable.BOUND))) {
                throw file.refused(
                        "must begin with the names of two columns, such as le,count, if it has cumulative buckets");
            }
            return LoadTool.of(table).isPresent() || table.columns().stream().anyMatch(Log::isOfDates);
        });
        double[] times = times(file, Optional.empty());
        return List.of(new RecordedLatency("", times, timed ? rate(file, Optional.empty()) : Optional.empty()));
    }

    private static List<RecordedLatency> byBackend(Table table) {
        Optional<String> all = Optional.of("all");
        Column backend = table.column(ProxyLog.BACKEND);
        Column work = table.column(ProxyLog.WORK);
        List<Durations> parts = Stream.concat(Stream.of(work), table.find("Tw").stream())
                .map(column -> new Durations(table, column, Optional.empty(), ""))
                .toList();
        Map<String, DoubleStream.Builder> times = new TreeMap<>();
        Requests.each(
                table,
                all,
                List.of(work),
                row -> times.computeIfAbsent(row.of(backend), any -> DoubleStream.builder())
                        .add(parts.stream()
                                .mapToDouble(part -> (double) part.nanos(row))
                                .sum()));
        Map<String, Integer> arrived = new TreeMap<>();
        Requests.each(table, all, row -> arrived.merge(row.of(backend), 1, Integer::sum));
        int total = arrived.values().stream().mapToInt(Integer::intValue).sum();
        Optional<Double> rate = rate(table.data(), all);
        return times.entrySet().stream()
                .map(each -> new RecordedLatency(
                        each.getKey(),
                        each.getValue().build().toArray(),
                        rate.map(whole -> whole * arrived.get(each.getKey()) / total)))
                .toList();
    }

    private static Optional<Double> rate(DataFile file, Optional<String> series) {
        RecordedArrivals.Named named = new RecordedArrivals.Named(
                Optional.empty(), Optional.empty(), Optional.empty(), series, Optional.of(Spread.EVEN));
        // How arrivals are spread does not matter to their rate.
        List<Long> at = RecordedArrivals.fromFirst(file.withOwnNotes(), named, Optional.empty())
                .atNanos();
        return Optional.of(at.getLast()).filter(span -> span > 0).map(span -> (at.size() - 1) * 1e9 / span);
    }

    private static double[] times(DataFile file, Optional<String> series) {
        MeasuredTimes times = MeasuredTimes.of(
                file,
                new MeasuredTimes.Named(Optional.empty(), Optional.empty(), Optional.empty(), series),
                Optional.empty());
        if (times.counts().isEmpty()) {
            return times.nanos().stream().mapToDouble(Long::doubleValue).toArray();
        }
        SortedMap<Long, Long> counts = new TreeMap<>();
        for (int i = 0; i < times.nanos().size(); i++) {
            counts.merge(times.nanos().get(i), times.counts().get(i), Long::sum);
        }
        double total = counts.values().stream().mapToDouble(Long::doubleValue).sum();
        double[] points = new double[POINTS];
        double below = 0;
        for (Map.Entry<Long, Long> each : counts.entrySet()) {
            int from = (int) Math.round(POINTS * below / total);
            below += each.getValue().doubleValue();
            Arrays.fill(
                    points,
                    from,
                    (int) Math.round(POINTS * below / total),
                    each.getKey().doubleValue());
        }
        file.wideBuckets().ifPresent(buckets -> buckets.smooth(points));
        return points;
    }
}
