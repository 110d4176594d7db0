package dev.drydock.scenario.remark;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.queue.kafka.KafkaSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds values that are simulated as they are written, although the real system would refuse or replace them. {@link DiscoveryNeeds} has
 * those that the model replaces too.
 */
final class RefusedValues {
    private static final long SECOND = 1_000_000_000L;

    private RefusedValues() {}

    static List<Remark> remarks(List<ServiceSpec> services) {
        List<Remark> all = new ArrayList<>();
        for (ServiceSpec service : services) {
            if (service.isConsumed() && service.broker().orElse(null) instanceof KafkaSpec kafka) {
                String prefix = QueueNeeds.brokerKey(service);
                long session = kafka.sessionTimeoutNanos();
                if (kafka.groupProtocol() == KafkaSpec.GroupProtocol.CLASSIC) {
                    within(prefix + "sessionTimeout", session, 6, 1_800, "group.%s.session.timeout.ms", all);
                } else {
                    within(prefix + "sessionTimeout", session, 45, 60, "group.consumer.%s.session.timeout.ms", all);
                    within(
                            prefix + "heartbeatInterval",
                            kafka.heartbeatNanos(),
                            5,
                            15,
                            "group.consumer.%s.heartbeat.interval.ms",
                            all);
                }
            }
            service.balancer()
                    .connections()
                    .filter(connections -> connections.protocol() == ConnectionSpec.Protocol.GRPC)
                    .flatMap(ConnectionSpec::keepalive)
                    .filter(keepalive -> keepalive.timeNanos() < 10 * SECOND)
                    .ifPresent(keepalive -> all.add(new Remark(
                            service.key() + ".balancer.connections.keepalive.time",
                            "is simulated as " + Quantity.DURATION.print(keepalive.timeNanos())
                                    + ", but a real gRPC client raises it to 10s",
                            "write at least 10s")));
        }
        return all;
    }

    /** @param setting of Kafka's broker that has the bound, with {@code %s} for min or max */
    private static void within(
            String key, long nanos, int leastSeconds, int mostSeconds, String setting, List<Remark> all) {
        long bound = Math.clamp(nanos, leastSeconds * SECOND, mostSeconds * SECOND);
        if (bound != nanos) {
            boolean low = nanos < bound;
            all.add(new Remark(
                    key,
                    "is simulated as " + Quantity.DURATION.print(nanos) + ", but a real broker refuses "
                            + (low ? "less" : "more") + " than " + Quantity.DURATION.print(bound) + " by default",
                    (low ? "raise it, or lower " : "lower it, or raise ") + setting.replace("%s", low ? "min" : "max")
                            + " on your brokers"));
        }
    }
}
