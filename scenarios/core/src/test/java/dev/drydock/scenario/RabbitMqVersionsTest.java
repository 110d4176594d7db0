package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that differ between versions of RabbitMQ. Files are those of rabbitmq-server, in {@code deps/rabbit/src}. */
class RabbitMqVersionsTest {
    private static final String POISON =
            "publish: { constant: 1/s }, poison: { at: [1s] }, consumers: { count: 2, work: 100ms }";
    private static final String HUNG =
            "publish: { constant: 2/s }, consumers: { count: 2, work: 10ms, faults: [ { at: 5s, blackHole: s1 } ] }";
    private static final String QUORUM = "version: 4.3, type: quorum, ";

    private static ScenarioText text(String rabbitmq, String queue) {
        return new ScenarioText("test", """
                scenario: a test
                duration: 100s
                queues: { jobs: { rabbitmq: { %s }, %s } }
                measure: { warmup: 0s, trials: 1 }
                """.formatted(rabbitmq, queue));
    }

    private static ProbedTrial run(String rabbitmq, String queue) {
        ProbedTrial trial = ProbedTrial.of(text(rabbitmq, queue));
        assertThat(trial.broken()).isEmpty();
        return trial;
    }

    /** 4.3.5, rabbit_channel.erl: only basic.reject marks a delivery as failed; 4.2.5, rabbit_fifo.erl: return_one counts all. */
    @ParameterizedTest
    @CsvSource({"4.2, false, 1", "4.2, true, 1", "4.3, false, 1", "4.3, true, 0"})
    void from43OnANackDoesNotCountTowardsTheDeliveryLimit(String version, boolean nack, double dead) {
        ProbedTrial trial =
                run("type: quorum, prefetch: 1, delivery-limit: 4, version: " + version + ", nack: " + nack, POISON);

        assertThat(trial.measure("deadLetters")).isEqualTo(dead);
        assertThat(trial.measure("redelivered")).isBetween(dead > 0 ? 4.0 : 1_000, dead > 0 ? 4.0 : 2_000);
    }

    /** 4.3.5, rabbit_fifo.erl: maybe_return_all counts the messages of a channel that is down as failed. */
    @Test
    void aCrashCountsAlsoForAConsumerThatUsesNack() {
        ProbedTrial trial = run(
                QUORUM + "prefetch: 1, delivery-limit: 2, nack: true", POISON.replace("[1s]", "[1s], crashFor: 1s"));

        assertThat(trial.measure("deadLetters")).isEqualTo(1);
        assertThat(trial.measure("redelivered")).isEqualTo(2);
    }

    /** rabbit_quorum_queue.erl: 4.0.9 has DEFAULT_DELIVERY_LIMIT, and 3.13.7 has not. */
    @ParameterizedTest
    @CsvSource({"3.10, 0", "3.13.7, 0", "4.0, 1", "4.3, 1"})
    void theDefaultDeliveryLimitCameWith40(String version, double dead) {
        assertThat(run("type: quorum, prefetch: 1, version: " + version, POISON).measure("deadLetters"))
                .isEqualTo(dead);
    }

    /** rabbit_fifo_client.erl: in 4.2.5 send_command hands a return to the code that appends it at the back, and in 4.3.5 not. */
    @ParameterizedTest
    @CsvSource({"4.2, false", "4.3, true"})
    void from43OnPoisonStaysAtTheFrontOfAQueueWithoutALimit(String version, boolean blocks) {
        ProbedTrial trial = run(
                "type: quorum, prefetch: 1, delivery-limit: -1, version: " + version,
                POISON.replace("count: 2", "count: 1"));

        assertThat(trial.measure("unfinished")).isCloseTo(blocks ? 0.99 : 0.01, within(0.02));
    }

    /** Release notes of 4.3.0: classic queues no longer evaluate consumer timeouts. */
    @ParameterizedTest
    @CsvSource({"4.2, 3", "4.3, 0"})
    void from43OnAClassicQueueLeavesAHungConsumerItsMessages(String version, double redelivered) {
        ProbedTrial trial = run("prefetch: 3, consumer_timeout: 7s, version: " + version, HUNG);

        assertThat(trial.measure("redelivered")).isEqualTo(redelivered);
        assertThat(trial.measure("unfinished") * 200).isCloseTo(3 - redelivered, within(0.1));
    }

