package dev.drydock.scenario.remark;

import dev.drydock.scenario.Scenario;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.QueueSpec;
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
            Need.of("retry delay parking", ServiceSpec::isConsumed, "the queue has no consumers", "add consumers"),
            Need.of(
                    "retry",
                    service -> !service.broker().orElseThrow().acknowledgesAtOnce(),
                    "with autoAck a message that fails is gone",
                    "remove autoAck"),
            Need.of("retry", BrokerNeeds::mayFail, BrokerNeeds.NO_FAILURE, BrokerNeeds.ADD_FAILURE),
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
        MessageRoutes routes = new MessageRoutes(view.scenario().services());
        for (ServiceSpec written : view.scenario().services()) {
            checkRoutes(written, routes, view);
            ServiceSpec service = written.queue().isPresent() ? withPoisonOfSources(written, routes) : written;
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

    private static void checkRoutes(ServiceSpec service, MessageRoutes routes, VariantView view) {
        if (!service.isConsumed() && !routes.isDelayQueue(service)) {
            view.remark(service.key() + ".poison", "the queue has no consumers", "add consumers");
        }
        if (service.queue().isPresent() && routes.deadLetterSources(service).size() == 1) {
            view.remark(service.key() + ".parking", "no queue sends dead letters to it", "name it in retry.parkIn");
        }
        service.routing()
                .retry()
                .filter(retry -> retry.via().size() >= retry.attempts())
                .ifPresent(retry -> view.remark(new Remark(
                        service.key() + ".retry.maxAttempts",
                        "includes the first attempt, so no message reaches "
                                + retry.via().getLast(),
                        "set it to at least " + (retry.via().size() + 1))));
    }

    /** Poison stays poison, so a queue also has that of the queues whose messages come to it. */
    private static ServiceSpec withPoisonOfSources(ServiceSpec service, MessageRoutes routes) {
        return routes.sources(service).stream()
                .filter(BrokerNeeds::isPoisoned)
                .findFirst()
                .filter(source -> service.contents().poison().isEmpty())
                .flatMap(source -> service.queue().map(queue -> {
                    QueueSpec.Contents own = queue.contents();
                    return new QueueSpec(
                            queue.consumed(),
                            new QueueSpec.Contents(
                                    own.backlog(),
                                    own.keyNames(),
                                    source.contents().poison(),
                                    own.outages()),
                            queue.routing());
                }))
                .map(queue -> service.withQueue(Optional.of(queue)))
                .orElse(service);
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
