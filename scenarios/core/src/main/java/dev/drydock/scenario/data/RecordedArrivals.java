package dev.drydock.scenario.data;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Recorded arrivals of requests, sorted by time.
 *
 * @param atNanos arrival times
 * @param workNanos the work of each request; empty if it was not requested
 */
public record RecordedArrivals(List<Long> atNanos, List<Long> workNanos) {
    private static final double LONGEST = 0x1p61;
    /** A prime, so that multiples of a unit do not share a remainder. */
    private static final int RECENT = 8191;

    private static final long HALF_A_DAY = 12 * 3_600_000_000_000L;
    private static final Set<String> TIME = Set.of(
            "time",
            "timestamp",
            "datetime",
            "ts",
            "at",
            "when",
            "start",
            "started",
            "starttime",
            "arrival",
            "arrived",
            "arrivaltime");

    /** How to compute the work of a request from columns. */
    public record Work(
            @About(value = "Columns of numbers.", example = "[tokens]")
            List<String> columns,

            @About(
                    value = "Work per unit of each column. Only columns of times need none: 12.5ms, or numbers below a"
                            + " name such as work_ms.",
                    byDefault = "[]",
                    unit = Unit.NANOS)
            List<Long> perUnit,

            @About(value = "Added to the work of each request.", byDefault = "0s", unit = Unit.NANOS)
            long plus) {
        public Work {
            if (columns.isEmpty() || (!perUnit.isEmpty() && columns.size() != perUnit.size())) {
                throw new IllegalArgumentException("perUnit must have as many elements as columns");
            }
        }
    }

    /** A column of work with its time per unit. */
    private record Part(Durations column, Optional<Long> perUnit) {
        long nanos(Row row) {
            if (perUnit.isEmpty() || column.hasOwnUnit(row)) {
                return column.nanos(row);
            }
            double nanos = column.amount(row) * perUnit.get();
            if (nanos > LONGEST) {
                throw new IllegalArgumentException("the work of a request is too large to simulate");
            }
            return Math.round(nanos);
        }
    }

    /**
     * Settings from the scenario file.
     *
     * @param time the column of times; if empty, the first one that contains times
     * @param unit of its numbers, in nanoseconds
     * @param series the metric of k6, the kind of JMeter's rows, or the backend of a proxy
     * @param spread how to place arrivals that have the same time
     */
    public record Named(
            Optional<String> time,
            Optional<Long> unit,
            Optional<Work> work,
            Optional<String> series,
            Optional<Spread> spread) {}

