package dev.drydock.report.monitor;

import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.monitor.Metric;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.PrettyJson;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A dashboard for Grafana. Its queries have no variables, so they also work in Prometheus itself; they select one run, and an ad hoc filter chooses variants and trials.
 *
 * @param runs its values of the label {@code run}, the first of which names it; a live run has two, for written and for scraped samples
 * @param metrics that Prometheus will have; queries of others are left out
 * @param intervalNanos between two samples
 */
public record Dashboard(List<String> runs, String title, Set<Metric> metrics, long intervalNanos) {
    private static final int SCHEMA_VERSION = 39;
    private static final int WIDTH = 12;
    private static final int HEIGHT = 8;

    /** A range of one interval would have a single sample, and so no rate. */
    private static final int INTERVALS_IN_A_RATE = 4;

    /** A range of time, in milliseconds since 1970. */
    record Period(long from, long to) {}

    private String run() {
        return runs.getFirst();
    }

    /** Returns the JSON for a run that is going on: it shows the last five minutes, and refreshes itself. */
    public String following() {
        return json(JsonMap.of("from", "now-5m", "to", "now"), "5s", List.of());
    }

    /** Returns the JSON that shows a period, with a link to another one in which a live run may have been scraped. */
    String showing(Period period, Optional<Period> scraped) {
        return json(
                JsonMap.of(
                        "from",
                        Instant.ofEpochMilli(period.from()).toString(),
                        "to",
                        Instant.ofEpochMilli(period.to()).toString()),
                "",
                scraped.stream().map(this::link).toList());
    }

    private Map<String, Object> link(Period scraped) {
        return JsonMap.of(
                "type",
                "link",
                "title",
                "As scraped",
                "tooltip",
                "The time in which the live run took place",
                "url",
                "/d/" + run() + "?from=" + scraped.from() + "&to=" + scraped.to(),
                "icon",
                "dashboard",
                "tags",
                List.of(),
                "asDropdown",
                false,
                "targetBlank",
                false,
                "includeVars",
                true,
                "keepTime",
                false);
    }

    private String json(Map<String, Object> time, String refresh, List<Map<String, Object>> links) {
        List<Map<String, Object>> variables = List.of(
                JsonMap.of("name", "datasource", "label", "Prometheus", "type", "datasource", "query", "prometheus"),
                JsonMap.of("name", "filters", "label", "Only", "type", "adhoc", "datasource", datasource()));
        return PrettyJson.of(JsonMap.filled(
                        "description",
                        MonitorFiles.MARK + ". Simulated curves are dashed.",
                        "uid",
                        run(),
                        // Grafana refuses a second dashboard with the same title.
                        "title",
                        title + " (" + run() + ")",
                        "tags",
                        List.of(RunLabels.JOB),
                        "schemaVersion",
                        SCHEMA_VERSION,
                        "timezone",
                        "utc",
                        "graphTooltip",
                        1,
                        "time",
                        time,
                        "refresh",
                        refresh,
                        "links",
                        links,
                        "templating",
                        JsonMap.of("list", variables),
                        "panels",
                        panels()))
                + "\n";
    }

    /** A variable, because Grafana fills in {@code __inputs} only on import, not in provisioned files. */
    private static Map<String, Object> datasource() {
        return JsonMap.of("type", "prometheus", "uid", "${datasource}");
    }

    private List<Map<String, Object>> panels() {
        Map<String, List<Graph>> rows = new LinkedHashMap<>();
        Graph.ALL.stream()
                .map(graph -> graph.only(metrics))
                .filter(graph -> !graph.queries().isEmpty())
                .forEach(graph -> rows.computeIfAbsent(graph.row(), row -> new ArrayList<>())
                        .add(graph));
        List<Map<String, Object>> panels = new ArrayList<>();
        int y = 0;
        for (Map.Entry<String, List<Graph>> row : rows.entrySet()) {
            panels.add(JsonMap.of(
                    "id",
                    panels.size() + 1,
                    "type",
                    "row",
                    "title",
                    row.getKey(),
                    "collapsed",
                    false,
                    "gridPos",
                    place(0, y++, 2 * WIDTH, 1),
                    "panels",
                    List.of()));
            List<Graph> graphs = row.getValue();
            for (int i = 0; i < graphs.size(); i++) {
                panels.add(panel(
                        panels.size() + 1, graphs.get(i), place(i % 2 * WIDTH, y + i / 2 * HEIGHT, WIDTH, HEIGHT)));
            }
            y += Math.ceilDiv(graphs.size(), 2) * HEIGHT;
        }
        return panels;
    }

    private static Map<String, Object> place(int x, int y, int width, int height) {
        return JsonMap.of("x", x, "y", y, "w", width, "h", height);
    }

    private Map<String, Object> panel(int id, Graph graph, Map<String, Object> place) {
        Map<String, Object> dashed = JsonMap.of(
                "matcher", JsonMap.of("id", "byRegexp", "options", "/^" + RunLabels.SIMULATED + " .*/"),
                "properties",
                        List.of(JsonMap.of(
                                "id",
                                "custom.lineStyle",
                                "value",
                                JsonMap.of("fill", "dash", "dash", List.of(10, 10)))));
        return JsonMap.of(
                "id", id,
                "type", "timeseries",
                "title", graph.title(),
                "gridPos", place,
                "datasource", datasource(),
                "interval", PrometheusFiles.duration(intervalNanos),
                "fieldConfig",
                        JsonMap.of(
                                "defaults", JsonMap.of("unit", graph.unit(), "min", 0), "overrides", List.of(dashed)),
                "targets",
                        IntStream.range(0, graph.queries().size())
                                .mapToObj(i -> target(i, graph.queries().get(i)))
                                .toList());
    }

    private String expression(Graph.Query query) {
        return query.expression()
                .replace(Graph.RUN, (runs.size() == 1 ? "run=\"" : "run=~\"") + String.join("|", runs) + "\"")
                .replace(Graph.RANGE, "[" + PrometheusFiles.duration(INTERVALS_IN_A_RATE * intervalNanos) + "]");
    }

    /** Returns the path at which Prometheus itself draws the first query over a period; empty without queries. */
    Optional<String> firstGraph(Period period) {
        // The page of Prometheus 2.42 drops the seconds of the end.
        long end = Math.ceilDiv(period.to(), 60_000) * 60;
        return Graph.ALL.stream()
                .flatMap(graph -> graph.only(metrics).queries().stream())
                .findFirst()
                .map(query -> "/graph?g0.expr=" + URLEncoder.encode(expression(query), StandardCharsets.UTF_8)
                        + "&g0.tab=0&g0.range_input=" + (end - period.from() / 1_000) + "s&g0.end_input="
                        + Instant.ofEpochSecond(end)
                                .toString()
                                .replace("T", "+")
                                .replace("Z", "")
                                .replace(":", "%3A"));
    }

    private Map<String, Object> target(int index, Graph.Query query) {
        return JsonMap.of(
                "refId", String.valueOf((char) ('A' + index)),
                "expr", expression(query),
                "legendFormat", ("{{source}} #{{trial}} " + query.legend()).strip() + " {{settings}}");
    }
}
