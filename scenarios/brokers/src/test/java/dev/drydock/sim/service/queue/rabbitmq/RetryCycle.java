package dev.drydock.sim.service.queue.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.drydock.engine.server.Discipline;
import dev.drydock.live.service.HangGuard;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.Brokers;
import dev.drydock.sim.service.Services;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.RoutingSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/**
 * One poison message in a cycle of a work queue and a delay queue, in the model and in a real broker.
 *
 * @param rejects true if the consumer rejects it without requeue, and parks it once x-death shows its third attempt; false if it
 *     requeues it until a quorum queue reaches a delivery limit of 1
 */
record RetryCycle(boolean rejects) {
    private static final int ATTEMPTS = 3;
    private static final long DELAY_MILLIS = 50;
    private static final String MARKER = "marker";
    private static final long SECOND = 1_000_000_000L;

    /** What became of the message. */
    record Result(int attempts, int delays, boolean parked) {}

    Result simulated(RabbitMqVersion version) {
        RabbitMqSpec plain = RabbitMqSpec.DEFAULTS.withVersion(version);
        RabbitMqSpec work = rejects
                ? plain.withRequeue(false)
                : plain.withType(RabbitMqSpec.Type.QUORUM).withDeliveryLimit(Optional.of(1));
        QueueSpec poisoned = new QueueSpec(
                true,
                new QueueSpec.Contents(
                        1, List.of(), Optional.of(new QueueSpec.Poison(1, List.of(), OptionalLong.empty())), List.of()),
                new RoutingSpec(
                        Optional.of(new RoutingSpec.Retry(Optional.of(ATTEMPTS), List.of(), Optional.of("parked")))
                                .filter(any -> rejects),
                        OptionalLong.empty(),
                        false));
        QueueSpec unconsumed = new QueueSpec(false, QueueSpec.Contents.DEFAULTS, RoutingSpec.DEFAULTS);
        List<ServiceSpec> queues = List.of(
                queue("work", work.withDeadLetters(Optional.of("wait")), poisoned)
                        .withTraffic(Optional.of(new TrafficSpec(new ArrivalSpec.Trace(List.of()), Optional.empty()))),
                queue(
                        "wait",
                        plain.withMessageTtlNanos(OptionalLong.of(DELAY_MILLIS * 1_000_000))
                                .withDeadLetters(Optional.of("work")),
                        unconsumed),
                queue("parked", plain, unconsumed));
        Simulation simulation = new Simulation(1);
        Services services = new Services(
                simulation, new ServicesSpec(queues, new MeasureSpec(SECOND, 0, SECOND, false)), null, null);
        services.start();
        simulation.runUntil(SECOND);
        services.markEnd();
        Map<String, Double> measures = new TreeMap<>();
        services.measure(measures);
        int retries = measures.get("delayedRetries").intValue();
        return new Result(
                1 + retries + measures.get("redelivered").intValue(),
                Math.max(retries, measures.get("wait.deadLetters").intValue()),
                measures.getOrDefault("parked.length.max", 0.0) > 0);
    }

    private static ServiceSpec queue(String name, RabbitMqSpec settings, QueueSpec queue) {
        return ServiceSpec.of(
                        name,
                        Optional.empty(),
                        Distribution.constant(1_000_000),
                        new ServersSpec(List.of(ServerSpec.DEFAULTS), Optional.empty(), Discipline.FIFO),
                        new BalancerSpec(List.of(Brokers.policy(settings)), 1, Optional.empty()))
                .withQueue(Optional.of(queue));
    }

    /**
     * A further queue gets a copy of all that leaves the delay queue. After each, a marker takes the same way: once that has reached
     * the work queue, the message is there too or has been dropped. So nothing depends on how long a step takes.
     */
    Result real(RabbitMqServer server) throws IOException, TimeoutException {
        try (Connection connection = server.factory().newConnection()) {
            Channel channel = connection.createChannel();
            String back = "back-" + UUID.randomUUID();
            channel.exchangeDeclare(back, "fanout");
            String wait =
                    server.declare(channel, Map.of("x-message-ttl", DELAY_MILLIS, "x-dead-letter-exchange", back));
            Map<String, Object> arguments =
                    new HashMap<>(Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", wait));
            if (!rejects) {
                arguments.putAll(Map.of("x-queue-type", "quorum", "x-delivery-limit", 1));
            }
            String work = server.declare(channel, arguments);
            String copies = server.declare(channel, Map.of());
            channel.queueBind(work, back, "");
            channel.queueBind(copies, back, "");
            channel.basicPublish("", work, null, "poison".getBytes(UTF_8));

            int attempts = 0;
            for (int delays = 0; delays < 10; delays++) {
                GetResponse message = take(channel, work);
                if (isMarker(message)) {
                    return new Result(attempts, delays, false);
                }
                attempts++;
                if (rejects && rejections(message, work) + 1 == ATTEMPTS) {
                    return new Result(attempts, delays, true);
                }
                if (delays > 0) {
                    channel.basicAck(take(channel, work).getEnvelope().getDeliveryTag(), false);
                }
                channel.basicReject(message.getEnvelope().getDeliveryTag(), !rejects);
                if (!rejects) {
                    channel.basicReject(take(channel, work).getEnvelope().getDeliveryTag(), true);
                    attempts++;
                }
                GetResponse copy = take(channel, copies);
                while (isMarker(copy)) {
                    copy = take(channel, copies);
                }
                channel.basicPublish("", wait, null, MARKER.getBytes(UTF_8));
            }
            throw new AssertionError("the message went round without end");
        }
    }

    private static boolean isMarker(GetResponse message) {
        return new String(message.getBody(), UTF_8).equals(MARKER);
    }

    /** Returns the count of x-death for the rejections of a queue. */
    private static long rejections(GetResponse message, String queue) {
        Map<String, Object> headers = message.getProps().getHeaders();
        List<?> deaths = headers == null ? List.of() : (List<?>) headers.getOrDefault("x-death", List.of());
        return deaths.stream()
                .map(death -> (Map<?, ?>) death)
                .filter(death -> death.get("queue").toString().equals(queue)
                        && death.get("reason").toString().equals("rejected"))
                .mapToLong(death -> (Long) death.get("count"))
                .sum();
    }

    private static GetResponse take(Channel channel, String queue) {
        GetResponse[] taken = {null};
        HangGuard.await("a message in " + queue, () -> {
            try {
                taken[0] = taken[0] == null ? channel.basicGet(queue, false) : taken[0];
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return taken[0] != null;
        });
        return taken[0];
    }
}
