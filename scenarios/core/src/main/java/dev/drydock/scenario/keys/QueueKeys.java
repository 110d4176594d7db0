package dev.drydock.scenario.keys;

import static dev.drydock.scenario.keys.TimeForms.DISTRIBUTION;

import dev.drydock.scenario.form.ChoiceForm;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.Brokers;
import dev.drydock.sim.service.queue.BrokerProvider;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.RoutingSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.KeySpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The keys under {@code queues}. Each queue becomes a service whose policy is its broker and whose servers are its consumers. */
final class QueueKeys {
    private static final RecordForm<ServersSpec> SERVERS = ServerKeys.ofConsumers();
    private static final RecordForm<CallsSpec> CALLS =
            OptionKeys.of(CallsSpec.class).without("holdsCore");
    private static final RecordForm<QueueSpec.Contents> CONTENTS = OptionKeys.of(QueueSpec.Contents.class);
    private static final RecordForm<RoutingSpec> ROUTING = OptionKeys.of(RoutingSpec.class);
    private static final Form<KeySpec> KEYS = new ChoiceForm<>(
            "keys",
            "{ zipf: { count: 1000, exponent: 0.99 } } or { uniform: 1000 }",
            List.of(
                    OptionForms.<KeySpec>namedRecord(KeySpec.Uniform.class),
                    OptionForms.<KeySpec>namedRecord(KeySpec.Zipf.class)));

    /** The arrivals of a queue that has nothing but its backlog. */
    private static final ArrivalSpec NO_ARRIVALS = new ArrivalSpec.Trace(List.of());

    /** What is written under {@code consumers}. */
    private record Consumers(
            ServersSpec servers, Optional<Distribution> work, Optional<List<Integer>> prefetch, CallsSpec calls) {
        static final Consumers NONE =
                new Consumers(ServerKeys.DEFAULT, Optional.empty(), Optional.empty(), CallsSpec.NONE);

        static Optional<Consumers> of(ServiceSpec queue) {
            return Optional.of(new Consumers(
                            queue.servers(),
                            ServiceKeys.writtenWork(queue),
                            RabbitMqPrefetch.written(queue),
                            queue.calls()))
                    .filter(all -> queue.queue().orElseThrow().consumed());
        }
    }

    private QueueKeys() {}

    /** The form of {@code queues}. */
    static final Form<List<ServiceSpec>> FORM =
            new MapForm<>("names of queues", queue()).as(ServiceKeys::named, ServiceKeys::byName);

    private static RecordForm<Consumers> consumers() {
        return RecordForm.<Consumers>of("consumers, a map with keys such as count and work")
                .optional(
                        "work",
                        DISTRIBUTION,
                        "How long a core of speed 1 works on a message; in a container, all of it is CPU time. Default: exponential with mean 10ms, or as recorded in the trace"
                                + " of publish.",
                        "{ exponential: 10ms }",
                        Consumers::work)
                .optional("prefetch", RabbitMqPrefetch.FORM, RabbitMqPrefetch.ABOUT, "10", Consumers::prefetch)
                .including(SERVERS, Consumers::servers)
                .including(CALLS, Consumers::calls)
                .build(map -> new Consumers(
                        SERVERS.build().apply(map),
                        map.maybe("work"),
                        map.maybe("prefetch"),
                        CALLS.build().apply(map)))
                .translating((name, given) -> BrokerSettings.concurrency(name, "cores")
                        .or(() -> ServerKeys.threads(name))
                        .or(() -> BrokerSettings.misplaced(name, given)));
    }

    private static RecordForm<ServiceSpec> queue() {
        RecordForm.Builder<ServiceSpec> form =
                RecordForm.of("a queue, a map with keys such as rabbitmq, publish and consumers");
        Brokers.ALL.forEach(broker -> addKey(form, broker));
        return form.optional(
                        "publish",
                        ArrivalKeys.FORM,
                        "When messages are published from outside. Default: only services and other queues publish.",
                        "{ poisson: 150/s }",
                        queue -> queue.traffic()
                                .map(TrafficSpec::arrivals)
                                .filter(arrivals -> !arrivals.equals(NO_ARRIVALS)))
                .optional(
                        "keys",
                        KEYS,
                        "Keys of the messages from outside. Default: those of keyNames, equally popular; without these, each message has its own.",
                        "{ zipf: { count: 1000, exponent: 0.99 } }",
                        queue -> queue.traffic().flatMap(TrafficSpec::keys))
                .optional(
                        "consumers",
                        consumers(),
                        "The servers that handle the messages; each core is one consumer. Default: none, as for a queue of dead letters.",
                        "{ count: 3, work: 10ms }",
                        Consumers::of)
                .optional(
                        "latency",
                        DISTRIBUTION,
                        "One-way delay between the broker and its clients. Default: none.",
                        "1ms",
                        queue -> queue.balancer().latency())
                .including(CONTENTS, queue -> queue.queue().orElseThrow().contents())
                .including(ROUTING, ServiceSpec::routing)
                .build(QueueKeys::queue)
                .translating(BrokerSettings::misplaced);
    }

