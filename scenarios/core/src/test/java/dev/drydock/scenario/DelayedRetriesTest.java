package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.variants;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.CauseCount;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.sim.service.queue.QueueLaws;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A message is followed through dead letters, delay queues and retry topics, and counts once. */
class DelayedRetriesTest {
    private static final double SECOND = 1e9;
    private static final double MILLISECOND = 1e6;

    /** Runs queues without a warm-up, and checks every law and that the causes add up. */
    private static TrialRecord trial(String duration, String queues) {
        TrialRecord trial =
                InlineTrials.trial("duration: " + duration + "\nmeasure: { warmup: 0s }\nqueues:\n" + queues.indent(2));
        assertThat(trial.verdicts()).as(queues).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        trial.measures().forEach((name, share) -> {
            if (name.endsWith("errors") || name.endsWith("unfinished")) {
                assertThat(trial.causes().stream()
                                .filter(count -> count.measure().equals(name))
                                .mapToDouble(count -> count.count() / (double) count.among())
                                .sum())
                        .as(name + " of\n" + queues)
                        .isCloseTo(share, within(1e-9));
            }
        });
        return trial;
    }

    private static List<CauseCount> causes(TrialRecord trial, String measure) {
        return trial.causes().stream()
                .filter(count -> count.measure().equals(measure))
                .toList();
    }

    private static CauseCount onlyCause(TrialRecord trial, String measure) {
        assertThat(causes(trial, measure)).hasSize(1);
        return causes(trial, measure).getFirst();
    }

    /** Returns the milliseconds that the slowest percent spent on each part. */
    private static Map<String, Long> slowest(TrialRecord trial) {
        Map<String, Long> parts = new TreeMap<>();
        trial.times().stream()
                .filter(time -> time.measure().equals("sojourn"))
                .flatMap(time -> time.parts().stream())
                .filter(part -> part.slowestNanos() > 0)
                .forEach((TimeSpent.Part part) ->
                        parts.put(part.cause().name(), Math.round(part.slowestNanos() / MILLISECOND)));
        return parts;
    }

