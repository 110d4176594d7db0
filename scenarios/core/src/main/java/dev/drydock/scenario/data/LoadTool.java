package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;

/** Programs whose files do not say which column is the latency, nor its unit. */
enum LoadTool {
    JMETER("timeStamp", "elapsed", 1_000_000L, "label"),
    K6("timestamp", "metric_value", 1_000_000L, "metric_name"),
    K6_JSON("data.time", "data.value", 1_000_000L, "metric", "type"),
    VEGETA("timestamp", "latency", 1L, "code", "bytes_out", "bytes_in"),
    HEY("offset", "response-time", 1_000_000_000L, "DNS+dialup", "status-code"),
    OHA("request-start", "request-duration", 1_000_000_000L, "DNS+dialup"),
    /** {@code ab -g}. */
    APACHE_BENCH("starttime", "ttime", 1_000_000L, "seconds", "ctime", "dtime", "wait");

    private final String time;
    private final String latency;
    private final long unit;

    @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
    private final List<String> others;

    LoadTool(String time, String latency, long unit, String... others) {
        this.time = time;
        this.latency = latency;
        this.unit = unit;
        this.others = List.of(others);
    }

    /** Recognises the tool by the columns of a table. */
    static Optional<LoadTool> of(Table table) {
        List<String> columns =
                table.columns().stream().map(column -> Cells.key(column.name())).toList();
        for (LoadTool tool : values()) {
            if (columns.contains(Cells.key(tool.time))
                    && columns.contains(Cells.key(tool.latency))
                    && tool.others.stream().map(Cells::key).allMatch(columns::contains)) {
                return Optional.of(tool);
            }
        }
        return Optional.empty();
    }

    /** The column with the time of each request: its end for k6, otherwise its start. */
    Column time(Table table) {
        return table.column(time);
    }

    /** The column of latencies. */
    Column latency(Table table) {
        return table.column(latency);
    }

    /**
     * The unit of a column of times, in nanoseconds; empty for times since 1970, which are recognised by their size.
     */
    Optional<Long> unit(Column column) {
        boolean sinceEpoch =
                this != HEY && this != OHA && Cells.key(column.name()).equals(Cells.key(time));
        return sinceEpoch ? Optional.empty() : Optional.of(unit);
    }

    boolean isK6() {
        return this == K6 || this == K6_JSON;
    }

    /** The column in which k6 names the metric of a row. */
    Column metric(Table table) {
        return table.column(others.getFirst());
    }
}
