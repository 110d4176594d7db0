package dev.drydock.sim.service.queue.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.engine.server.Trouble;
import dev.drydock.sim.service.queue.ModelBroker;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the model gives up on a consumer, compared with what was measured of RabbitMQ 3.10. */
class RabbitMqTimingTest {
    private static final long SECOND = 1_000_000_000;
    private static final RabbitMqSpec SPEC = RabbitMqSpec.DEFAULTS.withPrefetch(1);

    /** Returns a queue in which s1 holds a message that takes a day, and s2 waits. */
    private static ModelBroker holding(RabbitMqSpec spec, long seed, Duration connectAt) {
        ModelBroker queue = new ModelBroker(spec, 2, seed);
        queue.pass(connectAt);
        queue.start(0);
        queue.start(1);
        queue.publish(0, Duration.ofDays(1));
        return queue;
    }

    private static double secondsToRedelivery(ModelBroker queue) {
        long from = queue.simulation.now();
        queue.await("a redelivery", () -> queue.events(Step.DELIVERED).size() > 1);
        assertThat(queue.events(Step.DELIVERED).get(1).server()).isEqualTo(1);
        return (queue.simulation.now() - from) / 1e9;
    }

    private static DoubleSummaryStatistics afterFault(RabbitMqSpec spec, Trouble trouble) {
        return IntStream.range(0, 200)
                .mapToDouble(seed -> {
                    ModelBroker queue = holding(spec, seed, Duration.ZERO);
                    queue.pass(Duration.ofSeconds(100));
                    queue.fail(0, trouble);
                    return secondsToRedelivery(queue);
                })
                .summaryStatistics();
    }

    @Test
    void aKilledConsumerIsNoticedAtOnce() {
        DoubleSummaryStatistics seconds = afterFault(SPEC, new Trouble.Crash(false));
        assertThat(List.of(seconds.getMin(), seconds.getMax())).allMatch(each -> each >= 0.011 && each <= 0.078);
    }

    @ParameterizedTest
    @CsvSource({"4, true", "10, true", "60, true", "7, false"})
    void aSilentConsumerIsNoticedAfterOneAndAHalfToThreeHeartbeats(int heartbeat, boolean frozen) {
        DoubleSummaryStatistics seconds = afterFault(
                SPEC.withHeartbeatNanos(heartbeat * SECOND), frozen ? new Trouble.Pause() : new Trouble.Crash(true));
        assertThat(seconds.getMin() / heartbeat).isBetween(1.5, 1.75);
        assertThat(seconds.getMax() / heartbeat).isBetween(2.75, 3.0);
    }

    @Test
    void aShortFreezeIsNotNoticed() {
        ModelBroker queue = holding(SPEC.withHeartbeatNanos(10 * SECOND), 1, Duration.ofSeconds(1));
        queue.pass(Duration.ofSeconds(100));
        queue.fail(0, new Trouble.Pause());
        queue.pass(Duration.ofSeconds(14));
        queue.start(0);
        queue.pass(Duration.ofMinutes(10));
        assertThat(queue.events(Step.DELIVERED)).hasSize(1);
    }

    @Test
    void withoutHeartbeatsOnlyTheConsumerTimeoutEndsAFreeze() {
        DoubleSummaryStatistics seconds = afterFault(SPEC.withHeartbeatNanos(0), new Trouble.Pause());
        assertThat(seconds.getMin() + 100).isBetween(1_800.0, 1_805.0);
        assertThat(seconds.getMax() + 100).isBetween(1_855.0, 1_860.0);
    }

    @ParameterizedTest
    @CsvSource({"10, 60", "59, 60", "61, 120", "1790, 1800"})
    void theConsumerTimeoutIsCheckedOnceAMinute(int timeout, double closed) {
        assertThat(secondsToRedelivery(
                        holding(SPEC.withConsumerTimeoutNanos(timeout * SECOND), 1, Duration.ofSeconds(7))))
                .isEqualTo(closed);
    }

    @Test
    void theConsumerTimeoutIncludesTheWaitBehindPrefetchedMessages() {
        for (int prefetch : List.of(1, 100)) {
            ModelBroker queue =
                    new ModelBroker(SPEC.withPrefetch(prefetch).withConsumerTimeoutNanos(30 * SECOND), 1, 1);
            queue.pass(Duration.ofSeconds(1));
            queue.start(0);
            IntStream.range(0, 100).forEach(each -> queue.publish(0, Duration.ofSeconds(1)));
            queue.pass(Duration.ofMinutes(5));
            assertThat(queue.remarks("consumer_timeout")).hasSize(prefetch == 1 ? 0 : 1);
            assertThat(queue.events(Step.DONE)).hasSize(100);
        }
    }

    @Test
    void afterAnOutageConsumersReconnectAtTheirNextAttempt() {
        ModelBroker queue = new ModelBroker(SPEC, 1, 1);
        queue.start(0);
        queue.outage(true);
        queue.publish(0, Duration.ofMillis(1));
        queue.pass(Duration.ofSeconds(12));
        queue.outage(false);
        queue.publish(0, Duration.ofMillis(1));
        queue.pass(Duration.ofMinutes(1));
        assertThat(queue.events(Step.REFUSED)).hasSize(1);
        assertThat(queue.events(Step.STARTED))
                .extracting(ModelBroker.Event::nanos)
                .containsExactly(15 * SECOND);
    }
}
