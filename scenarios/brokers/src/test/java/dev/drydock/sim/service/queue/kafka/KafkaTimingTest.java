package dev.drydock.sim.service.queue.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.engine.server.Trouble;
import dev.drydock.sim.service.queue.ModelBroker;
import dev.drydock.sim.service.queue.kafka.KafkaSpec.Assignor;
import dev.drydock.sim.service.queue.kafka.KafkaSpec.GroupProtocol;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long the model's groups take, compared with what was measured of Kafka 3.9 and 4.1. All times are in seconds. */
class KafkaTimingTest {
    private static final long SECOND = 1_000_000_000;
    private static final Duration QUICK = Duration.ofMillis(1);
    private static final KafkaSpec SPEC = KafkaSpec.DEFAULTS.withPartitions(6);
    private static final KafkaSpec COOPERATIVE = SPEC.withAssignor(Optional.of(Assignor.COOPERATIVE_STICKY));
    private static final KafkaSpec CONSUMER = SPEC.withGroupProtocol(GroupProtocol.CONSUMER);

    /** Runs a test on many groups whose two members have been there from the start, and sums up what it returns. */
    private static DoubleSummaryStatistics trials(KafkaSpec spec, ToDoubleFunction<ModelBroker> trial) {
        return IntStream.range(0, 200)
                .mapToDouble(seed -> {
                    ModelBroker queue = new ModelBroker(spec, 3, seed);
                    queue.start(0);
                    queue.start(1);
                    queue.pass(Duration.ofSeconds(20));
                    return trial.applyAsDouble(queue);
                })
                .summaryStatistics();
    }

    private static List<Integer> partitions(ModelBroker queue, int server) {
        return ((Kafka) queue.broker)
                .partitions.stream()
                        .filter(partition -> partition.owner != null
                                && partition.owner.consumer.server().number() == server)
                        .map(partition -> partition.number)
                        .toList();
    }

    /** Returns the time until a server has at least this number of partitions. */
    private static double until(ModelBroker queue, int server, int partitions) {
        long from = queue.simulation.now();
        queue.await("the partitions to move", () -> partitions(queue, server).size() >= partitions);
        return (queue.simulation.now() - from) / 1e9;
    }

    private static void publish(ModelBroker queue, int partition, Duration work) {
        queue.publish(
                IntStream.iterate(0, rank -> rank + 1)
                        .filter(rank -> Partitioner.of("key-" + (rank + 1), 6) == partition)
                        .findFirst()
                        .orElseThrow(),
                work);
    }

    /** Checks that the results lie in a range, apart from the time of a round, and come near both ends. */
    private static void assertSpan(DoubleSummaryStatistics results, double from, double to) {
        double margin = (to - from) / 6;
        assertThat(results.getMin()).as("min of %s", results).isBetween(from, from + margin + 0.05);
        assertThat(results.getMax()).as("max of %s", results).isBetween(to - margin, to + 0.05);
    }

    @ParameterizedTest
    @CsvSource({"CLASSIC, 6, 2, false", "CLASSIC, 10, 3, true", "CLASSIC, 45, 3, false", "CONSUMER, 45, 5, false"})
    void aKilledOrFrozenMemberLosesItsPartitionsWithinAHeartbeatOfTheSessionTimeout(
            GroupProtocol protocol, int session, int heartbeat, boolean frozen) {
        KafkaSpec spec = SPEC.withGroupProtocol(protocol)
                .withHeartbeatIntervalNanos(OptionalLong.of(heartbeat * SECOND))
                .withSessionTimeoutNanos(session * SECOND);
        assertSpan(
                trials(spec, queue -> {
                    queue.fail(0, frozen ? new Trouble.Pause() : new Trouble.Crash(false));
                    return until(queue, 1, 6);
                }),
                session - heartbeat,
                session + heartbeat);
    }

    @Test
    void aCommitCountsAsAHeartbeat() {
        assertSpan(
                trials(SPEC.withEnableAutoCommit(false), queue -> {
                    publish(queue, 0, QUICK);
                    queue.pass(QUICK);
                    queue.fail(0, new Trouble.Crash(false));
                    return until(queue, 1, 6);
                }),
                45,
                48);
    }

