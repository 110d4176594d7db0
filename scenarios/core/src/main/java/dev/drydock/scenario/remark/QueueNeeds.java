package dev.drydock.scenario.remark;

import dev.drydock.scenario.Scenario;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.List;
import java.util.Optional;

/** What the keys of queues and of brokers need. */
final class QueueNeeds implements RemarkRule {
    private static final List<BrokerNeeds> OF_BROKERS = List.of(new RabbitMqNeeds(), new KafkaNeeds());

    private static final List<Need<ServiceSpec>> OF_SERVICES = List.of(
            Need.of(
                    "balancer.health balancer.count balancer.zones balancer.assign",
                    service -> false,
                    "servers pull from one broker, which chooses none",
                    "choose a policy that pushes"),
            Need.of(
                    "servers.queue servers.discipline servers.overprovisioning servers.groups[].priority servers.groups[].backup holdsCore",
                    service -> false,
                    "each core is a consumer that handles one message at a time",
                    "choose a policy that pushes"));

    private static final List<Need<ServiceSpec>> OF_QUEUES = List.of(
            Need.of(
                    "keyNames",
                    service -> service.broker().orElseThrow().hashesKeys(),
                    "only Kafka's producer hashes the names of keys",
                    "use kafka without ignoreKeys"),
            Need.of("poison", ServiceSpec::isConsumed, "the queue has no consumers", "add consumers"),
            Need.of("poison", BrokerNeeds::isPoisoned, "it selects no message", "set share or at"),
            Need.of(
                    "consumers.callOrder",
                    service -> service.calls().calls().size() > 1,
                    "consumers make fewer than two calls",
                    "add calls"),
            Need.of(
                    "consumers.prefetch",
                    service -> !service.broker().orElseThrow().acknowledgesAtOnce(),
                    "with autoAck there is no limit",
                    "remove autoAck"));

    @Override
    public void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            if (service.traffic().isEmpty()
                    && view.scenario().services().stream()
                            .noneMatch(each ->
                                    each.traffic().flatMap(TrafficSpec::keys).isPresent())) {
                view.remark(
                        service.key() + ".keyNames",
                        "each message that is published to it has a key of its own",
                        "set traffic.keys of the service that publishes, such as { uniform: 3 } for three names");
            }
            service.broker().ifPresent(broker -> {
                boolean queue = service.queue().isPresent();
                String prefix = brokerKey(service);
                (queue ? OF_QUEUES : OF_SERVICES).forEach(need -> need.check(service, service.key() + ".", view));
                of(broker).ifPresent(needs -> needs.ofKeys().forEach(need -> need.check(service, prefix, view)));
            });
        }
    }

    /** Returns the path of the settings of a service's broker, with a dot at its end. */
    static String brokerKey(ServiceSpec service) {
        return service.key() + (service.queue().isPresent() ? "." : ".balancer.policy.")
                + service.balancer().policy().provider().name() + ".";
    }

    /** Returns what is known about this kind of broker; empty if it has no remarks of its own. */
    static Optional<BrokerNeeds> of(BrokerSpec broker) {
        return OF_BROKERS.stream().filter(needs -> needs.concerns(broker)).findFirst();
    }

    /** Finds services with consumers that can never get a message. */
    static List<Remark> idleConsumers(Scenario scenario) {
        return scenario.services().stream()
                .flatMap(service ->
                        service
                                .broker()
                                .flatMap(QueueNeeds::of)
                                .flatMap(needs -> needs.idleConsumers(service))
                                .stream())
                .toList();
    }
}
