package dev.drydock.report.chart;

import dev.drydock.record.Estimate;
import dev.drydock.record.FaultBand;
import dev.drydock.record.SeriesPoint;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.stats.Digits;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The short form in which a page holds the data of its charts; {@code data.js} restores it. What is equal for all rows is
 * written once, lists of rows become lists of columns, times get the precision that charts show, and what is empty is
 * left out.
 */
final class PageJson {
    /** The latencies of an interval are those of few operations, so that more digits would mean nothing. */
    private static final MathContext OF_INTERVALS = new MathContext(3);

    /** Tooltips show four digits. */
    private static final MathContext SHOWN = new MathContext(4);

    private static final MathContext OF_DISTRIBUTIONS = new MathContext(6);
    /** In the order of {@code data.js}. */
    private static final List<Lanes.State> STATES = List.of(Lanes.State.values());

    private static final int MILLIS = 6;
    private static final long MICRO = 1_000;

    private PageJson() {}

    /** Returns JSON that is safe inside a script element, because it contains no {@code <}. */
    static String of(PageData data) {
        return JsonText.inScript(JsonMap.filled(
                "served", data.served(),
                "places", data.places(),
                "tracks", data.tracks().stream().map(PageJson::track).toList(),
                "variants", data.variants().stream().map(PageJson::variant).toList(),
                "distributions",
                        data.distributions().stream()
                                .map(PageJson::distribution)
                                .toList()));
    }

    /** Latencies are in milliseconds, by kind of operation. */
    private static Object variant(PageData.Variant variant) {
        SortedMap<String, List<BigDecimal>> percentiles = new TreeMap<>();
        variant.percentiles()
                .forEach((operation, points) -> percentiles.put(
                        operation,
                        points.stream().map(point -> millis(point.nanos())).toList()));
        SortedMap<String, List<List<BigDecimal>>> spreads = new TreeMap<>();
        variant.spreads()
                .forEach((operation, all) -> spreads.put(
                        operation, all.stream().map(PageJson::spread).toList()));
        return JsonMap.filled(
                "label",
                variant.label(),
                "trials",
                variant.trials().stream().map(PageJson::trial).toList(),
                "percentiles",
                percentiles,
                "spreads",
                spreads);
    }

    /** Returns a row of a percentile with its mean and interval. */
    private static List<BigDecimal> spread(Curves.Spread spread) {
        Estimate mean = spread.mean();
        return List.of(
                BigDecimal.valueOf(spread.percentile()), millis(mean.value()), millis(mean.low()), millis(mean.high()));
    }

    private static Object trial(PageData.Trial trial) {
        return JsonMap.filled(
                "number", trial.number(),
                "again", trial.again(),
                "traceHash", trial.traceHash(),
                "endNanos", trial.endNanos(),
                "broken", trial.broken(),
                "moments", trial.moments(),
                "lanes", trial.lanes().stream().map(PageJson::lane).toList(),
                "remarks", remarks(trial.remarks()),
                "faults", trial.faults().stream().map(PageJson::fault).toList(),
                "series", series(trial.series(), trial.refused()),
                "replicas",
                        trial.replicas().stream()
                                .map(each -> JsonMap.filled("workload", each.workload(), "points", each.points()))
                                .toList());
    }

    private static List<Object> fault(FaultBand band) {
        return List.of(band.what(), band.fromNanos(), band.untilNanos(), band.isOfOperator());
    }

    private static List<List<Object>> remarks(List<Lanes.Remark> remarks) {
        return remarks.stream()
                .map(remark -> List.<Object>of(remark.timeNanos(), remark.text()))
                .toList();
    }

    /**
     * Returns the states of a node, each until the next begins: the time in microseconds since the state before began, the
     * position in {@link Lanes.State} as a digit, and the increase of the term.
     */
    private static Object lane(Lanes.Lane lane) {
        StringBuilder states = new StringBuilder();
        lane.segments().forEach(segment -> states.append(STATES.indexOf(segment.state())));
        return JsonMap.filled(
                "node", lane.node(),
                "from", steps(lane.segments(), segment -> segment.fromNanos() / MICRO),
                "states", states.toString(),
                "terms", steps(lane.segments(), Lanes.Segment::term),
                "remarks", remarks(lane.remarks()));
    }

