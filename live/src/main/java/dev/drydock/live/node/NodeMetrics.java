package dev.drydock.live.node;

import dev.drydock.protocol.Role;
import dev.drydock.record.monitor.Metric;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** The Prometheus metrics of a node, read when they are requested. */
final class NodeMetrics {
    private final NodeStatus status;
    private final Counters counters;
    private final StepTimes times;

    /**
     * Values that are read from other components.
     *
     * @param inputs waiting for the loop
     * @param requests waiting for their answers
     * @param connections of clients
     * @param syncs of the journal, in nanoseconds
     * @param counts of the transport and the journal, by name
     */
    record Gauges(
            IntSupplier inputs,
            IntSupplier requests,
            IntSupplier connections,
            Supplier<Histogram> syncs,
            Supplier<SortedMap<String, Long>> counts) {}

    NodeMetrics(NodeStatus status, Counters counters, StepTimes times) {
        this.status = status;
        this.counters = counters;
        this.times = times;
    }

    void register(PrometheusRegistry registry, Gauges gauges) {
        registerStatus(registry);
        registerCounters(registry);
        gauge(registry, "drydock_inputs_waiting", "Inputs waiting for the node's loop", gauges.inputs());
        gauge(registry, "drydock_requests_waiting", "Requests waiting for their answers", gauges.requests());
        gauge(registry, "drydock_client_connections", "Open client connections", gauges.connections());
        CounterWithCallback.builder()
                .name("drydock_ground_total")
                .help("Counters of the transport and the journal, such as bytes.AppendEntries, reconnects and syncs")
                .labelNames("what")
                .callback(counter -> gauges.counts().get().forEach((what, count) -> counter.call((double) count, what)))
                .register(registry);
        registry.register(new TimeBuckets("drydock_journal_sync_seconds", "Duration of journal syncs", gauges.syncs()));
        registry.register(new TimeBuckets(
                "drydock_step_message_seconds", "Duration of protocol steps for messages", times::messages));
        registry.register(new TimeBuckets(
                "drydock_step_request_seconds", "Duration of protocol steps for requests", times::requests));
    }

    private void registerStatus(PrometheusRegistry registry) {
        GaugeWithCallback.builder()
                .name(Metric.ROLE.queried())
                .help(Metric.ROLE.help())
                .labelNames("role")
                .callback(gauge -> {
                    for (Role role : Role.values()) {
                        gauge.call(
                                status.view().role() == role ? 1 : 0,
                                role.name().toLowerCase(Locale.ROOT));
                    }
                })
                .register(registry);
        GaugeWithCallback.builder()
                .name(Metric.TERM.queried())
                .help(Metric.TERM.help())
                .callback(gauge -> gauge.call((double) status.view().term()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("drydock_leader")
                .help("Number of the known leader; 0 for none")
                .callback(gauge ->
                        gauge.call(status.view().leader().map(id -> id.number()).orElse(0)))
                .register(registry);
        GaugeWithCallback.builder()
                .name("drydock_applied_index")
                .help("Index of the last applied entry")
                .callback(gauge -> gauge.call((double) status.applied()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("drydock_halted")
                .help("1 if the node has stopped permanently")
                .callback(gauge -> gauge.call(status.view().halted().isPresent() ? 1 : 0))
                .register(registry);
        CounterWithCallback.builder()
                .name(Metric.ELECTIONS.queried())
                .help(Metric.ELECTIONS.help())
                .callback(counter -> counter.call((double) status.elections()))
                .register(registry);
    }

    private void registerCounters(PrometheusRegistry registry) {
        CounterWithCallback.builder()
                .name("drydock_messages_sent_total")
                .help("Messages sent by the protocol")
                .labelNames("type")
                .callback(counter -> counters.eachSent((type, count) -> counter.call((double) count, type)))
                .register(registry);
        CounterWithCallback.builder()
                .name("drydock_messages_received_total")
                .help("Messages received by the protocol")
                .labelNames("type")
                .callback(counter -> counters.eachReceived((type, count) -> counter.call((double) count, type)))
                .register(registry);
        CounterWithCallback.builder()
                .name("drydock_messages_lost_total")
                .help("Received messages dropped because the node's queue was full")
                .callback(counter -> counter.call((double) counters.lostMessages()))
                .register(registry);
        CounterWithCallback.builder()
                .name("drydock_requests_total")
                .help("Completed client requests")
                .labelNames("kind", "outcome")
                .callback(counter -> counters.eachEnded((how, count) -> counter.call(
                        (double) count, how.kind(), how.outcome().name().toLowerCase(Locale.ROOT))))
                .register(registry);
    }

    private static void gauge(PrometheusRegistry registry, String name, String help, IntSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> gauge.call(value.getAsInt()))
                .register(registry);
    }
}