    /** 4.3.5, rabbit_fifo.erl: evaluate_consumer_timeout runs at the earliest deadline, and its returns are no failures. */
    @Test
    void from43OnAQuorumQueueTakesEachMessageBackOnTimeAndDoesNotCountThat() {
        ProbedTrial trial = run(QUORUM + "prefetch: 3, consumer_timeout: 7s, delivery-limit: 0", HUNG);

        assertThat(trial.measure("age.max") / 1e9).isCloseTo(7.01, within(0.001));
        assertThat(trial.measure("redelivered")).isEqualTo(3);
        assertThat(trial.measure("lost")).isZero();
    }

    /**
     * 4.3.5, rabbit_channel.erl: a timeout sends basic.cancel, and the channel stays open. Spring AMQP 3.2.12, BlockingQueueConsumer:
     * a cancelled consumer handles what it holds before it is restarted. Here it holds three messages of 4 s, and the last is late.
     */
    @Test
    void aCancelledConsumerHandlesWhatItHoldsAndOnlyItsLateAcknowledgementsAreIgnored() {
        ProbedTrial trial = run(
                QUORUM + "prefetch: 3, consumer_timeout: 10s",
                "backlog: 3, publish: { constant: 0.05/s }, consumers: { count: 1, work: 4s }");

        assertThat(trial.measure("lost")).isZero();
        assertThat(trial.measure("redelivered")).isEqualTo(1);
        assertThat(trial.measure("duplicates")).isEqualTo(1);
    }

    /** 4.3.5, rabbit_fifo.erl: should_delay0 and calculate_ready_at. Each of the five attempts takes 101 ms. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            all      | delayed-retry-min: 2s                        | 8
            all      | delayed-retry-min: 2s, delayed-retry-max: 1m | 20
            failed   | delayed-retry-min: 2s, delayed-retry-max: 5s | 16
            returned | delayed-retry-min: 2s                        | 0
            """)
    void theDelayOfARetryGrowsWithItsFailuresUpToTheMax(String type, String delays, double seconds) {
        ProbedTrial trial = run(QUORUM + "delivery-limit: 4, delayed-retry-type: " + type + ", " + delays, POISON);

        assertThat(trial.measure("age.max") / 1e9).isCloseTo(seconds + 0.505, within(0.11));
        assertThat(trial.measure("deadLetters")).isEqualTo(1);
    }

    /** 4.3.5, rabbit_fifo.erl: calculate_ready_at multiplies by delivery_count, which a nack does not raise. */
    @Test
    void theDelayDoesNotGrowWithANack() {
        ProbedTrial trial = run(
                QUORUM + "nack: true, delayed-retry-type: returned, delayed-retry-min: 9900ms, delayed-retry-max: 1m",
                POISON);

        assertThat(trial.measure("redelivered")).isEqualTo(19);
    }

