package dev.drydock.scenario.data;

import dev.drydock.scenario.data.ColumnFacts.Kind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measured times, in nanoseconds.
 *
 * @param nanos in the order of the file
 * @param counts how often each time was measured; if empty, each counts once
 */
public record MeasuredTimes(List<Long> nanos, List<Long> counts) {
    private static final Set<String> COUNTS =
            Set.of("count", "counts", "frequency", "frequencies", "freq", "weight", "weights", "occurrences");
    /** Words in column names that may denote counts, or other properties of a request. */
    private static final Pattern MAY_COUNT = Pattern.compile(
            "(?i)(.*[^a-z])?(n|num|number|count|counts|freq|frequency|weight|share|shares|probability|prob|hits|samples|requests)"
                    + "([^a-z].*)?");

    private static final Set<String> PERCENTILES = Set.of(
            "percentile",
            "percentiles",
            "quantile",
            "quantiles",
            "pct",
            "pctl",
            "percent",
            "percentage",
            "percentageserved");
    private static final Set<String> CUMULATIVE = Set.of(
            "le", "cdf", "ecdf", "cumulative", "cumulativecount", "cumulativeshare", "cumulativepercent", "totalcount");
    private static final long LARGEST_SUM = 1L << 53;

    /**
     * Column settings from the scenario file.
     *
     * @param column of the times
     * @param unit of numbers without one, in nanoseconds
     * @param count the column that says how often each time was measured, as a number or a share
     * @param series one of several in the file
     */
    public record Named(
            Optional<String> column, Optional<Long> unit, Optional<String> count, Optional<String> series) {}

    /**
     * Reads the times from a histogram, a table or a log; errors are {@link IllegalArgumentException}s with a sentence
     * for the user.
     *
     * @param sign the decimal sign of a table, if the user set it
     */
    public static MeasuredTimes of(DataFile file, Named named, Optional<DecimalSign> sign) {
        if (named.column().isEmpty()) {
            HaproxyLog.refuseWithoutTimers(file);
        }
        List<String> wanted =
                Stream.concat(named.column().stream(), named.count().stream()).toList();
        return Histograms.read(file, wanted, named)
                .orElseGet(() -> Table.read(file, wanted, sign, table -> of(table, named)));
    }

    static MeasuredTimes of(Table table, Named named) {
        Optional<LoadTool> tool = LoadTool.of(table);
        if (named.count().isEmpty() && tool.isEmpty() && !table.isLog()) {
            refuseSummary(table);
        }
        Column times = column(table, named);
        Optional<Column> weights = named.count().map(table::column).or(() -> counts(table, times));
        Durations durations = new Durations(
                table,
                times,
                named.unit().or(() -> tool.flatMap(it -> it.unit(times))),
                "add 'unit: 1ms' beside 'file:'");
        Optional<Durations> amounts = weights.map(column -> Durations.ofAmounts(table, column));
        List<Long> nanos = new ArrayList<>();
        List<BigDecimal> each = new ArrayList<>();
        Failures failures = new Failures(table);
        Requests.each(table, named.series(), List.of(times), row -> {
            nanos.add(durations.nanos(row));
            failures.add(row, nanos.getLast());
            amounts.ifPresent(amount -> each.add(amount.share(row)));
        });
        failures.note();
        if (weights.isEmpty() && named.column().isEmpty() && !table.isLog()) {
            refuseHistogram(table, times, nanos);
        }
        return new MeasuredTimes(nanos, whole(table, each));
    }

    /** Finds the column of times. */
    static Column column(Table table, Named named) {
        return named.column()
                .map(table::column)
                .or(() -> Log.work(table))
                .or(() -> LoadTool.of(table).map(it -> it.latency(table)))
                .or(() -> Log.duration(table))
                .orElseGet(() -> only(table, named.unit().isPresent()));
    }

    /** Finds the only column of times. */
    private static Column only(Table table, boolean hasUnit) {
        List<Column> all = table.columns();
        List<Column> filled = all.stream()
                .filter(column -> column.facts().values() > 0 && !(table.isLog() && Log.isOfDates(column)))
                .filter(column -> all.size() == 1 || !table.hasNames() || !column.numbersRows())
                .toList();
        List<Column> times = filled.stream().filter(MeasuredTimes::hasOwnUnit).toList();
        if (times.isEmpty() && table.isLog()) {
            times = Log.likelyDurations(filled);
            // A single object is the summary of a load test, whose duration is no latency.
            if (!hasUnit || times.isEmpty() || times.getFirst().facts().count(Kind.NUMBER) < 2) {
                throw Log.withoutDuration(table, filled);
            }
        }
        if (times.isEmpty() && (hasUnit || filled.size() == 1)) {
            times = filled.stream()
                    .filter(column -> column.facts().count(Kind.NUMBER) > 0 && !isOfCounts(column))
                    .filter(column -> filled.size() == 1 || !Times.areSinceEpoch(column))
                    .toList();
        }
        if (filled.isEmpty()) {
            return all.getFirst();
        }
        if (!table.hasNames() && filled.size() > 1) {
            throw table.wrong("has " + filled.size()
                            + " columns of numbers without names: add a first line that names them,"
                            + " such as latency,count, or keep one time per line")
                    .because("the columns must have names: add a first line such as timestamp,latency_ms");
        }
        if (times.size() == 1) {
            return times.getFirst();
        }
        List<Column> several = times.isEmpty() ? filled : times;
        String names = Table.listed(several.stream().map(Column::called).toList());
        DataFault fault = table.wrong((times.isEmpty()
                        ? "does not say which column contains times, and in which unit"
                        : "has several columns of times")
                + ": name one of " + names + ", as in { file: " + table.file() + ", column: "
                + several.getFirst().inScenario() + (times.isEmpty() ? ", unit: 1ms" : "") + " }");
        throw times.isEmpty() && !hasUnit
                ? table.data().withoutUnit(fault)
                : fault.because("the table must have one column of latencies, not " + times.size()
                        + ": give only that column a unit, as in latency_ms");
    }