    @ParameterizedTest
    @CsvSource({"8, 3", "300, 1"})
    void aMemberThatDoesNotPollLosesItsPartitionsWithinAHeartbeatAfterTheLimit(int limit, int heartbeat) {
        KafkaSpec spec = SPEC.withHeartbeatIntervalNanos(OptionalLong.of(heartbeat * SECOND))
                .withMaxPollIntervalNanos(limit * SECOND);
        assertSpan(
                trials(spec, queue -> {
                    publish(queue, 0, Duration.ofHours(1));
                    return until(queue, 1, 6);
                }),
                limit,
                limit + heartbeat);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 3", "false, 45, 48"})
    void theOthersLearnOfACleanCloseAtTheirNextHeartbeat(boolean leaves, double from, double to) {
        assertSpan(
                trials(SPEC.withLeaveGroupOnClose(leaves), queue -> {
                    queue.fail(0, new Trouble.Closing());
                    return until(queue, 1, 6);
                }),
                from,
                to);
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 3", "0, 1, 0", "3, 2, 6", "5, 3, 10"})
    void aNewGroupWaitsForTheInitialDelayAndAgainIfMoreMembersCome(int delay, int members, double seconds) {
        ModelBroker queue = new ModelBroker(SPEC.withInitialRebalanceDelayNanos(delay * SECOND), members, 1);
        queue.pass(Duration.ofSeconds(1));
        IntStream.range(0, members).forEach(queue::start);
        assertThat(until(queue, 0, 1)).isBetween(seconds, seconds + 0.05);
    }

    private static double newcomer(ModelBroker queue) {
        queue.start(2);
        return until(queue, 2, 1);
    }

    @Test
    void anEagerNewcomerWaitsForTheOthersHeartbeats() {
        assertSpan(trials(SPEC, KafkaTimingTest::newcomer), 0, 3);
    }

    @Test
    void anEagerRebalanceLastsUntilTheBusyMemberPolls() {
        assertSpan(
                trials(SPEC, queue -> {
                    publish(queue, 0, Duration.ofSeconds(8));
                    return newcomer(queue);
                }),
                8,
                8);
    }

    /** Measured: 3.7 to 5.8 s. */
    @Test
    void aCooperativeNewcomerNeedsTwoRounds() {
        assertSpan(trials(COOPERATIVE, KafkaTimingTest::newcomer), 3, 6);
    }

    /** Measured: 19 to 43 s. */
    @ParameterizedTest
    @CsvSource({"0, 43", "1, 27"})
    void aCooperativeNewcomerWaitsForSeveralPollsOfABusyMember(int busy, double seconds) {
        assertSpan(
                trials(COOPERATIVE.withMaxPollRecords(1), queue -> {
                    IntStream.range(0, 20)
                            .forEach(each ->
                                    publish(queue, partitions(queue, busy).getFirst(), Duration.ofSeconds(8)));
                    queue.pass(Duration.ofMillis(4_990));
                    return newcomer(queue);
                }),
                seconds,
                seconds);
    }

    @Test
    void withTheProtocolConsumerANewcomerWorksAfterOneHeartbeatEvenIfAMemberIsBusy() {
        assertSpan(
                trials(CONSUMER, queue -> {
                    publish(queue, partitions(queue, 0).getFirst(), Duration.ofSeconds(8));
                    double first = newcomer(queue);
                    assertThat(first + until(queue, 2, 2)).isEqualTo(10);
                    return first;
                }),
                5,
                5);
    }

    @Test
    void aMemberThatDiesWhileItWaitsForARebalanceStillGetsPartitions() {
        assertSpan(
                trials(SPEC, queue -> {
                    publish(queue, 0, Duration.ofSeconds(100));
                    queue.start(2);
                    queue.fail(2, new Trouble.Crash(false));
                    queue.pass(Duration.ofSeconds(101));
                    assertThat(partitions(queue, 1)).hasSize(2);
                    return 101 + until(queue, 1, 3);
                }),
                100 + 45 + 3,
                100 + 45 + 3);
    }

    /** Measured at 10 messages a second: 2 to 49. */
    @ParameterizedTest
    @CsvSource({"10, 5", "40, 2"})
    void afterACrashAllSinceTheLastAutomaticCommitIsHandledAgain(int perSecond, int interval) {
        assertSpan(
                trials(SPEC.withAutoCommitIntervalNanos(interval * SECOND), queue -> {
                    for (int i = 0; i < 2 * interval * perSecond; i++) {
                        publish(queue, 0, QUICK);
                        queue.pass(Duration.ofSeconds(1).dividedBy(perSecond));
                    }
                    queue.fail(0, new Trouble.Crash(false));
                    queue.pass(Duration.ofMinutes(1));
                    return queue.events(Step.DONE_AGAIN).size();
                }),
                0,
                interval * perSecond);
    }

    @Test
    void theProducerKeepsMessagesDuringAnOutageUntilItsDeliveryTimeout() {
        ModelBroker queue = new ModelBroker(SPEC, 1, 1);
        queue.start(0);
        queue.pass(Duration.ofSeconds(1));
        queue.outage(true);
        for (int i = 0; i < 3; i++) {
            publish(queue, 0, QUICK);
            queue.pass(Duration.ofSeconds(50));
        }
        queue.outage(false);
        queue.pass(Duration.ofSeconds(1));
        assertThat(queue.events(Step.REFUSED))
                .extracting(ModelBroker.Event::nanos)
                .containsExactly(121 * SECOND);
        assertThat(queue.events(Step.DONE))
                .extracting(event -> event.message().number())
                .containsExactly(2, 3);
    }
}
