package dev.drydock.scenario.data;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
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

    /** Words in the name of a column that summarises many requests. In brackets, min is a unit; q12 is a query. */
    private static final Pattern SUMMARY =
            Pattern.compile("(?i)(?<![a-z\\d])((t?p|pct)[(_]?\\d\\d|q[(_]?([27]5|50|9\\d)|\\d\\d(th| ?%)"
                    + "|(percentile|quantile|sum|avg|average|mean|median|max|maximum|minimum|min(?![)\\]]))(?![a-z]))");

    /** Returns true if a file begins like a histogram or a log. */
    public static boolean isIn(String start) {
        return Histograms.isIn(start) || Log.of(DataFile.of("", start)).isPresent();
    }

    /**
     * Reads each backend of a proxy's log, or else the whole file; the series of a metric are added up.
     *
     * @param unit in nanoseconds, for a file that gives none
     * @param needsRate if false, timestamps that cannot be read are no error
     * @throws IllegalArgumentException with a sentence for the user
     */
    public static List<RecordedLatency> of(DataFile file, Optional<Long> unit, boolean needsRate) {
        if (unit.isPresent() && !lacksUnit(file.withOwnNotes())) {
            file.note("uses the unit that " + file.quoted() + " gives, not --unit", "remove the option");
            return read(file, Optional.empty(), needsRate);
        }
        return read(file, unit, needsRate);
    }

    private static boolean lacksUnit(DataFile file) {
        try {
            read(file, Optional.empty(), false);
        } catch (DataFault e) {
            if (!file.lacksUnit()) {
                throw e;
            }
        }
        return file.lacksUnit();
    }

    private static List<RecordedLatency> read(DataFile file, Optional<Long> unit, boolean needsRate) {
        Optional<String> series = Optional.of("{}").filter(all -> PrometheusBuckets.isIn(file.start()));
        MeasuredTimes.Named named = new MeasuredTimes.Named(Optional.empty(), unit, Optional.empty(), series);
        HaproxyLog.refuseWithoutTimers(file);
        return Histograms.read(file, List.of(), named)
                .map(times -> List.of(new RecordedLatency("", points(file, times), Optional.empty())))
                .orElseGet(() -> Table.read(
                        file,
                        List.of(),
                        Optional.empty(),
                        table -> table.proxy().isPresent()
                                ? byBackend(table, needsRate)
                                : List.of(whole(table, named, needsRate))));
    }

    private static RecordedLatency whole(Table table, MeasuredTimes.Named named, boolean needsRate) {
        if (table.columns().stream().anyMatch(column -> column.name().matches(BucketTable.BOUND))) {
            throw table.data()
                    .refused(
                            "must begin with the names of two columns, such as le,count, if it has cumulative buckets");
        }
        List<Column> timed =
                table.columns().stream().filter(MeasuredTimes::hasOwnUnit).toList();
        if (!timed.isEmpty() && timed.stream().allMatch(RecordedLatency::isSummary)) {
            throw MeasuredTimes.summary(table, timed.getFirst());
        }
        double[] times = points(table.data(), MeasuredTimes.of(table, named));
        Column latency = MeasuredTimes.column(table, named);
        if (isSummary(latency)) {
            throw MeasuredTimes.summary(table, latency);
        }
        return new RecordedLatency("", times, RecordedRate.of(table, latency, needsRate));
    }

    private static boolean isSummary(Column column) {
        return SUMMARY.matcher(column.name().replaceAll("([a-z])([A-Z])", "$1 $2"))
                .find();
    }

    private static List<RecordedLatency> byBackend(Table table, boolean needsRate) {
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
        Optional<Double> rate = RecordedRate.of(table, work, needsRate);
        return times.entrySet().stream()
                .map(each -> new RecordedLatency(
                        each.getKey(),
                        each.getValue().build().toArray(),
                        rate.map(whole -> whole * arrived.get(each.getKey()) / total)))
                .toList();
    }

    private static double[] points(DataFile file, MeasuredTimes times) {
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
