package dev.drydock.report.monitor;

import dev.drydock.record.monitor.Metric;
import java.util.List;
import java.util.Set;

/**
 * A panel of the dashboard.
 *
 * @param row heading of the row that it is in
 * @param unit Grafana's name for it
 */
record Graph(String row, String title, String unit, List<Query> queries) {
    /** The placeholder for the range of a rate in an expression. */
    static final String RANGE = "[RANGE]";

    /** The placeholder for the matcher of the label {@code run} in an expression. */
    static final String RUN = "RUN";

    private static final String TRIAL = "run, source, variant, settings, trial";

    /** All panels. Those of a run are the ones whose metrics it has. */
    static final List<Graph> ALL = List.of(
            of("Group", "Operations that end", "ops", rate(Metric.OPERATIONS, "{{outcome}}")),
            latency("Group", "Latency of successful operations", Metric.OPERATION_DURATION, ""),
            of(
                    "Group",
                    "Leader",
                    "none",
                    new Query(Metric.ROLE, series(Metric.ROLE.queried(), "role=\"leader\""), "{{process}}")),
            of(
                    "Group",
                    "Highest term",
                    "none",
                    new Query(Metric.TERM, "max by (" + TRIAL + ") (" + series(Metric.TERM.queried()) + ")", "")),
            of(
                    "Group",
                    "Candidacies",
                    "cps",
                    new Query(
                            Metric.ELECTIONS, "sum by (" + TRIAL + ") (" + rate(Metric.ELECTIONS.queried()) + ")", "")),
            of("Services", "Requests that end", "reqps", rate(Metric.REQUESTS, "{{service}} {{outcome}}")),
            latency("Services", "Latency of successful requests", Metric.REQUEST_DURATION, "{{service}} "),
            of("Services", "Requests in flight", "short", gauge(Metric.IN_FLIGHT, "{{service}}")),
            of(
                    "Services",
                    "Connections",
                    "short",
                    gauge(Metric.CONNECTIONS, "{{service}} open"),
                    gauge(Metric.UNCONNECTED, "{{service}} servers without one"),
                    gauge(Metric.CONNECTION_WAITS, "{{service}} requests waiting")),
            of(
                    "Services",
                    "Servers about which lists are wrong",
                    "short",
                    gauge(Metric.DEAD_LISTED, "{{service}} dead, but listed"),
                    gauge(Metric.NEW_UNLISTED, "{{service}} new, not listed"),
                    gauge(Metric.LIVING_REMOVED, "{{service}} living, but removed")),
            of(
                    "Queues",
                    "Messages",
                    "short",
                    gauge(Metric.QUEUE_READY, "{{queue}} ready"),
                    gauge(Metric.QUEUE_MESSAGES, "{{queue}} ready or unacknowledged"),
                    gauge(Metric.QUEUE_LAG, "{{queue}} lag")),
            of("Queues", "Age of the oldest message", "s", gauge(Metric.QUEUE_AGE, "{{queue}}")),
            of(
                    "Queues",
                    "Messages that are repeated",
                    "cps",
                    rate(Metric.QUEUE_REDELIVERIES, "{{queue}} redelivered"),
                    rate(Metric.QUEUE_DUPLICATES, "{{queue}} handled again")),
            of(
                    "Queues",
                    "Messages that are given up",
                    "cps",
                    rate(Metric.QUEUE_DEAD_LETTERS, "{{queue}} dead letters"),
                    rate(Metric.QUEUE_REFUSED, "{{queue}} refused"),
                    rate(Metric.QUEUE_LOST, "{{queue}} lost")),
            of("Queues", "Partitions without a working consumer", "short", gauge(Metric.QUEUE_PAUSED, "{{queue}}")),
            of(
                    "Containers",
                    "Replicas",
                    "short",
                    gauge(Metric.REPLICAS_WANTED, "{{workload}} wanted"),
                    gauge(Metric.REPLICAS_RUNNING, "{{workload}} running"),
                    gauge(Metric.REPLICAS_AVAILABLE, "{{workload}} available"),
                    gauge(Metric.REPLICAS_SERVING, "{{workload}} serving")),
            of(
                    "Containers",
                    "Probes",
                    "cps",
                    rate(Metric.PROBE_FAILURES, "{{workload}} failures"),
                    rate(Metric.PROBE_RESTARTS, "{{workload}} restarts")),
            of("Containers", "Cores in use", "short", rate(Metric.CPU_USAGE, "{{workload}}/{{container}}")),
            of(
                    "Containers",
                    "Throttled periods",
                    "percentunit",
                    new Query(
                            Metric.CPU_PERIODS,
                            rate(Metric.CPU_THROTTLED_PERIODS.queried()) + " / " + rate(Metric.CPU_PERIODS.queried()),
                            "{{workload}}/{{container}}")),
            of(
                    "Containers",
                    "Containers that lack CPU time",
                    "short",
                    rate(Metric.CPU_THROTTLED_TIME, "{{workload}}/{{container}} throttled"),
                    rate(Metric.CPU_WAIT, "{{workload}}/{{container}} waiting for a core")),
            of("Containers", "CPU use of machines", "percentunit", gauge(Metric.MACHINES_CPU, "{{machines}}")),
            of(
                    "Faults",
                    "Nodes and servers that are up",
                    "short",
                    new Query(
                            Metric.UP,
                            "sum by (" + TRIAL + ", component) ("
                                    + series(Metric.UP.queried(), "component=~\"node|server\"") + ")",
                            "{{component}}s")),
            of("Faults", "Faults that last", "none", gauge(Metric.FAULT, "{{fault}}")),
            of("Plug-ins", "Curves", "short", gauge(Metric.TRACK, "{{owner}} {{track}} ({{unit}})")));

    /**
     * A query in PromQL.
     *
     * @param metric that it needs
     * @param legend what distinguishes its curves within one trial
     */
    record Query(Metric metric, String expression, String legend) {}

    private static Graph of(String row, String title, String unit, Query... queries) {
        return new Graph(row, title, unit, List.of(queries));
    }

    private static Graph latency(String row, String title, Metric metric, String legend) {
        String name = metric.queried();
        return of(
                row,
                title,
                "s",
                new Query(metric, series(name, "quantile=\"0.5\""), legend + "median"),
                new Query(metric, series(name, "quantile=\"0.99\""), legend + "p99"),
                new Query(metric, rate(name + "_sum") + " / " + rate(name + "_count"), legend + "mean"));
    }

    private static Query gauge(Metric metric, String legend) {
        return new Query(metric, series(metric.queried()), legend);
    }

    private static Query rate(Metric metric, String legend) {
        return new Query(metric, rate(metric.queried()), legend);
    }

    private static String rate(String counter) {
        return "rate(" + series(counter) + RANGE + ")";
    }

    private static String series(String name) {
        return name + "{" + RUN + "}";
    }

    private static String series(String name, String matcher) {
        return name + "{" + RUN + ", " + matcher + "}";
    }

    /** Returns this panel with only the queries that these metrics answer. */
    Graph only(Set<Metric> metrics) {
        return new Graph(
                row,
                title,
                unit,
                queries.stream()
                        .filter(query -> metrics.contains(query.metric()))
                        .toList());
    }
}