    private static <S extends Record & BrokerSpec> void addKey(
            RecordForm.Builder<ServiceSpec> form, BrokerProvider<S> broker) {
        Class<S> type = broker.type();
        form.optional(
                broker.name(),
                new NamedForm<>(broker.name(), OptionKeys.of(type)),
                broker.aboutQueue() + (broker.equals(Brokers.ALL.getFirst()) ? oneIsRequired() : ""),
                broker.example(),
                queue -> Optional.of(RabbitMqPrefetch.remainder(queue))
                        .filter(type::isInstance)
                        .map(type::cast));
    }

    /** Returns the sentence that follows the description of the first broker. */
    private static String oneIsRequired() {
        return Brokers.ALL.stream()
                .skip(1)
                .map(broker -> broker.name())
                .collect(Collectors.joining(" or ", " Either this or ", " is required."));
    }

    private static ServiceSpec queue(MapOf map) {
        Optional<Consumers> given = map.maybe("consumers");
        Consumers consumers = given.orElse(Consumers.NONE);
        QueueSpec.Contents contents = CONTENTS.build().apply(map);
        Optional<TrafficSpec> traffic = traffic(map, contents);
        return new ServiceSpec(
                "queue",
                traffic,
                ServiceKeys.work(traffic, consumers.work),
                consumers.servers,
                new BalancerSpec(brokers(map, consumers.prefetch), 1, map.maybe("latency")),
                Optional.empty(),
                consumers.calls,
                Optional.empty(),
                ServiceSpec.usualWorkPer(traffic),
                "",
                Optional.of(new QueueSpec(
                        given.isPresent(), contents, ROUTING.build().apply(map))),
                Optional.empty(),
                Optional.empty());
    }

    private static Optional<TrafficSpec> traffic(MapOf map, QueueSpec.Contents contents) {
        int names = contents.keyNames().size();
        Optional<KeySpec> keys = map.<KeySpec>maybe("keys")
                .or(() -> Optional.of(names).filter(count -> count > 0).map(KeySpec.Uniform::new));
        Optional<TrafficSpec> traffic = map.<ArrivalSpec>maybe("publish")
                .or(() -> Optional.of(NO_ARRIVALS).filter(none -> contents.backlog() > 0))
                .map(arrivals -> new TrafficSpec(arrivals, Optional.empty(), keys, List.of()));
        if (traffic.isEmpty() && map.isWritten("keys")) {
            throw new IllegalArgumentException(
                    "keys needs publish or a backlog; messages from a service have the keys of its traffic");
        }
        if (contents.backlog() > 0 && traffic.orElseThrow().containsWork()) {
            throw new IllegalArgumentException(
                    "the trace contains the work of each message, but none for a backlog: remove backlog");
        }
        return traffic;
    }

    private static List<PolicySpec<?>> brokers(MapOf map, Optional<List<Integer>> prefetch) {
        List<String> named = Brokers.ALL.stream()
                .map(broker -> broker.name())
                .filter(name -> map.maybe(name).isPresent())
                .toList();
        if (named.isEmpty()) {
            throw new IllegalArgumentException(
                    "must name its broker, such as rabbitmq: {} or kafka: { partitions: 12 }");
        }
        if (named.size() > 1) {
            throw new IllegalArgumentException("must have either " + named.get(0) + " or " + named.get(1)
                    + ", not both; to compare them, list them as policies of a service");
        }
        BrokerSpec broker = map.<BrokerSpec>maybe(named.getFirst()).orElseThrow();
        return prefetch.isPresent()
                ? RabbitMqPrefetch.variants(broker, prefetch.get())
                : List.of(Brokers.policy(broker));
    }
}
