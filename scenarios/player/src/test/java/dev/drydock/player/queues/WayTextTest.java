package dev.drydock.player.queues;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.services.Figures;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Every sentence of a way, in trials so small that their times follow from the scenario. A failure takes 1 ms. */
class WayTextTest {

    @Test
    void aMessageWaitsInTheQueueAndThenInThePrefetchBuffer() {
        Recorded trial =
                Recorded.of("1s", "rabbitmq: { prefetch: 2 }\nbacklog: 4\nconsumers: { count: 1, work: 10ms }");

        assertThat(trial.way(1)).isEqualTo("""
                0 It is published to orders.
                0 The broker stores it. No other message is waiting.
                0 The broker delivers it to s1.
                0 s1 starts to handle it.
                10 s1 finishes it after 10 ms.
                10 The broker removes it, because it was acknowledged.
                """);
        assertThat(trial.way(4)).isEqualTo("""
                0 It is published to orders.
                0 The broker stores it behind 3 messages.
                20 After 20 ms in the queue, the broker delivers it to s1, which already has 1 message.
                30 s1 starts to handle it, after 10 ms in its prefetch buffer.
                40 s1 finishes it after 10 ms.
                40 The broker removes it, because it was acknowledged.
                """);
    }

    @Test
    void latencyIsNotCalledWaitingAndEachCoreHasAName() {
        Recorded trial = Recorded.of(
                "1s",
                "rabbitmq: { prefetch: 1 }\nlatency: 2ms\nbacklog: 2\nconsumers: { count: 1, cores: 2, work: 10ms }");

        assertThat(trial.way(2)).endsWith("""
                2 s1/2 starts to handle it, after 2 ms on the way and in its prefetch buffer.
                12 s1/2 finishes it after 10 ms.
                14 The broker removes it, because it was acknowledged.
                """);
    }

    @Test
    void poisonBecomesADeadLetterWhichGoesOnInTheNextQueue() {
        Recorded trial = Recorded.of("1s", """
                rabbitmq: { type: quorum, delivery-limit: 1, dead-letter-exchange: parked }
                backlog: 1
                poison: { at: [0s] }
                consumers: { count: 1, work: 10ms }
                """);

        assertThat(trial.way(1)).isEqualTo("""
                0 It is published to orders. It is poison: no consumer can handle it.
                0 The broker stores it. No other message is waiting.
                0 The broker delivers it to s1.
                0 s1 starts to handle it.
                10 s1 fails after 10 ms, because it is poison.
                11 The broker takes it back from s1, because its consumer rejected it with requeue.
                11 The broker delivers it to s1. This is delivery 2.
                11 s1 starts to handle it.
                21 s1 fails after 10 ms, because it is poison.
                22 The broker takes it back from s1, because its consumer rejected it with requeue.
                22 It becomes a dead letter, because it had been delivered 2 times (delivery_limit). It is published to parked as message 1.
                """);
        assertThat(trial.way(1, 1)).isEqualTo("""
                22 It is published to parked, as the dead letter of message 1 of orders.
                22 The broker stores it. No other message is waiting.
                end At the end of the trial, it is still in the queue.
                """);
        assertThat(trial.lines(0, 1).getLast().link()).isEqualTo(new MessageName("parked", 1));
        assertThat(trial.lines(1, 1).getFirst().link()).isEqualTo(new MessageName("orders", 1));
        assertThat(trial.tape().queues.get(1).servers).isEmpty();
    }

    @Test
    void aRetryIsFollowedThroughItsDelayAndTimedFromItsFirstPublishing() {
        Recorded trial = Recorded.of(
                Recorded.scenario("1s", """
                        rabbitmq: {}
                        retry: { via: [again] }
                        backlog: 2
                        poison: { at: [0s] }
                        consumers: { count: 1, work: 10ms, faults: [ { sinkhole: all } ] }
                        """) + "  again: { kafka: {}, delay: 2s, consumers: { work: 10ms } }\n",
                new MessageTape(0, Optional.empty()),
                null);

        assertThat(trial.way(2)).contains("It is published to again as message 2.");
        assertThat(trial.way(1, 2))
                .contains(
                        "as the dead letter of message 2 of orders. It has failed once.",
                        "After 2 s, its delay is over.",
                        "after it was first published.");
        assertThat(trial.way(1, 1))
                .contains("It is poison", "It is dropped, because retry.maxAttempts allows 2 attempts.");
    }

