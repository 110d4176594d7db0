package dev.drydock.record.monitor;

import dev.drydock.record.Outcome;
import java.util.List;

/** The metrics that a record can be written as. Live processes that serve one of them take its name from here. */
public enum Metric {
    UP("up", Type.GAUGE, "0 while a node or server is down or paused by a fault; 1 otherwise, also in its own pauses"),
    FAULT("drydock_fault_active", Type.GAUGE, "1 while a fault of the scenario lasts"),

    ROLE("drydock_role", Type.GAUGE, "1 for the node's current role, 0 for the others"),
    TERM("drydock_term", Type.GAUGE, "Current term, or round of the ballot"),
    ELECTIONS("drydock_elections", Type.COUNTER, "Elections in which the node was a candidate"),
    OPERATIONS("drydock_operations", Type.COUNTER, "Operations of the group's clients that have ended"),
    OPERATION_DURATION("drydock_operation_duration_seconds", Type.SUMMARY, "Latency of successful operations"),
    OPERATIONS_REFUSED("drydock_operations_refused", Type.COUNTER, "Compare-and-sets that found another value"),

    REQUESTS("drydock_service_requests", Type.COUNTER, "Requests of a service's clients that have ended"),
    REQUEST_DURATION("drydock_service_request_duration_seconds", Type.SUMMARY, "Latency of successful requests"),
    IN_FLIGHT("drydock_service_requests_in_flight", Type.GAUGE, "Requests that have arrived and not ended"),
    CONNECTIONS("drydock_service_connections_open", Type.GAUGE, "Open connections from balancers to servers"),
    CONNECTION_WAITS("drydock_service_requests_without_connection", Type.GAUGE, "Requests that wait for a connection"),
    UNCONNECTED("drydock_service_servers_without_connection", Type.GAUGE, "Servers that have no connection"),
    DEAD_LISTED("drydock_discovery_servers_dead_listed", Type.GAUGE, "Dead servers that balancers list"),
    NEW_UNLISTED("drydock_discovery_servers_new_unlisted", Type.GAUGE, "New servers that balancers do not list yet"),
    LIVING_REMOVED("drydock_discovery_servers_living_removed", Type.GAUGE, "Living servers that balancers removed"),

    REPLICAS_WANTED("drydock_replicas_wanted", Type.GAUGE, "Replicas requested by the user or an autoscaler"),
    REPLICAS_AVAILABLE("drydock_replicas_available", Type.GAUGE, "Replicas that the orchestrator considers available"),
    REPLICAS_SERVING("drydock_replicas_serving", Type.GAUGE, "Replicas that receive requests and would answer them"),
    REPLICAS_RUNNING("drydock_replicas_running", Type.GAUGE, "Replicas that run, ready or not"),
    PROBE_FAILURES("drydock_probe_failures", Type.COUNTER, "Probes of containers that failed"),
    PROBE_RESTARTS("drydock_probe_restarts", Type.COUNTER, "Restarts of containers by probes"),

    // cAdvisor's names. As there, only containers with a CPU limit have the last three.
    CPU_USAGE("container_cpu_usage_seconds", Type.COUNTER, "CPU time that containers have used"),
    CPU_PERIODS("container_cpu_cfs_periods", Type.COUNTER, "Periods of a CPU limit in which containers were active"),
    CPU_THROTTLED_PERIODS(
            "container_cpu_cfs_throttled_periods", Type.COUNTER, "Periods in which containers used up their quota"),
    CPU_THROTTLED_TIME("container_cpu_cfs_throttled_seconds", Type.COUNTER, "Time for which containers were throttled"),

    CPU_WAIT("drydock_container_cpu_wait_seconds", Type.COUNTER, "Time that containers lost waiting for a core"),
    MACHINES_CPU("drydock_machines_cpu_ratio", Type.GAUGE, "Share of the cores in use, of all machines or the busiest"),

    QUEUE_READY("drydock_queue_messages_ready", Type.GAUGE, "Messages that wait for a delivery"),
    QUEUE_MESSAGES("drydock_queue_messages", Type.GAUGE, "Messages in RabbitMQ, ready or unacknowledged"),
    QUEUE_LAG("drydock_queue_lag_messages", Type.GAUGE, "End of Kafka's log minus the committed offset"),
    QUEUE_PAUSED("drydock_queue_partitions_paused", Type.GAUGE, "Partitions without a working consumer"),
    QUEUE_AGE("drydock_queue_oldest_message_age_seconds", Type.GAUGE, "Age of the oldest message that is not done"),
    QUEUE_REDELIVERIES("drydock_queue_redeliveries", Type.COUNTER, "Deliveries of messages after their first"),
    QUEUE_DUPLICATES("drydock_queue_duplicates", Type.COUNTER, "Messages that were handled again after a success"),
    QUEUE_DEAD_LETTERS("drydock_queue_dead_letters", Type.COUNTER, "Messages that became dead letters"),
    QUEUE_REFUSED("drydock_queue_messages_refused", Type.COUNTER, "Messages that the broker did not confirm"),
    QUEUE_LOST("drydock_queue_messages_lost", Type.COUNTER, "Confirmed messages that vanished"),

    TRACK("drydock_track", Type.GAUGE, "A curve of a plug-in, in the base unit that its label names");

    /** The quantiles of summaries. */
    public static final List<Double> QUANTILES = List.of(0.5, 0.99);

    /** What the nodes of a live group serve. */
    public static final List<Metric> OF_NODES = List.of(ROLE, TERM, ELECTIONS);

    /** What the clients of a live group serve. */
    public static final List<Metric> OF_CLIENTS = List.of(OPERATIONS, OPERATION_DURATION);

    /** What the load generator of a live service serves. */
    public static final List<Metric> OF_TRAFFIC = List.of(REQUESTS, REQUEST_DURATION, IN_FLIGHT);

    private final String family;
    private final Type type;
    private final String help;

    /** Prometheus' types of metrics. */
    public enum Type {
        GAUGE,
        COUNTER,
        SUMMARY
    }

    Metric(String family, Type type, String help) {
        this.family = family;
        this.type = type;
        this.help = help;
    }

    /** Returns the value of the label {@code outcome}. */
    public static String label(Outcome outcome) {
        return switch (outcome) {
            case OK -> "ok";
            case FAIL -> "failed";
            case INFO -> "unknown";
        };
    }

    /** Returns the name without a suffix such as {@code _total}. */
    public String family() {
        return family;
    }

    /** Returns the name in queries. */
    public String queried() {
        return type == Type.COUNTER ? family + "_total" : family;
    }

    public Type type() {
        return type;
    }

    public String help() {
        return help;
    }
}