    /** 4.3.5, rabbit_fifo.erl: is_over_limit counts messages_ready_plus_delayed. */
    @Test
    void delayedMessagesCountTowardsTheLength() {
        ProbedTrial trial = run(
                QUORUM + "max-length: 5, overflow: reject-publish, delayed-retry-type: all, delayed-retry-min: 1h",
                "publish: { constant: 1/s }, poison: { share: 100% }, consumers: { work: 1ms }");

        assertThat(trial.measure("length.max")).isEqualTo(6);
        assertThat(trial.measure("refused")).isGreaterThan(90);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version: 4.3, prefetch: 3              | true  | in RabbitMQ 4.3 only quorum queues have a consumer_timeout
            version: 4.3, type: quorum, nack: true | false | does not count nacks towards delivery-limit
            type: quorum                           | false | the default delivery-limit of 20
            """)
    void aCauseNamesTheRuleOfTheVersion(String rabbitmq, boolean hung, String words) {
        assertThat(ScenarioRun.of(text(rabbitmq, hung ? HUNG : POISON))
                        .run()
                        .variants()
                        .getFirst()
                        .causes())
                .anyMatch(each -> each.cause().reason().contains(words));
    }

    @ParameterizedTest
    @CsvSource({"4.3, 4.3", "'\"4.3\"', 4.3", "4.3.6, 4.3.6", "3.10, 3.10"})
    void aRunNamesTheVersionAsItIsWritten(String written, String named) {
        assertThat(ScenarioRun.of(text("version: " + written, HUNG)).run().systems())
                .containsEntry("RabbitMQ", named);
    }

    @Test
    void aSweepNamesTheVersionsThatIgnoreASetting() {
        assertThat(ScenarioRun.of(
                                text("type: quorum, delayed-retry-type: all, delayed-retry-min: 1s", POISON),
                                "sweep={ queues.jobs.rabbitmq.version: [4.1, 4.3] }")
                        .loaded()
                        .remarks())
                .singleElement()
                .asString()
                .contains("delayed-retry-type has no effect", "(with version = 4.1)");
    }

    @Test
    void theAnswerExplainsEachVersionThatKeepsAPoisonMessage() {
        RunRecord run = ScenarioRun.of(
                        text(
                                "type: quorum, prefetch: 1, nack: true, dead-letter-exchange: parked",
                                POISON + " }, parked: { rabbitmq: {}"),
                        "duration=10s",
                        "measure.trials=3",
                        "answer=jobs.deadLetters",
                        "sweep={ queues.jobs.rabbitmq.version: [3.12, 4.0, 4.3] }")
                .run();

        assertThat(Answer.of(run).orElseThrow().replace('\u00a0', ' '))
                .contains("`delivery-limit` is not set")
                .doesNotContain("too few");
        assertThat(String.join(" ", Answer.to(run, Optional.empty()).rest())).contains("does not count nacks");
        assertThat(run.systems()).containsEntry("RabbitMQ", "3.12, 4.0 and 4.3");
    }

    @Test
    void aSweepNamesAllItsVersions() {
        assertThat(ScenarioRun.of(text("", HUNG), "sweep={ queues.jobs.rabbitmq.version: [4.3, 3.10, 4.3.6] }")
                        .run()
                        .systems())
                .containsEntry("RabbitMQ", "3.10, 4.3 and 4.3.6");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "4.30", "4.4", "3.1", "latest", "4.3.6.1"})
    void anUnknownVersionIsRefusedWithTheKnownOnes(String version) {
        assertThatThrownBy(() -> ScenarioRun.of(text("version: " + version, HUNG)))
                .hasMessageContaining("3.13, 4.0, 4.1, 4.2, 4.3")
                .hasMessageContaining("not " + version);
    }

    /** Release notes of 4.3.0: transient queues are denied by default. 3.13.7, rabbit_policies.erl: a delivery limit is at least 0. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version: 4.3, consumer_timeout: 1m                                                 | consumer_timeout has no effect
            version: 4.3, durable: false                                                       | durable is false, but RabbitMQ 4.3 refuses
            version: 3.13, type: quorum, delivery-limit: -1                                    | only from RabbitMQ 4.0 on
            version: 4.3, type: quorum, nack: true, requeue: false                             | no consumer returns a message
            prefetch: 1, message-ttl: 1500us                                                   | fraction of a millisecond
            type: quorum, nack: true                                                           | nack has no effect
            type: quorum, delayed-retry-type: all, delayed-retry-min: 1s                       | delayed-retry-type has no effect
            version: 4.3, type: quorum, delayed-retry-min: 1s                                  | delayed-retry-min has no effect
            version: 4.3, type: quorum, delayed-retry-type: returned, delayed-retry-min: 1s    | does not delay the messages
            """)
    void aSettingThatItsVersionIgnoresOrRefusesGetsAWarning(String rabbitmq, String warning) {
        assertThat(warnings(rabbitmq)).anyMatch(each -> each.contains(warning));
    }

    @Test
    void theSettingsOf43GetNoWarningTogether() {
        assertThat(warnings(
                        QUORUM + "nack: true, consumer_timeout: 1m, delayed-retry-type: all, delayed-retry-min: 1s"))
                .isEmpty();
    }

    private static List<String> warnings(String rabbitmq) {
        return ScenarioRun.of(text(rabbitmq, POISON + ", outages: [ { at: 9s, for: 1s } ]")).loaded().remarks().stream()
                .map(String::valueOf)
                .toList();
    }
}