    /** Reads arrival times as times since the start of the run. For dates, the first one is the start. */
    public static RecordedArrivals fromStart(DataFile file) {
        Named nothing =
                new Named(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        return read(file, nothing, Optional.empty(), false);
    }

    /** Reads arrival times relative to the first one, which is the start of the run. */
    public static RecordedArrivals fromFirst(DataFile file, Named named, Optional<DecimalSign> sign) {
        return read(file, named, sign, true);
    }

    private static RecordedArrivals read(DataFile file, Named named, Optional<DecimalSign> sign, boolean fromFirst) {
        Histograms.refuseAsArrivals(file);
        List<String> wanted = Stream.concat(
                        named.time().stream(), named.work().stream().flatMap(it -> it.columns().stream()))
                .toList();
        return Table.read(file, wanted, sign, table -> read(table, named, table.columns(), fromFirst));
    }

    /** Reads a table. Unless its format or the user names the column of times, that is one of the candidates. */
    static RecordedArrivals read(Table table, Named named, List<Column> candidates, boolean fromFirst) {
        Optional<Work> work = named.work();
        Optional<LoadTool> tool = LoadTool.of(table);
        Column column = named.time()
                .map(table::column)
                .or(() -> tool.map(it -> it.time(table)))
                .orElseGet(() -> table.isLog() ? Log.time(table) : first(table, candidates));
        Times times = new Times(table, column, named.unit().or(() -> tool.flatMap(it -> it.unit(column))));
        List<Part> parts = parts(table, work);
        Optional<ToLongFunction<Row>> took = sinceArrival(table, column);
        LongStream.Builder at = LongStream.builder();
        LongStream.Builder works = LongStream.builder();
        LongStream.Builder taken = LongStream.builder();
        long[] last = {Long.MIN_VALUE};
        List<Column> needed = work.stream()
                .flatMap(it -> it.columns().stream())
                .map(table::column)
                .toList();
        Requests.each(table, named.series(), needed, row -> {
            long nanos = times.nanos(row);
            if (nanos == last[0] && times.isDay(row)) {
                throw new DataFault(
                        column.called() + " has dates without times, so the order of arrivals within a day"
                                + " is unknown: set 'time' to a column with times",
                        "a date must have its time of day in the same column");
            }
            if (nanos < last[0] && last[0] - nanos > HALF_A_DAY && times.areClocks(row)) {
                throw new DataFault(
                        "times must not go back, as to '" + row.of(column) + "' here:"
                                + " write times with their dates, such as 2024-03-07 09:15:00",
                        "times that pass midnight must have their dates");
            }
            last[0] = nanos;
            at.add(nanos);
            took.ifPresent(it -> taken.add(it.applyAsLong(row)));
            if (!parts.isEmpty()) {
                works.add(parts.stream()
                        .mapToLong(part -> part.nanos(row))
                        .reduce(work.get().plus(), Math::addExact));
            }
        });
        long[] arrivals = at.build().toArray();
        CoarseClock.mend(table.data(), arrivals, named.spread(), column.facts().count(ColumnFacts.Kind.DURATION) == 0);
        long[] earlier = taken.build().toArray();
        for (int i = 0; i < earlier.length; i++) {
            arrivals[i] -= earlier[i];
        }
        return of(table, arrivals, works.build().toArray(), fromFirst || times.areDates() || took.isPresent());
    }

    /** k6 and nginx record when a request ended: returns how long before that it arrived, if the file says so. */
    private static Optional<ToLongFunction<Row>> sinceArrival(Table table, Column time) {
        Optional<LoadTool> k6 = LoadTool.of(table).filter(tool -> tool.isK6() && tool.time(table) == time);
        return k6.map(tool -> tool.latency(table))
                .or(() -> Log.duration(table).filter(it -> it.unit().isPresent() && Log.isEnd(time)))
                .map(column -> {
                    Durations durations = new Durations(table, column, k6.flatMap(tool -> tool.unit(column)), "");
                    return row -> Cells.isMissing(row.of(column)) ? 0 : durations.nanos(row);
                });
    }

    private static RecordedArrivals of(Table table, long[] at, long[] works, boolean fromFirst) {
        int[] order = order(at);
        long start = fromFirst && at.length > 0 ? at[order[0]] : 0;
        if (at.length > 0 && (double) at[order[at.length - 1]] - start > LONGEST) {
            throw table.data().refused("has times too far apart to simulate: look for a wrong date");
        }
        return new RecordedArrivals(
                boxed(Arrays.stream(order).mapToLong(row -> at[row] - start)),
                works.length == 0 ? List.of() : shared(Arrays.stream(order).mapToLong(row -> works[row])));
    }

    /** Returns the indexes in the order of their times, and of the file for equal times, without boxing millions. */
    private static int[] order(long[] at) {
        long[] sorted = at.clone();
        Arrays.sort(sorted);
        int[] order = new int[at.length];
        int[] taken = new int[at.length];
        for (int i = 0; i < at.length; i++) {
            int first = 0;
            for (int end = at.length; first < end; ) {
                int middle = (first + end) >>> 1;
                if (sorted[middle] < at[i]) {
                    first = middle + 1;
                } else {
                    end = middle;
                }
            }
            order[first + taken[first]++] = i;
        }
        return order;
    }

    private static List<Long> boxed(LongStream values) {
        return values.boxed().collect(Collectors.toUnmodifiableList());
    }

    /** Boxes values that often repeat, such as whole milliseconds, with one object for most repetitions. */
    private static List<Long> shared(LongStream values) {
        Long[] recent = new Long[RECENT];
        return values.mapToObj(value -> {
                    int slot = (int) Math.abs(value % RECENT);
                    if (recent[slot] == null || recent[slot] != value) {
                        recent[slot] = value;
                    }
                    return recent[slot];
                })
                .collect(Collectors.toUnmodifiableList());
    }

    /** The first column with numbers or times that does not number the rows, or one whose name indicates times. */
    private static Column first(Table table, List<Column> candidates) {
        List<Column> filled = candidates.stream()
                .filter(column -> column.facts().mayBeOfValues())
                .filter(column -> !table.hasNames() || table.columns().size() == 1 || !column.numbersRows())
                .toList();
        if (!table.hasNames() && filled.size() > 1 && filled.getFirst().facts().count(ColumnFacts.Kind.NUMBER) > 0) {
            throw table.wrong(
                    "has " + filled.size() + " columns of numbers without names: add a first line that names them,"
                            + " or add 'time: 1' beside 'file:' if the first is the time");
        }
        return filled.stream()
                .filter(column -> TIME.contains(Cells.key(column.name())))
                .findFirst()
                .or(() -> filled.stream().findFirst())
                .orElse(candidates.getFirst());
    }

    private static List<Part> parts(Table table, Optional<Work> work) {
        List<Part> parts = new ArrayList<>();
        if (work.isPresent()) {
            List<Long> perUnit = work.get().perUnit();
            for (int i = 0; i < work.get().columns().size(); i++) {
                Column column = table.column(work.get().columns().get(i));
                Optional<Long> unit = LoadTool.of(table)
                        .filter(tool -> tool.latency(table) == column)
                        .flatMap(tool -> tool.unit(column));
                parts.add(new Part(
                        new Durations(table, column, unit, "add 'perUnit: [1ms]' beside 'columns:'"),
                        perUnit.isEmpty() ? Optional.empty() : Optional.of(perUnit.get(i))));
            }
        }
        return parts;
    }
}