    /** The broker notices the end of a process after 20 ms. */
    @Test
    void aCrashReturnsTheMessageInTheHandlerAndThoseBehindIt() {
        Recorded trial = Recorded.of("1s", """
                rabbitmq: {}
                backlog: 2
                consumers: { count: 1, work: 10ms, faults: [ { at: 5ms, for: 100ms, crash: s1 } ] }
                """);

        assertThat(trial.way(1)).contains("""
                5 Meanwhile, s1 crashes.
                5 s1 stops after 5 ms without finishing it, because its process ended.
                25 The broker takes it back from s1, because its consumer crashed.
                105 Meanwhile, s1 starts again.
                105 After 80 ms in the queue, the broker delivers it to s1. This is delivery 2.
                """);
        assertThat(trial.way(2))
                .contains(
                        "25 The broker takes it back from s1, because its consumer crashed. s1 had not started on it.\n");
    }

    @Test
    void withAutoAckACrashLosesIt() {
        Recorded trial = Recorded.of("1s", """
                rabbitmq: { autoAck: true }
                backlog: 2
                consumers: { count: 1, work: 10ms, faults: [ { at: 15ms, crash: s1 } ] }
                """);

        assertThat(trial.way(1)).endsWith("10 With autoAck, the broker does not wait for an acknowledgement.\n");
        assertThat(trial.way(2))
                .endsWith("35 It is lost, because its consumer crashed, and with autoAck the broker had no copy.\n");
    }

    @Test
    void aFullQueueRefusesAndAnOldMessageExpires() {
        Recorded trial = Recorded.of(
                "1s", "rabbitmq: { max-length: 1, overflow: reject-publish, message-ttl: 50ms }\nbacklog: 2");

        assertThat(trial.way(1))
                .endsWith(
                        "50 It becomes a dead letter, because its time to live was over (expired). There is no queue for dead letters.\n");
        assertThat(trial.way(2))
                .isEqualTo("0 It is published to orders.\n0 Publishing fails, because the queue was full.\n");
    }

    /** Consumers connect again 5 s after they have found their channel closed. */
    @Test
    void anOutageDuringTheHandlerMakesADuplicate() {
        Recorded trial = Recorded.of("10s", """
                rabbitmq: {}
                backlog: 1
                outages: [ { at: 4ms, for: 1s } ]
                consumers: { count: 1, work: 10ms }
                """);

        assertThat(trial.way(1)).endsWith("""
                4 Meanwhile, the broker is down.
                4 The broker takes it back from s1, because the broker went down.
                10 s1 finishes it after 10 ms.
                1004 Meanwhile, the broker is back.
                5010 After 5.01 s in the queue, the broker delivers it to s1. This is delivery 2.
                5010 s1 starts to handle it.
                5020 s1 finishes it after 10 ms. This is a duplicate: it had been handled before.
                5020 The broker removes it, because it was acknowledged.
                """);
    }

    @Test
    void saysWhereAMessageIsAtTheEnd() {
        Recorded trial = Recorded.of("1s", """
                rabbitmq: { prefetch: 2, heartbeat: 0s }
                backlog: 3
                consumers: { count: 1, work: 10ms, faults: [ { at: 5ms, pause: s1 } ] }
                """);

        assertThat(trial.way(1)).endsWith("end At the end of the trial, s1 has still not finished it.\n");
        assertThat(trial.way(2)).endsWith("end At the end of the trial, s1 has not started on it.\n");
        assertThat(trial.way(3)).endsWith("end At the end of the trial, it is still in the queue.\n");
    }

    /** Kafka's own producer puts this key into partition 8 of 12. */
    @Test
    void kafkaHasAPartitionAnOffsetAKeyAPollAndACommit() {
        Recorded trial = Recorded.of("1s", """
                kafka: { partitions: 12, enableAutoCommit: false, maxPollRecords: 3 }
                keyNames: [ user-1 ]
                backlog: 5
                consumers: { count: 1, work: 10ms }
                """);

        assertThat(trial.way(5)).isEqualTo("""
                0 It is published to orders.
                0 The broker appends it to partition 8 at offset 4. Its key is user-1.
                30 After 30 ms in its partition, s1 fetches it in a poll of 2 messages.
                40 s1 starts to handle it, after 10 ms in its buffer.
                50 s1 finishes it after 10 ms.
                50 It no longer counts towards the lag, because its offset was committed.
                """);
    }