    /** Returns the differences between successive values; the first counts from 0. */
    private static <T> List<Long> steps(List<T> rows, ToLongFunction<T> value) {
        List<Long> steps = new ArrayList<>();
        long before = 0;
        for (T row : rows) {
            long now = value.applyAsLong(row);
            steps.add(now - before);
            before = now;
        }
        return steps;
    }

    /**
     * Returns the columns of a series of equal intervals; latencies are in milliseconds. What held up the slowest operations
     * of some intervals is in {@code delays}, each text once; {@code delay} has the position of an interval's text from 1, or
     * 0 if it has none.
     */
    private static Object series(List<SeriesPoint> points, List<Long> refused) {
        if (points.isEmpty()) {
            return null;
        }
        long every = points.size() == 1
                ? 0
                : points.get(1).fromNanos() - points.get(0).fromNanos();
        List<String> delays = points.stream()
                .map(SeriesPoint::delay)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return JsonMap.filled(
                "every",
                every,
                "ok",
                counts(points, SeriesPoint::ok),
                "failed",
                column(IntStream.range(0, points.size())
                        .mapToObj(i -> points.get(i).failed() - refused.get(i))
                        .toList()),
                "refused",
                column(refused),
                "unknown",
                counts(points, SeriesPoint::unknown),
                "p50",
                latencies(points, SeriesPoint::p50Nanos),
                "p99",
                latencies(points, SeriesPoint::p99Nanos),
                "max",
                latencies(points, SeriesPoint::maxNanos),
                "delays",
                delays,
                "delay",
                counts(points, point -> 1 + delays.indexOf(Objects.requireNonNullElse(point.delay(), ""))));
    }

    /** Returns a column; empty if it has only zeros. */
    private static List<Long> counts(List<SeriesPoint> points, ToLongFunction<SeriesPoint> count) {
        return column(points.stream().map(count::applyAsLong).toList());
    }

    private static List<Long> column(List<Long> column) {
        return column.stream().allMatch(each -> each == 0) ? List.of() : column;
    }

    private static List<BigDecimal> latencies(List<SeriesPoint> points, ToLongFunction<SeriesPoint> latency) {
        return points.stream()
                .map(point -> rounded(BigDecimal.valueOf(latency.applyAsLong(point), MILLIS), OF_INTERVALS))
                .toList();
    }

    /** Times are in milliseconds. */
    private static Object track(TrackChart chart) {
        return JsonMap.of(
                "title",
                chart.title(),
                "unit",
                chart.unit().name(),
                "curves",
                chart.curves().stream()
                        .map(curve -> curve.stream()
                                .map(point ->
                                        List.of(millis(point[0]), rounded(BigDecimal.valueOf(point[1]), OF_INTERVALS)))
                                .toList())
                        .toList());
    }

    private static Object distribution(PageData.Distribution distribution) {
        return JsonMap.filled(
                "title", distribution.title(),
                "unit", distribution.unit().name(),
                "curves", distribution.curves().stream().map(PageJson::curve).toList());
    }

    private static List<List<BigDecimal>> curve(List<Curves.CdfPoint> points) {
        return points.stream()
                .map(point -> List.of(
                        rounded(BigDecimal.valueOf(point.value()), OF_DISTRIBUTIONS),
                        rounded(BigDecimal.valueOf(point.share()), OF_DISTRIBUTIONS)))
                .toList();
    }

    private static BigDecimal millis(double nanos) {
        return rounded(BigDecimal.valueOf(nanos).movePointLeft(MILLIS), SHOWN);
    }

    private static BigDecimal rounded(BigDecimal value, MathContext digits) {
        return Digits.rounded(value, digits).stripTrailingZeros();
    }
}
