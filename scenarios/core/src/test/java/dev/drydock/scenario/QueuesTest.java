package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static dev.drydock.scenario.InlineTrials.variants;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.service.queue.QueueLaws;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queues as parts of scenarios: between services, with outages and dead letters, and what they measure. */
class QueuesTest {
    private static final double SECOND = 1e9;

    private static TrialRecord queue(String duration, String keys) {
        return trial("duration: " + duration + "\nqueues: { orders: { " + keys + " } }");
    }

    private static Verdict law(TrialRecord trial, String name) {
        return trial.verdicts().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<Double> track(TrialRecord trial, String name) {
        return trial.tracks().stream()
                .filter(each -> each.name().equals(name))
                .map(Track::values)
                .findFirst()
                .orElseThrow();
    }

    /** Oracle 17, and the same with other numbers: the lag is the rate times S - H to S + H, and shrinks by capacity minus rate. */
    @ParameterizedTest
    @CsvSource({"100, 150, 45, 3", "20, 100, 10, 2"})
    void lagGrowsUntilAWaitingConsumerTakesOver(int rate, int capacity, int session, int heartbeat) {
        for (int seed = 1; seed <= 5; seed++) {
            TrialRecord trial = trial("""
                    duration: 170s
                    queues:
                      orders:
                        kafka: { enableAutoCommit: false, maxPollRecords: 1, sessionTimeout: %ds, heartbeatInterval: %ds }
                        publish: { constant: %d/s }
                        consumers: { count: 2, work: %dns, faults: [ { at: 10s, crash: s1 } ] }
                    """.formatted(session, heartbeat, rate, 1_000_000_000 / capacity), seed);

            double lag = trial.measures().get("lag.max");
            assertThat(lag).isBetween((double) rate * (session - heartbeat), rate * (session + heartbeat) + 3.0);
            assertThat(trial.measures().get("catchUp") / SECOND).isCloseTo(lag / (capacity - rate), within(0.2));
            assertThat(trial.measures().get("pause.max") / SECOND).isCloseTo(lag / rate, within(0.2));
        }
    }

    @Test
    void aPrefetchOfOneServesTheSameRequestsAsTheLeastWorkLeft() {
        String service =
                "duration: 100s\nservices: { api: { traffic: { arrivals: { poisson: 150/s } }, servers: { count: 2 }, balancer: { policy: %s } } }";

        TrialRecord pushed = trial(service.formatted("least-work"));
        TrialRecord pulled = trial(service.formatted("{ rabbitmq: { prefetch: 1 } }"));
        TrialRecord queued =
                queue("100s", "rabbitmq: { prefetch: 1 }, publish: { poisson: 150/s }, consumers: { count: 2 }");

        assertThat(pulled.measures().get("sojourn.mean"))
                .isCloseTo(pushed.measures().get("sojourn.mean"), within(1.0));
        assertThat(queued.measures()).isEqualTo(pulled.measures());
    }

    @Test
    void aPublisherWaitsForTheConfirmationAndConsumersCallOthers() {
        TrialRecord trial = trial("""
                duration: 10s
                services:
                  api: { traffic: { arrivals: { constant: 10/s } }, work: 1ms, balancer: { policy: random }, calls: [ { service: orders } ] }
                  db: { work: 20ms, balancer: { policy: random } }
                queues:
                  orders: { rabbitmq: {}, latency: 2ms, consumers: { work: 50ms, calls: [ { service: db } ] } }
                """);

        assertThat(trial.measures()).containsEntry("sojourn.mean", 5e6).containsEntry("orders.sojourn.mean", 72e6);
        assertThat(trial.measures().get("db.arrivals")).isCloseTo(10, within(0.2));
        assertThat(trial.verdicts()).allMatch(verdict -> verdict.status() == Verdict.Status.HELD);
    }

    @Test
    void whileTheBrokerIsDownRabbitMqRefusesAndKafkasProducerWaits() {
        String rest = ", publish: { constant: 10/s }, consumers: { work: 1ms }, outages: [ { at: 10050ms, for: 8s } ]";

        TrialRecord rabbit = queue("30s", "rabbitmq: {}" + rest);
        TrialRecord kafka = queue("30s", "kafka: {}" + rest);
        TrialRecord impatient = queue("30s", "kafka: { deliveryTimeout: 3s }" + rest);

        assertThat(rabbit.measures()).containsEntry("refused", 80.0).containsEntry("losses", 0.0);
        assertThat(rabbit.measures().get("age.max") / SECOND)
                .as("until the second attempt to reconnect")
                .isCloseTo(1.95, within(0.01));
        assertThat(kafka.measures())
                .containsEntry("refused", 0.0)
                .containsEntry("lost", 0.0)
                .containsEntry("rebalances", 0.0);
        assertThat(kafka.measures().get("age.max") / SECOND).isCloseTo(7.95, within(0.01));
        assertThat(impatient.measures()).containsEntry("refused", 50.0);
        assertThat(rabbit.faults())
                .singleElement()
                .satisfies(band -> assertThat(band.untilNanos()).isEqualTo(18_050_000_000L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rabbitmq: { autoAck: true }, consumers: { work: 100ms, faults: [ { at: 1050ms, crash: s1 } ] } | with autoAck the broker had no copy",
                "rabbitmq: { durable: false, prefetch: 1 }, consumers: { work: 100ms }, outages: [ { at: 1050ms, for: 1s } ] | is not durable"
            })
    void settingsThatLoseMessagesBreakTheLaw(String keys, String why) {
        TrialRecord trial = queue("10s", "backlog: 50, " + keys);

        assertThat(law(trial, QueueLaws.NOT_LOST).status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(law(trial, QueueLaws.NOT_LOST).detail()).contains("40 confirmed messages were lost", why);
        assertThat(trial.measures()).containsEntry("losses", 40.0);
        assertThat(law(trial, QueueLaws.ACCOUNTED).status()).isEqualTo(Verdict.Status.HELD);
    }

    @Test
    void noLawHoldsWithoutMessagesThatItCouldCheck() {
        TrialRecord silent = queue("1s", "kafka: {}, publish: { poisson: 0.000001/s }, consumers: {}");
        TrialRecord down =
                queue("1s", "rabbitmq: {}, publish: { poisson: 50/s }, consumers: {}, outages: [ { at: 0s } ]");
        TrialRecord unread = queue("1s", "kafka: {}, publish: { poisson: 50/s }");

        assertThat(List.of(
                        law(silent, QueueLaws.ACCOUNTED),
                        law(silent, QueueLaws.NOT_LOST),
                        law(silent, QueueLaws.IN_ORDER),
                        law(down, QueueLaws.NOT_LOST),
                        law(unread, QueueLaws.IN_ORDER)))
                .allMatch(verdict -> verdict.status() == Verdict.Status.UNDECIDED);
        assertThat(unread.measures()).containsEntry("lost", 1.0).doesNotContainKey("sojourn.p99");
    }

    @Test
    void deadLettersGoToTheirQueue() {
        TrialRecord trial = trial("""
                duration: 10s
                queues:
                  orders:
                    rabbitmq: { type: quorum, delivery-limit: 2, prefetch: 1, dead-letter-exchange: failed }
                    publish: { constant: 10/s }
                    consumers: { work: 1ms }
                    poison: { at: [1s, 2s] }
                  failed: { rabbitmq: {} }
                """);

        assertThat(trial.measures())
                .containsEntry("deadLetters", 2.0)
                .containsEntry("redelivered", 4.0)
                .containsEntry("failed.length.max", 2.0)
                .doesNotContainKeys("failed.lost", "failed.utilisation");
        assertThat(trial.simulatedNanos())
                .as("the trial does not wait for dead letters")
                .isLessThan(11_000_000_000L);
        assertThat(trial.verdicts()).allMatch(verdict -> verdict.status() == Verdict.Status.HELD);
    }

    @Test
    void curvesFollowABacklogAsItDrains() {
        TrialRecord trial = queue("4s", "rabbitmq: { prefetch: 1 }, backlog: 20, consumers: { work: 100ms }");

        assertThat(track(trial, "length")).containsExactly(17.0, 12.0, 7.0, 2.0, 0.0, 0.0, 0.0, 0.0);
        assertThat(track(trial, "age")).containsExactly(0.5e9, 1e9, 1.5e9, 2e9, 0.0, 0.0, 0.0, 0.0);
        assertThat(trial.measures())
                .containsEntry("catchUp", 1.9e9)
                .containsEntry("age.max", 2e9)
                .containsEntry("length.max", 19.0);
    }

    @Test
    void catchingUpIncludesWhatConsumersHavePrefetched() {
        TrialRecord trial = queue(
                "60s",
                "rabbitmq: {}, publish: { constant: 100/s }, consumers: { count: 2, work: 10ms, faults: [ { at: 5s, for: 20s, pause: all } ] }");

        assertThat(trial.measures()).containsEntry("length.max", 0.0);
        assertThat(trial.measures().get("catchUp") / SECOND).isCloseTo(20, within(0.2));
    }

    @ParameterizedTest
    @CsvSource({"rabbitmq", "kafka"})
    void noMessageIsFasterThanTheNetwork(String broker) {
        TrialRecord trial =
                queue("10s", broker + ": {}, publish: { poisson: 200/s }, latency: 50ms, consumers: { work: 1ms }");

        assertThat(trial.measures().get("sojourn.mean")).isBetween(51e6, 55e6);
    }

    @Test
    void aHandlerThatHangsPausesItsPartitionsAndTheTrialEndsOnTime() {
        TrialRecord trial = queue(
                "60s",
                "kafka: { partitions: 2 }, publish: { poisson: 50/s }, consumers: { count: 2, faults: [ { at: 10s, blackHole: s2 } ] }");

        assertThat(trial.simulatedNanos()).isEqualTo(120_000_000_000L);
        assertThat(trial.censored().get("pause.max") / SECOND).isCloseTo(50, within(0.5));
        assertThat(trial.censored().get("pause.total") / SECOND).isCloseTo(25, within(0.5));
    }

    @Test
    void consumersAreBusyWhileTheyWaitForCalls() {
        TrialRecord trial = trial("""
                duration: 10s
                services: { db: { work: 49ms, servers: { cores: 9 }, balancer: { policy: random } } }
                queues:
                  orders: { rabbitmq: {}, publish: { constant: 20/s }, consumers: { count: 2, work: 1ms, calls: [ { service: db } ] } }
                """);

        assertThat(trial.measures().get("utilisation")).isCloseTo(0.01, within(0.001));
        assertThat(trial.measures().get("busy")).isCloseTo(0.5, within(0.01));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kafka: { partitions: 6 }                    | 100 | 0",
                "kafka: { partitions: 6 }                    | 250 | 1",
                "rabbitmq: { prefetch: 1 }                   | 250 | 1",
                "rabbitmq: { prefetch: 1, max-length: 1200 } | 250 | 0"
            })
    void onlyABacklogThatWouldGoOnGrowingIsAnOverload(String broker, int rate, double overloaded) {
        TrialRecord trial = queue(
                "60s",
                broker + ", publish: { poisson: " + rate
                        + "/s }, consumers: { count: 3, work: 10ms, faults: [ { at: 30s, crash: s1 } ] }");

        assertThat(trial.measures()).containsEntry("overloaded", overloaded);
    }

    @Test
    void namesOfKeysThatNoPublisherUsesGetAWarning() {
        String text = """
                services: { api: { traffic: { %s }, balancer: { policy: random }, calls: [ { service: q } ] } }
                queues: { q: { kafka: { partitions: 2 }, keyNames: [hot], consumers: {} } }
                """;
        ScenarioLoader loader = new ScenarioLoader(Protocols.builtIn());

        assertThat(loader.load(InlineTrials.text(text.formatted("")), List.of()).remarks())
                .singleElement()
                .satisfies(remark -> assertThat(remark.key()).isEqualTo("queues.q.keyNames"));
        assertThat(loader.load(InlineTrials.text(text.formatted("keys: { uniform: 1 }")), List.of())
                        .remarks())
                .isEmpty();
    }

    @Test
    void aBacklogThatOutlastsTheLoadHasNoTimeToCatchUp() {
        TrialRecord trial = queue("4s", "kafka: {}, backlog: 200, consumers: { work: 100ms }");

        assertThat(trial.measures()).doesNotContainKey("catchUp");
        assertThat(trial.censored()).containsEntry("catchUp", 4e9).containsEntry("age.max", 8e9);
    }

    @Test
    void theFirstQueueMayBeNamedInExpectationsAndAListOfPrefetchesMakesVariants() {
        List<Variant> variants = variants("""
                queues: { orders: { rabbitmq: { type: quorum }, publish: { poisson: 1/s }, consumers: { prefetch: [1, 10] } } }
                expect: [ orders.redelivered = 0, p99(orders.sojourn) < 1s ]
                """);

        assertThat(variants)
                .extracting(variant -> variant.settings().get("queues.orders.consumers.prefetch"))
                .containsExactly("1", "10");
        assertThat(variants.getFirst().scenario().expect())
                .extracting(expect -> ((Expect.Bound) expect).measure().name())
                .containsExactly("redelivered", "sojourn.p99");
    }

    @Test
    void aQueueWithOnlyABacklogIsPrintedAsItReads() {
        ScenarioLoader loader = new ScenarioLoader(Protocols.builtIn());
        Scenario scenario = loader.load(
                        InlineTrials.text("queues: { q: { kafka: {}, backlog: 5, keyNames: [a, b] } }"), List.of())
                .scenario();

        assertThat(loader.load(new ScenarioText("printed", loader.print(scenario)), List.of())
                        .scenario())
                .isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "queues: { q: { backlog: 1 } } | must name its broker",
                "queues: { q: { backlog: 1, rabbitmq: {}, kafka: {} } } | either rabbitmq or kafka",
                "queues: { q: { rabbitmq: {} } } | needs publish or a backlog",
                "queues: { q: { backlog: 12000001, rabbitmq: {} } } | 12000000",
                "queues: { q: { backlog: 1, rabbitmq: { dead-letter-exchange: x } } } | sends dead letters to 'x', which does not exist",
                "queues: { q: { backlog: 1, rabbitmq: {}, consumers: { calls: [ { service: w } ] } }, w: { rabbitmq: { dead-letter-exchange: q } } } | dead letters must not return by way of a call",
                "queues: { q: { backlog: 1, kafka: {}, consumers: { count: 200, cores: 51 } } } | at most 10000 consumers",
                "services: { q: { traffic: {}, caller: { timeout: 1s }, balancer: { policy: [random, kafka] } } } | kafka cannot be combined with caller"
            })
    void refusesWhatCannotRun(String scenario, String message) {
        assertThatThrownBy(() -> variants(scenario))
                .isInstanceOfSatisfying(
                        Mistakes.class, e -> assertThat(e.text()).contains(message));
    }
}
