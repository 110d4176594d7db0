package dev.drydock.scenario.data;

import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A file with one record per line and no heading. Its fields become the columns of a table. */
final class Log {
    /** How nginx writes durations: seconds with three decimals. */
    static final Pattern NGINX_SECONDS = Pattern.compile("\\d{1,9}\\.\\d{3}");

    /** The field with the duration of a request. */
    static final String REQUEST_TIME = "request_time";

    private static final Pattern NGINX_DURATION = Pattern.compile("(.*\\.)?(request_time|upstream_\\w+_time|u[chr]t)");
    private static final Pattern DURATION = Pattern.compile("(?i).*(duration|latency|elapsed).*");
    private static final Pattern MAYBE_DURATION = Pattern.compile("(?i).*(time|took|dur|delay|wait|lat|rtt).*|rt");

    /** The finest first. */
    private static final List<String> TIMES =
            List.of("msec", "time", "time_iso8601", "time_local", "timestamp", "@timestamp", "ts");

    private static final int MOST_FIELDS = 256;
    private static final int MOST_PROPOSED = 8;

    /** Splits lines into named values. */
    interface Format {
        /** Passes on the name and value of each field; false if the line is not a record. */
        boolean split(String line, BiConsumer<String, String> field);

        /** What a line must be, for messages. */
        String record();

        /** True if a line is no record, but something else that the program writes into a sound log. */
        default boolean isNotice(String line) {
            return false;
        }
    }

    private final DataFile file;
    private final Format format;
    private final Map<String, Integer> fields = new LinkedHashMap<>();
    /** The first value of each field that is not missing. */
    private final List<String> examples = new ArrayList<>();

    private boolean noted;

    private Log(DataFile file, Format format) {
        this.file = file;
        this.format = format;
    }

    /** Recognises JSON lines, the logs of proxies, and access logs. */
    static Optional<Log> of(DataFile file) {
        List<String> start = file.start()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .limit(1000)
                .toList();
        return JsonLines.of(start)
                .map(json -> EnvoyLog.orOther(json, start))
                .or(() -> ProxyLog.ofText(start))
                .or(() -> AccessLog.of(start))
                .map(format -> new Log(file, format));
    }

    /** The format, if it is that of a proxy. */
    Optional<ProxyLog> proxy() {
        return format instanceof ProxyLog proxy ? Optional.of(proxy) : Optional.empty();
    }

    /** The work in the log of a proxy, with a note that says which of its timers that is. */
    static Optional<Column> work(Table table) {
        return table.proxy().map(proxy -> {
            table.data()
                    .note(
                            "takes " + proxy.work(table.data().quoted()),
                            "confirm that with 'column: " + ProxyLog.WORK + "' beside 'file:', or name another timer ("
                                    + timers(table, proxy) + ")");
            return table.column(ProxyLog.WORK);
        });
    }

    /** Lists the timers of a proxy, its work first. */
    static String timers(Table table, ProxyLog proxy) {
        return Table.listed(Stream.concat(
                        Stream.of(ProxyLog.WORK),
                        table.columns().stream()
                                .filter(column -> proxy.isTimer(column.name()))
                                .map(Column::called))
                .distinct()
                .toList());
    }

    /** The field of a log with the duration of each request. */
    static Optional<Column> duration(Table table) {
        return table.find(REQUEST_TIME).filter(column -> table.isLog());
    }

    /**
     * Returns the error for a log in which no field is known to be the duration. It proposes only fields whose names
     * suggest one: any other may be a size or a port.
     *
     * @param filled the fields with numbers
     */
    static IllegalArgumentException withoutDuration(Table table, List<Column> filled) {
        List<Column> possible = filled.stream()
                .filter(column -> DURATION.matcher(column.name()).matches()
                        || MAYBE_DURATION.matcher(column.name()).matches())
                .toList();
        Optional<Column> likely = likelyDurations(filled).stream().findFirst();
        if (likely.isPresent()) {
            return table.data()
                    .withoutUnit(table.wrong(
                            "does not give the unit of " + likely.get().called() + ": write { file: " + table.file()
                                    + ", column: " + likely.get().inScenario() + ", unit: 1s } if it is in seconds"));
        }
        return table.wrong("does not say how long its requests took: add $request_time (nginx) or %D (Apache) to the"
                        + " format of the log, or use the default format of HAProxy (option httplog) or Envoy. If "
                        + (possible.isEmpty()
                                ? "a field"
                                : Nearest.oneOf(possible.stream()
                                        .limit(MOST_PROPOSED)
                                        .map(Column::called)
                                        .toList()))
                        + " is that time, add 'column:' and 'unit:' beside 'file:'")
                .because(
                        "the log must say how long its requests took: add rt=$request_time (nginx) or option httplog (HAProxy)");
    }