    @Test
    void aMessageThatIsHandledBehindADelayQueueIsASuccess() {
        TrialRecord trial = trial("20s", """
                later: { rabbitmq: { message-ttl: 3s, dead-letter-exchange: mail }, publish: { constant: 10/s } }
                mail: { rabbitmq: { prefetch: 1 }, consumers: { work: 7ms } }
                """);

        assertThat(trial.measures()).containsEntry("lost", 0.0).containsEntry("overloaded", 0.0);
        assertThat(trial.measures().get("sojourn.mean")).isEqualTo(3.007 * SECOND, within(1.0));
        assertThat(trial.measures().get("age.max")).isEqualTo(3.007 * SECOND, within(1.0));
        assertThat(trial.measures().get("mail.sojourn.mean")).isEqualTo(7 * MILLISECOND);
        assertThat(trial.measures().get("handledLater"))
                .isEqualTo(trial.measures().get("arrivals") * 20);
        assertThat(slowest(trial)).containsOnly(Map.entry("delay", 3000L), Map.entry("work-in-mail", 7L));
        assertThat(trial.verdicts()).extracting(Verdict::name).contains(QueueLaws.FOLLOWED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a: { rabbitmq: { message-ttl: $, dead-letter-exchange: b }, publish: { poisson: 50/s } }; b: { rabbitmq: {}, consumers: { work: 1ms } } | message-ttl
        a: { kafka: {}, delay: $, publish: { poisson: 50/s }, consumers: { work: 1ms } } | delay
        """)
    void theTrialWaitsOutDelaysAndCallsNoWaitingMessageFailed(String queues, String key) {
        TrialRecord waited = trial("10s", queues.replace("; ", "\n").replace("$", "10m"));
        TrialRecord ended = trial("10s", queues.replace("; ", "\n").replace("$", "48h"));

        assertThat(waited.measures()).containsEntry("lost", 0.0).containsEntry("overloaded", 0.0);
        assertThat(waited.measures().get("sojourn.mean")).isCloseTo(600 * SECOND, within(0.01 * SECOND));
        assertThat(ended.measures())
                .containsEntry("errors", 0.0)
                .containsEntry("unfinished", 1.0)
                .containsEntry("overloaded", 0.0);
        TrialSpec spec = variants("duration: 10s\nqueues:\n"
                        + queues.replace("; ", "\n").replace("$", "48h").indent(2))
                .getFirst()
                .scenario()
                .trial(InlineTrials.PROTOCOLS);
        assertThat(Trials.run(spec, 1, 1).withUnanswered()).doesNotContainKey("errors");
        assertThat(onlyCause(ended, "unfinished").cause().reason()).contains("still waiting out a delay", key);
    }

    @ParameterizedTest
    @CsvSource({"20ms, 0", "200ms, 1"})
    void aDelayQueueHasNoSteadyStateIfItsTargetHasNone(String work, double overloaded) {
        TrialRecord trial = trial("20s", """
                later: { rabbitmq: { message-ttl: 1s, dead-letter-exchange: mail }, publish: { poisson: 5.1/s } }
                mail: { rabbitmq: { prefetch: 1 }, consumers: { work: %s } }
                """.formatted(work));

        assertThat(trial.measures())
                .containsEntry("overloaded", overloaded)
                .containsEntry("mail.overloaded", overloaded);
    }

    /** RabbitMQ 4.3.5, {@code rabbit_dead_letter:detect_cycles}: a rejection lets a message return. */
    @Test
    void aRejectedMessageComesBackAfterItsDelayUntilItIsHandled() {
        TrialRecord trial = trial("30s", """
                work:
                  rabbitmq: { prefetch: 1, requeue: false, dead-letter-exchange: wait }
                  publish: { constant: 1/s }
                  consumers: { work: 10ms, faults: [ { at: 4500ms, for: 5s, sinkhole: all } ] }
                wait: { rabbitmq: { message-ttl: 2200ms, dead-letter-exchange: work } }
                """);

        // Those of 5 to 9 s need 3, 2, 2, 1 and 1 further attempts.
        assertThat(trial.measures())
                .containsEntry("lost", 0.0)
                .containsEntry("deadLetters", 5.0)
                .containsEntry("handledLater", 5.0)
                .containsEntry("delayedRetries", 9.0)
                .containsEntry("duplicates", 0.0);
        assertThat(trial.measures().get("arrivals")).isCloseTo(1, within(0.04));
        assertThat(slowest(trial))
                .containsOnly(
                        Map.entry("delay-in-wait", 6600L), Map.entry("handler-failed", 3L), Map.entry("work", 10L));
    }

    /** RabbitMQ 4.3.5, {@code mc:is_death_cycle}: expired, maxlen and delivery_limit are no rejections. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        type: quorum, delivery-limit: 1 | consumers: { work: 1ms }, poison: { at: [0s] } | 0s
        message-ttl: 1s | consumers: { faults: [ { crash: all } ] } | 1s
        max-length: 0 | consumers: { faults: [ { crash: all } ] } | 0s
        """)
    void aCycleWithoutARejectionDropsTheMessage(String rule, String consumers, String delay) {
        TrialRecord trial = trial("10s", """
                work: { rabbitmq: { prefetch: 1, %s, dead-letter-exchange: wait }, backlog: 1, %s }
                wait: { rabbitmq: { message-ttl: %s, dead-letter-exchange: work } }
                """.formatted(rule, consumers, delay));

        assertThat(trial.measures()).containsEntry("errors", 1.0).containsEntry("wait.deadLetters", 1.0);
        assertThat(onlyCause(trial, "errors").cause().name()).isEqualTo("dead-letter-cycle-in-wait");
    }

    @Test
    void aCycleWithoutConsumersOrDelaysEnds() {
        TrialRecord trial = trial("1s", """
                a: { rabbitmq: { message-ttl: 0s, dead-letter-exchange: b }, backlog: 20000 }
                b: { rabbitmq: { message-ttl: 0s, dead-letter-exchange: a } }
                """);

        assertThat(trial.measures()).containsEntry("deadLetters", 20000.0).containsEntry("b.deadLetters", 20000.0);
    }

    @ParameterizedTest
    @CsvSource({"work", "wait"})
    void poisonInACycleWithoutALimitIsNamedAndDoesNotStopTheClock(String target) {
        TrialRecord trial = trial("2s", """
                work: { rabbitmq: { requeue: false, dead-letter-exchange: %s }, backlog: 1, poison: { at: [0s] }, consumers: { work: 0s } }
                wait: { rabbitmq: { message-ttl: 0s, dead-letter-exchange: work } }
                """.formatted(target));

        assertThat(trial.measures().get("delayedRetries")).isCloseTo(4000, within(2.0));
        assertThat(onlyCause(trial, "unfinished").cause().name()).isEqualTo("endless-retries-poison");
    }

    /** Spring Kafka 4.2, {@code DestinationTopicPropertiesFactory}: attempts include the first, and the last topic is used again. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rabbitmq | via: [first, second], parkIn: parked                 | 2 | 1 | 3
        rabbitmq | via: [first, second], maxAttempts: 5                 | 4 | 0 | 7
        rabbitmq | via: [first, second], maxAttempts: 1, parkIn: parked | 0 | 1 | 0
        kafka    | via: [first, second], parkIn: parked                 | 2 | 1 | 3
        kafka    | via: [first, second], maxAttempts: 5                 | 4 | 0 | 7
        """)
    void poisonPassesTheTiersAndIsThenParkedOrDropped(String broker, String retry, int retries, int parked, int age) {
        String tier = broker.equals("kafka")
                ? "{ kafka: {}, delay: %s, consumers: { work: 1ms } }"
                : "{ rabbitmq: { message-ttl: %s, dead-letter-exchange: work } }";
        TrialRecord trial = trial("5s", """
                work: { %s: {}, retry: { %s }, backlog: 4, poison: { at: [0s] }, consumers: { work: 1ms } }
                first: %s
                second: %s
                parked: { rabbitmq: {}, consumers: { work: 1ms } }
                """.formatted(broker, retry, tier.formatted("1s"), tier.formatted("2s")));

        assertThat(trial.measures())
                .containsEntry("errors", 0.25)
                .containsEntry("unfinished", 0.0)
                .containsEntry("deadLetters", 1.0)
                .containsEntry("delayedRetries", (double) retries)
                .containsEntry("parked.arrivals", parked / 5.0);
        assertThat(trial.measures().getOrDefault("parked.lost", 0.0)).isZero();
        assertThat(trial.measures().get("age.max")).isCloseTo(age * SECOND, within(0.02 * SECOND));
        assertThat(onlyCause(trial, "errors").cause().reason())
                .contains("poison", "after " + (retries + 1) + " attempt");
    }

    /** RabbitMQ 4.3.5, {@code mc:record_death}: x-death counts the rejections of a queue, from which applications take their limit. */
    @Test
    void aLimitEndsTheCycleOfTheDeadLetterExchange() {
        TrialRecord trial = trial("5s", """
                work:
                  rabbitmq: { requeue: false, dead-letter-exchange: wait }
                  retry: { maxAttempts: 3, parkIn: parked }
                  backlog: 10
                  poison: { share: 100% }
                  consumers: { work: 1ms }
                wait: { rabbitmq: { message-ttl: 1m, dead-letter-exchange: work } }
                parked: { rabbitmq: {} }
                """);

        assertThat(trial.measures())
                .containsEntry("errors", 1.0)
                .containsEntry("deadLetters", 10.0)
                .containsEntry("delayedRetries", 20.0)
                .containsEntry("wait.length.max", 10.0);
        assertThat(onlyCause(trial, "errors").cause().reason()).contains("after 3 attempts; parked in parked");
    }

    @Test
    void aMessageThatReturnsIsNotPoisonedAnew() {
        TrialRecord trial = trial("20s", """
                work:
                  rabbitmq: {}
                  retry: { via: [wait], maxAttempts: 40 }
                  publish: { poisson: 100/s }
                  poison: { share: 10% }
                  consumers: { count: 4, work: 1ms, faults: [ { errors: all, share: 60% } ] }
                wait: { rabbitmq: { message-ttl: 10ms, dead-letter-exchange: work } }
                """);

        assertThat(trial.measures().get("lost")).isCloseTo(0.1, within(0.025));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        consumers: {}                | 0.25 | given-up-poison
        consumers: {}, parking: true | 0.5  | given-up-handler-failed given-up-poison
        backlog: 0                   | 0.5  | given-up-handler-failed given-up-poison
        """)
    void aQueueOfDeadLettersHandlesAllButPoisonUnlessItOnlyParksThem(String keys, double lost, String names) {
        TrialRecord trial = trial("4500ms", """
                work:
                  rabbitmq: { requeue: false, dead-letter-exchange: failed }
                  publish: { trace: [1s, 2s, 3s, 4s] }
                  poison: { at: [1s] }
                  consumers: { work: 1ms, faults: [ { at: 1500ms, for: 1s, sinkhole: all } ] }
                failed: { rabbitmq: { requeue: false }, %s }
                """.formatted(keys));

        assertThat(trial.measures()).containsEntry("errors", lost).containsEntry("deadLetters", 2.0);
        assertThat(causes(trial, "errors"))
                .extracting(count -> count.cause().name())
                .containsExactlyInAnyOrder(names.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rabbitmq: { requeue: false, dead-letter-exchange: log }                  | given-up-poison
        rabbitmq: { type: quorum, delivery-limit: 2, dead-letter-exchange: log } | given-up-poison
        kafka: { maxAttempts: 2, deadLetterTopic: log }                          | given-up-poison
        rabbitmq: { requeue: false, dead-letter-exchange: second }               | given-up-poison-in-second
        rabbitmq: { requeue: false, dead-letter-exchange: wait }                 | expired-delay-in-wait
        """)
    void poisonIsParkedInAQueueThatCannotSendItOn(String broker, String cause) {
        TrialRecord trial = trial("5s", """
                work: { %s, backlog: 1, poison: { at: [0s] }, consumers: { work: 1ms } }
                second: { rabbitmq: { requeue: false, dead-letter-exchange: log }, consumers: { work: 1ms } }
                wait: { rabbitmq: { message-ttl: 1s, dead-letter-exchange: log } }
                log: { rabbitmq: {}, consumers: { work: 1ms } }
                """.formatted(broker));

        assertThat(trial.measures())
                .containsEntry("errors", 1.0)
                .containsEntry("log.arrivals", 0.2)
                .containsEntry("log.lost", 0.0)
                .containsEntry("log.redelivered", 0.0);
        assertThat(onlyCause(trial, "errors").cause().name()).isEqualTo(cause);
        assertThat(onlyCause(trial, "errors").cause().reason()).contains("parked in log");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rabbitmq: { message-ttl: 1s, dead-letter-exchange: last }        | rabbitmq: { requeue: false }
        rabbitmq: { message-ttl: 1s, dead-letter-exchange: wait }        | rabbitmq: { requeue: false }
        rabbitmq: {}, consumers: {}, retry: { via: [last] }              | rabbitmq: {}
        rabbitmq: {}, consumers: {}, retry: { via: [wait] }              | rabbitmq: { requeue: false }
        kafka: { maxAttempts: 1, deadLetterTopic: last }, consumers: {}  | kafka: { maxAttempts: 1 }, delay: 1s
        """)
    void poisonFailsAtItsFirstConsumersAndAtThoseOfItsRetries(String first, String last) {
        TrialRecord trial = trial("5s", """
                first: { %s, backlog: 1, poison: { at: [0s] } }
                wait: { rabbitmq: { message-ttl: 1s, dead-letter-exchange: last } }
                last: { %s, consumers: { work: 1ms } }
                """.formatted(first, last));

        assertThat(trial.measures()).containsEntry("errors", 1.0).containsEntry("last.errors", 1.0);
    }

    /** RabbitMQ 4.3.5, {@code rabbit_dead_letter:publish}. The message is back after 1 s, and waits for its consumer until 5 s. */
    @ParameterizedTest
    @CsvSource({"expiration, 0", "message-ttl, 1"})
    void aDeadLetterLosesItsExpirationButNotTheTimeToLiveOfTheQueue(String key, double lost) {
        TrialRecord trial = trial("20s", """
                work:
                  rabbitmq: { %s: 2s }
                  retry: { via: [wait] }
                  publish: { trace: [100ms] }
                  consumers: { work: 1ms, faults: [ { for: 200ms, sinkhole: all }, { at: 500ms, for: 4500ms, crash: all } ] }
                wait: { rabbitmq: { message-ttl: 1s, dead-letter-exchange: work } }
                """.formatted(key));

        assertThat(trial.measures()).containsEntry("delayedRetries", 1.0).containsEntry("lost", lost);
    }

    /** Spring Kafka 4.2, {@code ContainerPartitionPausingBackOffManager}: the partition is paused, and the consumer goes on polling. */
    @Test
    void theConsumerOfARetryTopicWaitsWithoutLeavingItsGroupAndKeysLoseTheirOrder() {
        TrialRecord trial = trial("30s", """
                orders:
                  kafka: { maxAttempts: 1, deadLetterTopic: again }
                  publish: { constant: 1/s }
                  keys: { uniform: 1 }
                  consumers: { work: 1ms, faults: [ { at: 4500ms, for: 3s, sinkhole: all } ] }
                again: { kafka: { maxPollInterval: 2s }, delay: 10s, consumers: { work: 1ms } }
                """);

        assertThat(trial.measures())
                .containsEntry("lost", 0.0)
                .containsEntry("reordered", 3.0)
                .containsEntry("again.rebalances", 0.0)
                .containsEntry("again.lag.max", 3.0)
                .containsEntry("again.forwarded", 3.0);
        assertThat(slowest(trial)).containsEntry("delay-in-again", 10_000L);
        assertThat(trial.verdicts())
                .filteredOn(verdict -> verdict.name().equals(QueueLaws.IN_ORDER))
                .allMatch(verdict -> verdict.detail().contains("does not keep the order of its key"));
    }

    @Test
    void aRetryThatIsPublishedTwiceIsOneSuccessAndADuplicate() {
        TrialRecord trial = trial("40s", """
                orders:
                  kafka: { autoCommitInterval: 1h, sessionTimeout: 6s }
                  retry: { via: [again] }
                  backlog: 1
                  consumers: { work: 1ms, faults: [ { sinkhole: all }, { at: 1s, for: 1s, crash: all } ] }
                again: { kafka: {}, delay: 20s, consumers: { work: 1ms } }
                """);

        assertThat(trial.measures())
                .containsEntry("lost", 0.0)
                .containsEntry("handledLater", 1.0)
                .containsEntry("again.forwarded", 1.0)
                .containsEntry("again.duplicates", 1.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        retry: {}                 | retry must have maxAttempts or via
        retry: { maxAttempts: 3 } | need a queue to wait in
        retry: { via: [wait] }    | must lead to consumers, but end in wait
        retry: { via: [wiat] }    | 'wiat', which does not exist
        delay: 1s                 | give it message-ttl and dead-letter-exchange
        """)
    void retriesThatLeadNowhereAreRefused(String keys, String message) {
        assertThatThrownBy(() -> variants("queues: { work: { rabbitmq: {}, backlog: 1, consumers: {}, " + keys
                        + " }, wait: { rabbitmq: {} } }"))
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(message);
    }

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("seeds")
    void theLawsHoldOnAnyRoute(int seed) {
        Random random = new Random(seed);
        StringBuilder queues = new StringBuilder();
        for (String name : List.of("a", "b", "c")) {
            String target = pick(random, "a", "b", "c");
            boolean consumed = name.equals("a") || random.nextBoolean();
            String broker = consumed && random.nextBoolean()
                    ? "kafka: { partitions: 2, minSessionTimeout: 100ms, sessionTimeout: 500ms, heartbeatInterval: 100ms, initialRebalanceDelay: 0s,"
                            + " deliveryTimeout: 200ms, maxAttempts: 2, deadLetterTopic: " + target + " }"
                            + pick(random, "", ", delay: 300ms")
                    : "rabbitmq: { prefetch: 3, heartbeat: 1s, dead-letter-exchange: " + target
                            + pick(random, "", ", requeue: false", ", type: quorum, delivery-limit: 1")
                            + pick(random, "", ", message-ttl: 0s", ", message-ttl: 200ms", ", expiration: 0s..1s")
                            + pick(random, "", ", max-length: 3", ", max-length: 3, overflow: reject-publish") + " }";
            queues.append(name + ": { " + broker)
                    .append(name.equals("a") || random.nextBoolean() ? ", publish: { poisson: 30/s }" : "")
                    .append(pick(random, "", ", latency: 2ms", ", outages: [ { at: 1s, for: 500ms } ]"));
            if (consumed) {
                queues.append(pick(random, "", ", poison: { share: 2% }", ", parking: " + !name.equals("a")))
                        .append(
                                name.equals("a")
                                        ? pick(random, "", ", retry: { via: [a], maxAttempts: 3, parkIn: c }")
                                        : "")
                        .append(
                                ", consumers: { count: 2, work: { exponential: 10ms }, faults: [ { errors: all, share: 20% },")
                        .append(" { at: 700ms, for: 1s, " + pick(random, "crash", "pause", "leak", "drain")
                                + ": s1 } ] }");
            }
            queues.append(" }\n");
        }

        assertThat(trial("3s", queues.toString()).measures().get("lost")).isBetween(0.0, 1.0);
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