    /** True if a column has durations with a unit. */
    static boolean hasOwnUnit(Column column) {
        return column.facts().count(Kind.DURATION) > 0 || (column.unit().isPresent() && !Times.areSinceEpoch(column));
    }

    /** True if the name of a column suggests counts, but may mean something else. */
    static boolean mayCount(Column column) {
        return column.facts().count(Kind.NUMBER) > 0
                && column.name().length() < 100
                && MAY_COUNT.matcher(column.name()).matches();
    }

    private static boolean isOfCounts(Column column) {
        return COUNTS.contains(column.name().toLowerCase(Locale.ROOT));
    }

    static Optional<Column> counts(Table table, Column times) {
        List<Column> found = table.columns().stream()
                .filter(column -> !table.isLog() && column != times && isOfCounts(column))
                .toList();
        if (found.size() > 1) {
            throw table.wrong("has several columns that may say how often each time was measured: name one of "
                            + found.stream().map(Column::called).collect(Collectors.joining(", ")) + " as 'count'")
                    .because("the table must have at most one column of counts: delete the others");
        }
        return found.stream().findFirst();
    }

    /** Rejects percentiles, because the distribution of the times between them is unknown. */
    private static void refuseSummary(Table table) {
        boolean counted = table.columns().stream().anyMatch(MeasuredTimes::isOfCounts);
        for (Column column : table.columns()) {
            String key = Cells.key(column.name());
            boolean percentiles = PERCENTILES.contains(key)
                    || column.facts().isOfPercentiles()
                    || (!table.hasNames() && column.facts().ascendsInPercent());
            if (CUMULATIVE.contains(key) || (percentiles && !counted && !isEveryPercent(column))) {
                throw summary(table, column);
            }
        }
    }

    /** All percentiles from 0 or 1 to 99 or 100, as {@code ab -e} writes them, are as good as a hundred samples. */
    private static boolean isEveryPercent(Column column) {
        return Cells.key(column.name()).equals("percentageserved")
                && column.facts().values() >= 100;
    }

    static DataFault summary(Table table, Column column) {
        return table.wrong("contains percentiles or other summaries (" + column.called()
                        + "), which do not show how the times are distributed: use the times themselves, times with"
                        + " their counts (latency,count), or { lognormal: { median: 1ms, p99: 8ms } }")
                .because(
                        "the rows must be requests, not percentiles, averages or sums: export single requests, or a histogram");
    }

    /**
     * Rejects ascending times beside a column that may contain counts: they are most likely a histogram, or
     * percentiles.
     */
    private static void refuseHistogram(Table table, Column times, List<Long> nanos) {
        for (int i = 1; i < nanos.size(); i++) {
            if (nanos.get(i) <= nanos.get(i - 1)) {
                return;
            }
        }
        for (Column column : table.columns()) {
            if (column != times && column.facts().ascendsInPercent()) {
                throw summary(table, column);
            }
            if (column != times && nanos.size() > 1 && mayCount(column)) {
                throw table.wrong("may give in column " + column.called()
                                + " how often each time was measured: if it does, add" + " 'count: "
                                + column.inScenario()
                                + "' beside 'file:', if not, 'column: " + times.inScenario() + "'")
                        .because("column " + (column.index() + 1)
                                + " may count requests: call it count if it does, or else delete it");
            }
        }
    }

    /** Converts shares to whole numbers in the same proportions. */
    private static List<Long> whole(Table table, List<BigDecimal> shares) {
        if (shares.isEmpty()) {
            return List.of();
        }
        int scale = shares.stream()
                .mapToInt(share -> share.stripTrailingZeros().scale())
                .max()
                .orElse(0);
        BigDecimal sum = shares.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        if (sum.signum() == 0) {
            throw table.data().refused("must have a count above 0: all counts are 0");
        }
        BigDecimal factor = BigDecimal.ONE.movePointRight(Math.max(0, scale));
        BigDecimal most = BigDecimal.valueOf(LARGEST_SUM).divide(sum, MathContext.DECIMAL64);
        BigDecimal times = factor.min(most);
        return shares.stream()
                .map(share -> share.multiply(times)
                        .setScale(0, RoundingMode.HALF_EVEN)
                        .longValueExact())
                .toList();
    }
}
