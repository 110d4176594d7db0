package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Selects the rows of a table that are requests, and notes which others it leaves out. */
final class Requests {
    /** The most requests of a large file: a run keeps all of them in memory, and in its record. */
    static final int MOST = 4_000_000;

    private static final String REQUEST_OF_K6 = "http_req_duration";
    private static final List<String> OTHER_REQUESTS_OF_K6 =
            List.of("grpc_req_duration", "browser_http_req_duration", "ws_session_duration");

    private final Table table;
    private final Optional<String> series;
    private final Consumer<Row> reader;
    private int count;

    private Requests(Table table, Optional<String> series, Consumer<Row> reader) {
        this.table = table;
        this.series = series;
        this.reader = reader;
    }

    /**
     * Visits the requests, of which there is at least one.
     *
     * @param series the metric of k6, the kind of JMeter's rows, or the backend of a proxy, if the user named it
     */
    static void each(Table table, Optional<String> series, Consumer<Row> reader) {
        Requests requests = new Requests(table, series, reader);
        Optional<LoadTool> tool = LoadTool.of(table);
        if (table.proxy().isPresent()) {
            ProxyRows.each(table, table.proxy().get(), series, requests::add);
        } else if (tool.filter(LoadTool::isK6).isPresent()) {
            requests.ofK6(tool.get());
        } else if (tool.equals(Optional.of(LoadTool.JMETER))) {
            new JMeterRows(table).each(series, requests::add);
        } else if (series.isPresent()) {
            throw table.wrong("has only one series: remove 'series'");
        } else {
            table.each(requests::add);
        }
    }

    /** Like the other method, but leaves out the lines of a log that have no value in one of these columns. */
    static void each(Table table, Optional<String> series, List<Column> needed, Consumer<Row> reader) {
        int[] rows = new int[1];
        int[] missing = new int[1];
        Column[] lacking = new Column[1];
        Optional<Unanswered> failed = table.proxy().map(log -> new Unanswered(table, log));
        each(table, series, row -> {
            rows[0]++;
            for (Column column : needed) {
                if (table.isLog() && Cells.isMissing(row.of(column))) {
                    missing[0]++;
                    lacking[0] = column;
                    failed.ifPresent(lines -> lines.add(row));
                    return;
                }
            }
            reader.accept(row);
        });
        if (missing[0] == 0) {
            return;
        }
        boolean unanswered = table.proxy().isPresent() && lacking[0].name().equals(ProxyLog.WORK);
        if (missing[0] == rows[0]) {
            throw table.wrong(
                            unanswered
                                    ? "has no request that a server completed: name another timer as the column, one of "
                                            + Log.timers(table, table.proxy().get())
                                    : "has no value of " + lacking[0].called() + ": name another field as 'column'")
                    .because("the log must have at least one completed request with its duration");
        }
        table.data()
                .note(
                        "leaves out " + missing[0] + " of " + rows[0] + " lines of "
                                + table.data().quoted() + ", which "
                                + (unanswered
                                        ? "no server answered" + failed.get().described()
                                        : "have no " + lacking[0].called()),
                        unanswered ? failed.get().advice() : "delete them, or name another column");
    }

    private void add(Row row) {
        if (++count > MOST && table.data().whole().isEmpty()) {
            throw new DataFault("a file of this size must have at most " + MOST
                    + " requests, and this is one more: keep only the period that you want to simulate");
        }
        reader.accept(row);
    }

    /** k6 writes several rows for each request, one for each metric, and in JSON also rows that declare metrics. */
    private void ofK6(LoadTool tool) {
        Column metric = tool.metric(table);
        Column time = tool.time(table);
        String wanted = series.orElse(REQUEST_OF_K6);
        SortedSet<String> metrics = new TreeSet<>();
        int[] dropped = new int[1];
        table.each(row -> {
            if (tool == LoadTool.K6_JSON && row.of(time).isEmpty()) {
                return;
            }
            String name = row.of(metric);
            if (name.equals(wanted)) {
                add(row);
            } else if (metrics.size() < 1000) {
                metrics.add(name);
            }
            dropped[0] += name.equals("dropped_iterations") ? 1 : 0;
        });
        if (count == 0) {
            throw table.wrong("has no " + Cells.plain(wanted) + " among its metrics: add 'series:' beside 'file:' with"
                            + " one of " + Series.listed(List.copyOf(metrics)))
                    .because("the results of k6 must have the metric http_req_duration");
        }
        for (String other : OTHER_REQUESTS_OF_K6) {
            if (series.isEmpty() && metrics.contains(other)) {
                table.data()
                        .note(
                                "ignores " + other + " in " + table.data().quoted(),
                                "add 'series: " + other + "' or 'series: " + wanted + "' beside 'file:' to choose");
            }
        }
        if (dropped[0] > 0) {
            table.data()
                    .note(
                            "lacks the requests that k6 could not send: "
                                    + table.data().quoted() + " has dropped_iterations",
                            "record again with more preAllocatedVUs");
        }
    }
}