    @Test
    void kafkaTriesPoisonAgainAndHoldsUpWhatIsBehindIt() {
        String keys =
                "kafka: { partitions: 1, fetchMaxWait: 100ms, backOff: 100ms%s }\nbacklog: 2\npoison: { at: [0s] }\nconsumers: { count: 1, work: 10ms }";

        assertThat(Recorded.of("1s", keys.replace("%s", ", maxAttempts: 2")).way(1))
                .endsWith("""
                10 s1 fails after 10 ms, because it is poison.
                11 It must be fetched again, because its consumer tries it again.
                111 After 100 ms in its partition, s1 fetches it in a poll of 2 messages. This is delivery 2.
                111 s1 starts to handle it.
                121 s1 fails after 10 ms, because it is poison.
                122 It becomes a dead letter, because its consumer gave up after 2 attempts. There is no queue for dead letters.
                """);
        assertThat(Recorded.of("1s", keys.replace("%s", "")).way(2))
                .endsWith("end At the end of the trial, no handler has started on it.\n");
    }

    @Test
    void kafkasProducerHoldsAMessageWhileTheBrokerIsDown() {
        String keys =
                "kafka: { partitions: 1 }\npublish: { constant: 1/s }\nconsumers: { count: 1, work: 10ms }\noutages: ";
        Recorded back = Recorded.of("3s", keys + "[ { at: 500ms, for: 2s } ]");
        int held = back.orders().way(1).published > 500_000_000 ? 1 : 2;
        long waited = 2_500_000_000L - back.orders().way(held).published;

        assertThat(back.way(held))
                .contains("2500 Meanwhile, the broker is back.\n2500 After " + Figures.time(waited)
                        + " at the producer, the broker appends it to partition 0 at offset " + (held - 1) + ".\n");
        assertThat(Recorded.of(
                                "3s",
                                keys.replace("partitions: 1", "partitions: 1, deliveryTimeout: 1s")
                                        + "[ { at: 500ms } ]")
                        .way(held))
                .endsWith(" Publishing fails, because the broker was down for longer than deliveryTimeout.\n");
    }

    @Test
    void aMessageThatIsDoneMayNotBeCommittedAtTheEnd() {
        Recorded trial =
                Recorded.of("1s", "kafka: { autoCommitInterval: 1h }\nbacklog: 1\nconsumers: { count: 1, work: 10ms }");

        assertThat(trial.way(1))
                .endsWith(
                        "10 s1 finishes it after 10 ms.\nend At the end of the trial, its offset is not committed.\n");
    }

    /** A round takes 2 ms and four steps, for twice the duration. */
    @Test
    void ofAMillionStepsTheFirstAndTheLastAreKept() {
        Recorded trial = Recorded.of(
                "250s", "rabbitmq: {}\nbacklog: 1\npoison: { at: [0s] }\nconsumers: { count: 1, work: 1ms }");

        assertThat(trial.lines(0, 1)).hasSize(2 + Way.MOST + 2);
        assertThat(trial.way(1)).contains("""
                        8 The broker takes it back from s1, because its consumer rejected it with requeue.
                        8 999,970 steps are left out here, with 249,993 deliveries.
                        499993 s1 fails, because it is poison.
                        """).endsWith("""
                        500000 The broker delivers it to s1. This is delivery 250,001.
                        500000 s1 starts to handle it.
                        end At the end of the trial, s1 has still not finished it.
                        """);
    }

    @Test
    void ofManyEventsOfTheBrokerTheFirstAreListed() {
        Recorded trial =
                Recorded.of("1s", "rabbitmq: {}\nbacklog: 1\noutages: [ { at: 100ms, every: 200ms, for: 50ms } ]");

        assertThat(trial.way(1)).endsWith("""
                500 Meanwhile, the broker is down.
                550 Meanwhile, the broker is back. 4 later events are not listed here.
                end At the end of the trial, it is still in the queue.
                """);
    }
}
