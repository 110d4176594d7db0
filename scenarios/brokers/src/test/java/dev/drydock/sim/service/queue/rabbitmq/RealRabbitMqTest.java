package dev.drydock.sim.service.queue.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.drydock.live.service.HangGuard;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMqSpec.Overflow;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The oracles and random scripts against a real RabbitMQ, beside the model. */
@Tag("process")
@Execution(ExecutionMode.CONCURRENT)
class RealRabbitMqTest extends RabbitMqOracles {
    private static final int STEPS = 50;

    @TempDir
    private static Path folder;

    private static RabbitMqServer server;

    private final List<RealQueue> queues = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException, TimeoutException {
        server = new RabbitMqServer(folder);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    void disconnect() {
        queues.forEach(RealQueue::close);
    }

    @Override
    RabbitMqVersion version() {
        return server.version();
    }

    @Override
    RealQueue create(RabbitMqSpec spec) throws IOException, TimeoutException {
        queues.add(new RealQueue(server, spec));
        return queues.getLast();
    }

    /** {@code mc:is_death_cycle} in RabbitMQ 4.3.5: only a rejection lets a message return, and a delivery limit is none. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRetryCycleEndsAsInTheModel(boolean rejects) throws IOException, TimeoutException {
        RetryCycle cycle = new RetryCycle(rejects);

        assertThat(cycle.real(server))
                .isEqualTo(rejects ? new RetryCycle.Result(3, 2, true) : new RetryCycle.Result(2, 1, false))
                .isEqualTo(cycle.simulated(version()));
    }

    static IntStream seeds() {
        return IntStream.range(0, 12);
    }

    static IntStream moreSeeds() {
        return IntStream.range(12, 12 + FixedSeeds.ofLongSearch(138));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomScriptsHaveTheSameEffectAsInTheModel(int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        RabbitMqSpec plain =
                (seed % 2 == 0 ? CLASSIC : QUORUM).withVersion(version()).withNack(seed % 4 > 1);
        RabbitMqSpec spec = randomSpec(plain, random);
        RealQueue queue = create(spec);
        // When its single active consumer cancels, a real classic queue delivers nothing until something else happens.
        boolean cancels = spec.type() == RabbitMqSpec.Type.QUORUM || !spec.singleActiveConsumer();
        List<Integer> open = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            int choice = random.nextInt(20);
            if (choice < 6) {
                queue.publish(1 + random.nextInt(3));
            } else if (open.isEmpty() || (choice < 9 && open.size() < 4)) {
                open.add(queue.subscribe());
            } else {
                Integer consumer = open.get(random.nextInt(open.size()));
                if (choice == 19) {
                    open.remove(/* element */ consumer);
                    queue.close(consumer);
                } else if (choice == 18 && cancels && queue.model().isSubscribed(consumer)) {
                    queue.cancel(consumer);
                } else if (queue.model().holdsMessage(consumer) && choice >= 14) {
                    queue.reject(consumer);
                } else if (queue.model().holdsMessage(consumer)) {
                    queue.ack(consumer);
                }
            }
        }
        assertThat(queue.state().delivered()).anyMatch(messages -> !messages.isEmpty());
    }

    private static RabbitMqSpec randomSpec(RabbitMqSpec plain, SplittableRandom random) {
        boolean classic = plain.type() == RabbitMqSpec.Type.CLASSIC;
        RabbitMqSpec spec = plain.withPrefetch(random.nextInt(4))
                .withRequeue(random.nextInt(5) > 0)
                .withSingleActiveConsumer(random.nextInt(6) == 0)
                .withMaxLength(Optional.of(random.nextInt(-2, 7)).filter(length -> length > 0))
                .withOverflow(List.of(Overflow.DROP_HEAD, Overflow.REJECT_PUBLISH, Overflow.REJECT_PUBLISH_DLX)
                        .get(random.nextInt(classic ? 3 : 2)))
                .withDeliveryLimit(Optional.of(random.nextInt(-1, 3)).filter(limit -> !classic));
        // In 3.10, each rejected message that reaches the delivery limit raises its consumer's prefetch by one.
        return !spec.version().isAtLeast("4.0")
                        && spec.requeue()
                        && spec.redeliveries().isPresent()
                ? spec.withPrefetch(0)
                : spec;
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("moreSeeds")
    void soDoManyMore(int seed) throws Exception {
        randomScriptsHaveTheSameEffectAsInTheModel(seed);
    }

    /** Needs an idle machine, as do the tests below. */
    @Tag("timed")
    @ParameterizedTest
    @ValueSource(ints = {1, 0})
    void theMeanTimeInTheSystemIsThatOfTheModel(int prefetch) throws Exception {
        Workload load = Workload.poisson(12, Duration.ofMillis(100), 700);
        double simulated = load.simulate(CLASSIC.withPrefetch(prefetch), 2);
        double measured = load.measure(server, prefetch, 2);
        System.out.printf(
                Locale.ROOT,
                "prefetch %d: %.1f ms simulated, %.1f ms measured%n",
                prefetch,
                simulated / 1e6,
                measured / 1e6);
        assertThat(measured).isCloseTo(simulated, withinPercentage(10));
    }

    @Tag("timed")
    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void aSilentConsumerIsNoticedTwoToThreeHeartbeatsAfterItsLastFrame(int seconds) throws Exception {
        FreezingSockets sockets = new FreezingSockets();
        ConnectionFactory factory = server.factory();
        factory.setSocketFactory(sockets);
        factory.setRequestedHeartbeat(seconds);
        long back = holdOneMessage(server, factory, sockets::freeze);
        assertThat((back - sockets.lastWrite()) / 1e9).isBetween(2.0 * seconds, 3.0 * seconds + 0.5);
    }

    @Tag("timed")
    @Test
    void theConsumerTimeoutIsCheckedOnceAMinuteOrFrom43OnByQuorumQueuesOnTime(@TempDir Path own) throws Exception {
        double seconds = version().isAtLeast("4.3") ? 10 : 60;
        try (RabbitMqServer strict = new RabbitMqServer(own, "{consumer_timeout, 10000}")) {
            long began = System.nanoTime();
            assertThat((holdOneMessage(strict, strict.factory(), () -> {}) - began) / 1e9)
                    .isBetween(seconds, seconds + 3);
        }
    }

    /** Lets a consumer take a message that it never answers, and returns when another consumer gets it. */
    private static long holdOneMessage(RabbitMqServer broker, ConnectionFactory holders, Runnable then)
            throws Exception {
        Connection holder = holders.newConnection();
        try (Connection other = broker.factory().newConnection()) {
            Channel channel = other.createChannel();
            String name = broker.declare(
                    channel, Map.of("x-queue-type", broker.version().isAtLeast("4.3") ? "quorum" : "classic"));
            CompletableFuture<Long> taken = new CompletableFuture<>();
            CompletableFuture<Long> back = new CompletableFuture<>();
            holder.createChannel()
                    .basicConsume(name, false, (tag, message) -> taken.complete(System.nanoTime()), tag -> {});
            channel.basicPublish("", name, null, new byte[0]);
            taken.get(HangGuard.MILLIS, TimeUnit.MILLISECONDS);
            channel.basicConsume(name, true, (tag, message) -> back.complete(System.nanoTime()), tag -> {});
            then.run();
            return back.get(HangGuard.MILLIS, TimeUnit.MILLISECONDS);
        } finally {
            holder.abort(0);
        }
    }
}