    /** Returns the fields whose names say that they are durations. */
    static List<Column> likelyDurations(List<Column> fields) {
        return fields.stream()
                .filter(column -> DURATION.matcher(column.name()).matches())
                .toList();
    }

    /** The field of a log with the time of each request: dates with a usual name, or the only dates. */
    static Column time(Table table) {
        List<Column> dates = table.columns().stream().filter(Log::isOfDates).toList();
        List<Column> usual =
                TIMES.stream().flatMap(name -> table.find(name).stream()).toList();
        // A collector of logs may add its own time to that of a proxy.
        Stream<Column> ofProxy =
                table.proxy().isPresent() ? Column.named("start_time", dates).stream() : Stream.empty();
        return Stream.concat(ofProxy, usual.stream())
                .filter(Log::isOfDates)
                .findFirst()
                .or(() -> dates.stream().findFirst().filter(column -> dates.size() == 1))
                .or(() -> usual.stream().findFirst())
                .orElseThrow(() -> table.wrong("does not say which field is the time of a request: add 'time:' beside"
                                + " 'file:' with one of "
                                + Table.listed(table.columns().stream()
                                        .map(Column::called)
                                        .toList()))
                        .because("the log must have one field of dates, or one called time"));
    }

    /** True if a field has dates, or numbers as large as times since 1970. */
    static boolean isOfDates(Column column) {
        return column.facts().count(ColumnFacts.Kind.MOMENT) > 0
                || column.facts().least() > Times.YEAR_2010;
    }

    /** True if nginx would write the end of a request into this field. */
    static boolean isEnd(Column time) {
        // A field of an access log that has only a number is $msec or $time_iso8601.
        return TIMES.contains(time.name()) || time.name().matches("\\d+");
    }

    /** Visits the records. The first pass finds the fields, and notes the lines that are not records. */
    void each(Consumer<Row> visitor) {
        int[] skipped = new int[2];
        List<String> cells = new ArrayList<>();
        BiConsumer<String, String> field = (name, value) -> put(cells, name, value);
        file.lines((number, line) -> {
            cells.clear();
            if (format.split(line, field)) {
                visitor.accept(new Row(number, cells.toArray(new String[0])));
            } else if (line.length() > 1
                    && !line.startsWith("#")
                    && !line.startsWith("```")
                    && !format.isNotice(line)
                    && skipped[0]++ == 0) {
                skipped[1] = number;
            }
        });
        if (!noted && skipped[0] > 0) {
            file.note(
                    "ignores line " + skipped[1] + " of " + file.quoted()
                            + (skipped[0] > 1 ? " and " + (skipped[0] - 1) + " more" : "") + ": not " + format.record(),
                    "repair or delete such lines");
        }
        noted = true;
    }

    private void put(List<String> cells, String name, String value) {
        Integer index = fields.get(name);
        if (index == null) {
            if (fields.size() == MOST_FIELDS) {
                return;
            }
            index = fields.size();
            fields.put(name, index);
            examples.add("");
        }
        while (cells.size() <= index) {
            cells.add("");
        }
        cells.set(index, value);
        if (examples.get(index).isEmpty() && !Cells.isMissing(value)) {
            examples.set(index, value);
        }
    }

    /** The names of the fields found so far, with the units that nginx and proxies are known to use. */
    Heading heading() {
        String[] names = fields.keySet().toArray(new String[0]);
        String[] units = new String[names.length];
        for (int i = 0; i < names.length; i++) {
            boolean mayBeDuration = format instanceof AccessLog
                    || NGINX_DURATION.matcher(names[i]).matches();
            boolean seconds =
                    mayBeDuration && NGINX_SECONDS.matcher(examples.get(i)).matches();
            // Despite its name, $msec counts seconds since 1970.
            units[i] = seconds || (names[i].equals("msec") && examples.get(i).contains(".")) ? "s" : "";
            if (format instanceof ProxyLog proxy && proxy.isTimer(names[i])) {
                units[i] = "ms";
            }
        }
        return new Heading(Optional.of(new Row(0, names)), Optional.of(new Row(0, units)), 1);
    }
}
