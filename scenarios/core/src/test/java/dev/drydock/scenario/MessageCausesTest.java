package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import java.util.Comparator;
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

/** The causes of queues: each is the largest where it should be, goes with the key that it names, and all add up. */
class MessageCausesTest {
    private static final String SLOWEST = "sojourn";

    /** Returns how much of a measure each cause explains: a count, or the time of the slowest percent. */
    private static Map<Cause, Double> amounts(TrialRecord trial, String measure) {
        Map<Cause, Double> amounts = new TreeMap<>(Comparator.comparing(Cause::name));
        trial.causes().stream()
                .filter(count -> count.measure().equals(measure))
                .forEach(count -> amounts.put(count.cause(), (double) count.count()));
        trial.times().stream()
                .filter(time -> time.measure().equals(measure))
                .flatMap(time -> time.parts().stream())
                .forEach(part -> amounts.put(part.cause(), part.slowestNanos()));
        return amounts;
    }

    private static Cause largest(Map<Cause, Double> amounts) {
        return amounts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    /** @param values the value that shows the cause and the one that cures it, with a slash between them */
    private static void isLargestUntilCured(String scenario, String values, String measure, String name, String key) {
        String[] both = values.split(" / ", -1);
        Map<Cause, Double> before = amounts(trial(scenario.replace("$", both[0])), measure);
        assertThat(before).isNotEmpty();
        Cause largest = largest(before);
        Map<Cause, Double> after = amounts(trial(scenario.replace("$", both[1])), measure);

        assertThat(largest.name()).as(before.toString()).isEqualTo(name);
        assertThat(largest.key()).isEqualTo(key);
        assertThat(largest.reason()).contains(key);
        assertThat(after.getOrDefault(largest, 0.0)).isLessThan(before.get(largest) / 3);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
        unfinished | poll-too-long | maxPollRecords | 100 / 10 | kafka: { partitions: 4, maxPollInterval: 4s, maxPollRecords: $ }, backlog: 600, publish: { poisson: 2/s }, consumers: { count: 2, work: 100ms }
        duplicates | poll-too-long | maxPollInterval | 2s / 5s | kafka: { partitions: 2, maxPollInterval: $, maxPollRecords: 1 }, backlog: 9, consumers: { count: 2, work: 3s }
        unfinished | back-off-too-long | backOff | 4500ms / 1s | kafka: { partitions: 2, maxPollInterval: 5s, maxAttempts: 3, backOff: $, maxPollRecords: 1 }, publish: { poisson: 0.5/s }, poison: { at: [5s] }, consumers: { count: 2, work: 1s }
        unfinished | poison | maxAttempts | backOff: 1s / maxAttempts: 3 | kafka: { partitions: 4, $ }, publish: { poisson: 50/s }, poison: { at: [5s] }, consumers: { count: 2, work: 10ms }
        sojourn | poison | backOff | 5s / 100ms | kafka: { partitions: 4, maxAttempts: 3, backOff: $ }, publish: { poisson: 50/s }, poison: { at: [5s] }, consumers: { count: 2, work: 10ms }
        unfinished | poison-crash | poison | [5s] / [] | kafka: { partitions: 2, maxAttempts: 3, sessionTimeout: 6s }, publish: { poisson: 50/s }, poison: { at: $, crashFor: 1s }, consumers: { count: 2, work: 10ms }
        sojourn | consumer-crashed | sessionTimeout | 30s / 4s | kafka: { partitions: 6, minSessionTimeout: 4s, sessionTimeout: $ }, publish: { poisson: 50/s }, consumers: { count: 3, work: 10ms, faults: [ { at: 9s, for: 2s, crash: s1 } ] }
        duplicates | consumer-crashed | autoCommitInterval | 30s / 100ms | kafka: { partitions: 6, sessionTimeout: 6s, autoCommitInterval: $ }, publish: { poisson: 50/s }, consumers: { count: 3, work: 10ms, faults: [ { at: 39s, crash: s1 } ] }
        sojourn | consumer-frozen | sessionTimeout | 45s / 4s | kafka: { partitions: 6, minSessionTimeout: 4s, sessionTimeout: $, maxPollRecords: 1 }, publish: { poisson: 90/s }, consumers: { count: 3, work: 10ms, faults: [ { at: 9s, for: 30s, pause: s1 } ] }
        sojourn | consumer-hung | maxPollInterval | 40s / 4s | kafka: { partitions: 6, maxPollInterval: $ }, publish: { poisson: 50/s }, consumers: { count: 3, work: 10ms, faults: [ { at: 9s, blackHole: s1 } ] }
        sojourn | consumer-stopped | leaveGroupOnClose | false / true | kafka: { partitions: 6, leaveGroupOnClose: $ }, publish: { poisson: 50/s }, consumers: { count: 3, work: 10ms, faults: [ { at: 9s, drain: s1 } ] }
        sojourn | uneven-assignment | assignor | range / roundrobin | kafka: { topics: 6, assignor: $ }, publish: { poisson: 130/s }, consumers: { count: 3, work: 10ms }
        unfinished | too-few-partitions | partitions | 1 / 4 | kafka: { partitions: $ }, publish: { poisson: 60/s }, consumers: { count: 4, work: 50ms }
        sojourn | hot-partition | keys | 1 / 5000 | kafka: { partitions: 4 }, keys: { uniform: $ }, publish: { poisson: 120/s }, consumers: { count: 4, work: 10ms }
        sojourn | slower-consumer | consumers.groups | 0.2 / 1 | kafka: { partitions: 3 }, publish: { poisson: 90/s }, consumers: { groups: [ { count: 1, speed: $ }, { count: 2 } ], work: 10ms }
        sojourn | producer-batches | ignoreKeys | true / false | kafka: { partitions: 8, ignoreKeys: $ }, publish: { poisson: 40/s }, consumers: { count: 8, work: 100ms }
        errors | refused-broker-down | deliveryTimeout | 5s / 1m | kafka: { deliveryTimeout: $ }, publish: { poisson: 20/s }, outages: [ { at: 9s, for: 20s } ], consumers: { work: 10ms }
        sojourn | broker-down | outages | 20s / 1s | kafka: {}, publish: { poisson: 20/s }, outages: [ { at: 9s, for: $ } ], consumers: { work: 10ms }
        errors | given-up-handler-failed | maxAttempts | 1 / 9 | kafka: { maxAttempts: $ }, publish: { poisson: 20/s }, consumers: { work: 10ms, faults: [ { at: 9s, errors: all, share: 20% } ] }
        redelivered | consumer-timeout | consumer_timeout | 1s / 5m | rabbitmq: { prefetch: 1, consumer_timeout: $ }, backlog: 1, consumers: { count: 2, work: 70s }
        redelivered | consumer-timeout | prefetch | 0 / 1 | rabbitmq: { prefetch: $, consumer_timeout: 5s }, backlog: 100, consumers: { work: 1s }
        unfinished | busy-consumers | consumers.count | 1 / 4 | rabbitmq: { prefetch: 1 }, publish: { poisson: 30/s }, consumers: { count: $, work: 100ms }
        sojourn | busy-consumers | consumers.count | 2 / 4 | rabbitmq: {}, publish: { poisson: 30/s }, consumers: { count: $, work: 100ms }
        sojourn | busy-consumers | consumers.count | 2 / 6 | kafka: { partitions: 12 }, publish: { poisson: 30/s }, consumers: { count: $, work: 100ms }
        sojourn | initial-backlog | consumers.count | 1 / 8 | rabbitmq: { prefetch: 1 }, backlog: 1000, publish: { poisson: 20/s }, consumers: { count: $, work: 10ms }
        unfinished | no-consumers | consumers | latency: 1ms / consumers: {} | rabbitmq: {}, publish: { poisson: 20/s }, $
        sojourn | prefetch | prefetch | 100 / 1 | rabbitmq: { prefetch: $ }, publish: { poisson: 100/s }, consumers: { groups: [ { count: 1, speed: 0.1 }, { count: 2 } ], work: 10ms }
        unfinished | prefetch | prefetch | 0 / 1 | rabbitmq: { prefetch: $ }, backlog: 300, consumers: { count: 4, work: 1s }
        sojourn | broker-latency | prefetch | 1 / 20 | rabbitmq: { prefetch: $ }, latency: 10ms, publish: { poisson: 60/s }, consumers: { work: 1ms }
        sojourn | single-active-consumer | single-active-consumer | true / false | rabbitmq: { prefetch: 1, single-active-consumer: $ }, publish: { poisson: 15/s }, consumers: { count: 3, work: 100ms }
        unfinished | consumer-hung | consumer_timeout | 30m / 1s | rabbitmq: { prefetch: 20, consumer_timeout: $ }, publish: { poisson: 50/s }, consumers: { count: 2, work: 10ms, faults: [ { at: 9s, blackHole: s1 } ] }
        unfinished | not-acknowledged | consumer_timeout | 30m / 1s | rabbitmq: { prefetch: 5, consumer_timeout: $ }, publish: { poisson: 5/s }, consumers: { work: 10ms, faults: [ { at: 9s, for: 9s, leak: all, share: 50% } ] }
        sojourn | machine-died | heartbeat | 20s / 1s | rabbitmq: { prefetch: 50, heartbeat: $ }, publish: { poisson: 50/s }, consumers: { count: 2, work: 10ms, faults: [ { at: 9s, crash: s1, silent: true } ] }
        redelivered | consumer-crashed | prefetch | 100 / 1 | rabbitmq: { prefetch: $ }, backlog: 3000, consumers: { count: 2, work: 10ms, faults: [ { at: 9s, for: 1s, crash: s1 } ] }
        redelivered | poison | delivery-limit | classic / quorum | rabbitmq: { prefetch: 1, type: $ }, publish: { poisson: 5/s }, poison: { at: [5s] }, consumers: { count: 2, work: 100ms }
        errors | given-up-poison-crash | prefetch | 50 / 1 | rabbitmq: { type: quorum, delivery-limit: 2, prefetch: $ }, backlog: 3000, poison: { at: [0s], crashFor: 1s }, consumers: { work: 10ms }
        errors | vanished-consumer-crashed | autoAck | true / false | rabbitmq: { autoAck: $ }, backlog: 3000, consumers: { work: 10ms, faults: [ { at: 9s, for: 1s, crash: s1 } ] }
        errors | vanished-broker-down | durable | false / true | rabbitmq: { prefetch: 1, durable: $ }, backlog: 3000, outages: [ { at: 9s, for: 1s } ], consumers: { work: 10ms }
        errors | refused-broker-down | outages | 20s / 1s | rabbitmq: {}, publish: { poisson: 20/s }, outages: [ { at: 9s, for: $ } ], consumers: { work: 10ms }
        errors | expired-busy-consumers | consumers.count | 1 / 4 | rabbitmq: { prefetch: 1, message-ttl: 2s }, publish: { poisson: 20/s }, consumers: { count: $, work: 100ms, faults: [ { at: 5s, for: 1s, crash: s1 } ] }
        errors | overflow-busy-consumers | max-length | 50 / 500 | rabbitmq: { prefetch: 1, max-length: $ }, publish: { spike: { rate: 2/s, peak: 40/s, at: 9s, for: 5s } }, consumers: { work: 100ms }
        errors | overflow-consumer-crashed | consumers.faults | 30s / 1s | rabbitmq: { prefetch: 1, max-length: 50 }, publish: { poisson: 15/s }, consumers: { count: 2, work: 100ms, faults: [ { at: 5s, for: $, crash: s1 } ] }
        sojourn | slow-consumer | consumers.faults | 20s / 1s | rabbitmq: { prefetch: 1 }, publish: { poisson: 50/s }, consumers: { work: 10ms, faults: [ { at: 5s, for: $, slow: all, factor: 5 } ] }
        """)
    void aCauseGoesWithItsKey(String measure, String name, String key, String values, String queue) {
        isLargestUntilCured("duration: 60s\nqueues: { orders: { " + queue + " } }", values, measure, name, key);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redelivered | killed-after-grace | grace | 1s / 30s | grace: $ | rabbitmq: { prefetch: 1 }, backlog: 40, consumers: { containers: worker, work: 10s }
        sojourn | consumer-stopped | rollout | 4 / 1 | ready: 9s, minReady: 12s, rollout: { maxSurge: 0, maxUnavailable: $ } | rabbitmq: { prefetch: 1 }, publish: { poisson: 9/s }, consumers: { containers: worker, work: 10ms }
        redelivered | out-of-memory | memoryLimit | 200MiB / 2GiB | memory: 100MiB, leak: 2MiB, memoryLimit: $ | rabbitmq: { prefetch: 9 }, backlog: 900, consumers: { containers: worker, work: 1s }
        sojourn | rebalance | assignor | assignor: range / groupProtocol: consumer, heartbeatInterval: 500ms, minHeartbeatInterval: 500ms | minReady: 9s | kafka: { partitions: 12, $ }, publish: { poisson: 50/s }, consumers: { containers: worker, work: 10ms }
        """)
    void aCauseInContainersGoesWithItsKey(
            String measure, String name, String key, String values, String worker, String queue) {
        isLargestUntilCured("""
                duration: 2m
                machines: { count: 3 }
                nodes:
                  orchestrator: kubernetes
                  containers: { worker: { replicas: 4, %s } }
                  changes: [ { at: 22s, update: worker } ]
                queues: { orders: { %s } }
                """.formatted(worker, queue), values, measure, name, key);
    }

    /** After a crash, the session costs 6 s and the rebalance most of another consumer's job of 50 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2s  | groupInstanceId | groupInstanceId: true
        20s | groupProtocol   | groupProtocol: consumer, minSessionTimeout: 6s
        """)
    void aRebalanceThatWaitsForLongJobsIsNotDueToTheSession(String down, String key, String cure) {
        String scenario = """
                duration: 5m
                queues:
                  orders:
                    kafka: { partitions: 4, maxPollRecords: 1, sessionTimeout: 6s%s }
                    publish: { poisson: 4/s }
                    keys: { uniform: 1000 }
                    consumers: { count: 4, work: 50s, faults: [ { at: 10s, for: %s, crash: s2 } ] }
                """;
        TrialRecord before = trial(scenario.formatted("", down));
        TrialRecord after = trial(scenario.formatted(", " + cure, down));

        assertThat(amounts(before, SLOWEST).keySet())
                .filteredOn(cause -> cause.name().equals("consumer-crashed"))
                .singleElement()
                .matches(cause -> cause.key().equals(key) && cause.reason().contains("waited for the longest job"));
        assertThat(after.measures().get("pause.total"))
                .isLessThan(0.75 * before.measures().get("pause.total"));
    }

    /** Static members help only if they are back under their names before their sessions expire. */
    @ParameterizedTest
    @CsvSource({"stateful, 2s, groupInstanceId", "stateful, 20s, ''", "replicated, 2s, ''"})
    void rebalancesOfRestartsNameStaticMembershipIfItHelps(String kind, String ready, String key) {
        String scenario = """
                duration: 3m
                machines: { count: 2 }
                nodes:
                  orchestrator: kubernetes
                  containers: { worker: { kind: %s, replicas: 3, start: 1s, ready: %s, minReady: 20s } }
                  changes: [ { at: 20s, update: worker } ]
                queues:
                  orders:
                    kafka: { partitions: 9, sessionTimeout: 15s, groupInstanceId: $ }
                    publish: { poisson: 2/s }
                    consumers: { containers: worker, work: 100ms }
                """.formatted(kind, ready);

        assertThat(List.copyOf(amounts(trial(scenario.replace("$", "false")), "rebalances")
                        .keySet()))
                .extracting(Cause::key)
                .containsExactly(key);
        assertThat(amounts(trial(scenario.replace("$", "true")), "rebalances").isEmpty())
                .isEqualTo(!key.isEmpty());
    }

    /** The partitions of a static member wait for it, so a long absence is worse than the rebalances. */
    @ParameterizedTest
    @CsvSource({"200ms, groupInstanceId", "30s, assignor"})
    void timeInRebalancesNamesStaticMembershipOnlyAfterShortAbsences(String absence, String key) {
        String scenario = """
                duration: 60s
                queues:
                  orders:
                    kafka: { partitions: 6, groupInstanceId: $ }
                    publish: { poisson: 20/s }
                    consumers: { count: 3, work: 10ms, faults: [ { at: 10s, for: %s, drain: s1 } ] }
                """.formatted(absence);
        TrialRecord dynamic = trial(scenario.replace("$", "false"));
        TrialRecord fixed = trial(scenario.replace("$", "true"));

        assertThat(List.copyOf(amounts(dynamic, SLOWEST).keySet()))
                .filteredOn(cause -> cause.name().equals("rebalance"))
                .extracting(Cause::key)
                .containsExactly(key);
        assertThat(fixed.measures().get("sojourn.max") < dynamic.measures().get("sojourn.max"))
                .isEqualTo(key.equals("groupInstanceId"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        type: classic                    | on every attempt                     | 0
        type: quorum, version: 4.3       | on every attempt                     | 0
        type: quorum, delivery-limit: 2  | until they hit the delivery-limit | 2
        """)
    void aJobThatOutlastsTheTimeoutIsSaidToRepeat(String queue, String words, double deadLetters) {
        TrialRecord trial = trial("""
                duration: 3h
                queues:
                  jobs: { rabbitmq: { %s, prefetch: 1, consumer_timeout: 2m }, backlog: 2, consumers: { work: 5m } }
                """.formatted(queue));

        assertThat(List.copyOf(amounts(trial, "redelivered").keySet()))
                .singleElement()
                .satisfies(cause -> assertThat(cause.reason()).contains("kept timing out " + words));
        assertThat(trial.measures().getOrDefault("deadLetters", 0.0)).isEqualTo(deadLetters);
        assertThat(trial.measures().get("redelivered") > 50).isEqualTo(deadLetters == 0);
    }

    @Test
    void aQueueBehindAServiceBlamesTheServiceThatItCalls() {
        String scenario = """
                duration: 30s
                services:
                  api: { traffic: { arrivals: { poisson: 20/s } }, work: 1ms, balancer: { policy: random }, calls: [ { service: orders } ] }
                  db: { work: 30ms, balancer: { policy: random }, servers: { count: 4, faults: [ { at: 9s, $ } ] } }
                queues:
                  orders: { rabbitmq: { prefetch: 1 }, consumers: { count: 2, work: 1ms, calls: [ { service: db } ] } }
                """;
        String failing = "for: 5s, sinkhole: all / for: 100ms, sinkhole: all";
        String stuck = "pause: all / for: 100ms, pause: all";

        isLargestUntilCured(scenario, stuck, "orders.unfinished", "calls", "calls");
        isLargestUntilCured(
                scenario.replace("rabbitmq: { prefetch: 1 }", "kafka: { partitions: 2, maxPollInterval: 9s }"),
                stuck,
                "orders.unfinished",
                "calls",
                "calls");
        isLargestUntilCured(scenario, failing, "orders.redelivered", "call-failed", "calls");
        isLargestUntilCured(scenario, failing, "orders.sojourn", "call-failed", "calls");
        assertThat(trial(scenario.replace("$", "for: 5s, sinkhole: all")).times())
                .filteredOn(time -> time.of().owner().equals("orders"))
                .singleElement()
                .satisfies(time -> assertThat(time.of().noun()).isEqualTo("message"))
                .satisfies(time -> assertThat(time.parts())
                        .filteredOn(part -> part.cause().name().equals("calls"))
                        .singleElement()
                        .satisfies(part -> assertThat(part.medianNanos()).isGreaterThanOrEqualTo(29e6)));
    }

    /** The back-off is to blame only if it outlasts the outage. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        unfinished | 1s  | crash: all              | servers.faults
        sojourn    | 1s  | for: 20s, crash: all    | servers.faults
        unfinished | 0s  | crash: all              | servers.faults
        sojourn    | 20s | for: 2s, crash: all     | backOff
        sojourn    | 1s  | errors: all, share: 20% | backOff
        """)
    void handlersThatFailWhileAServiceIsDownNameThatService(String measure, String backOff, String fault, String key) {
        TrialRecord trial = trial("""
                duration: 40s
                services:
                  cache: { work: 1ms, balancer: { policy: random }, servers: { count: 2, faults: [ { at: 1s, for: 1s, slow: s1, factor: 2 } ] } }
                  store: { work: 1ms, balancer: { policy: random }, servers: { count: 2, faults: [ { at: 9s, %s } ] } }
                queues:
                  orders:
                    kafka: { partitions: 4, backOff: %s }
                    publish: { poisson: 9/s }
                    consumers: { count: 4, work: 5ms, calls: [ { service: cache }, { service: store } ] }
                """.formatted(fault, backOff));

        Cause largest = largest(amounts(trial, measure));
        assertThat(largest.key()).as(largest.reason()).isEqualTo(key);
        assertThat(largest.reason().startsWith("store was down")
                        || largest.reason().contains("because store was down"))
                .isEqualTo(key.equals("servers.faults"));
    }

    /** Without a probe, a pod is ready before it subscribes. An update that stops all pods first does not wait for that. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        assignor: range              | maxSurge: 1, maxUnavailable: 0 | true
        assignor: cooperative-sticky | maxSurge: 1, maxUnavailable: 0 | true
        groupProtocol: consumer      | maxSurge: 2, maxUnavailable: 0 | true
        assignor: range              | maxSurge: 0, maxUnavailable: 2 | false
        """)
    void anUpdateThatOutrunsItsNewConsumersNamesMinReady(String kafka, String rollout, boolean helps) {
        String scenario = """
                duration: 90s
                machines: { count: 2 }
                nodes:
                  orchestrator: kubernetes
                  containers: { worker: { replicas: 2, start: 1s, ready: 20s, minReady: $, rollout: { %s } } }
                  changes: [ { at: 25s, update: worker } ]
                queues:
                  orders: { kafka: { partitions: 4, %s }, publish: { poisson: 9/s }, consumers: { containers: worker, work: 5ms } }
                """.formatted(rollout, kafka);
        TrialRecord hasty = trial(scenario.replace("$", "0s"));
        TrialRecord patient = trial(scenario.replace("$", "25s"));

        assertThat(largest(amounts(hasty, SLOWEST)).key().equals("minReady")).isEqualTo(helps);
        assertThat(largest(amounts(patient, SLOWEST)).key()).isNotEqualTo("minReady");
        assertThat(patient.measures().get("pause.max") < hasty.measures().get("pause.max") / 2)
                .isEqualTo(helps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kafka: { partitions: 2, backOff: 1s }          | api   | sojourn     | servers.faults
        kafka: { partitions: 2, backOff: 1s }          | store | redelivered | servers.faults
        rabbitmq: { prefetch: 1 }                      | store | sojourn     | servers.faults
        rabbitmq: { prefetch: 1 }                      | api   | redelivered | servers.faults
        rabbitmq: { requeue: false }                   | store | errors      | requeue
        rabbitmq: { version: 4.3, type: quorum, delayed-retry-type: all, delayed-retry-min: 1s }  | store | sojourn | servers.faults
        rabbitmq: { version: 4.3, type: quorum, delayed-retry-type: all, delayed-retry-min: 20s } | store | sojourn | delayed-retry-min
        """)
    void everyBrokerNamesTheServiceThatIsDownEvenBehindAnother(
            String broker, String callee, String measure, String key) {
        TrialRecord trial = trial("""
                duration: 40s
                services:
                  api: { work: 1ms, balancer: { policy: random }, calls: [ { service: store } ] }
                  store: { work: 1ms, balancer: { policy: random }, servers: { count: 2, faults: [ { at: 9s, for: 10s, crash: all } ] } }
                queues:
                  orders: { %s, publish: { poisson: 9/s }, consumers: { count: 2, work: 20ms, calls: [ { service: %s } ] } }
                """.formatted(broker, callee));

        Cause largest = largest(amounts(trial, measure));
        assertThat(largest.reason()).contains("store was down");
        assertThat(largest.key()).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kubernetes | 2 | rollout: { strategy: recreate }                      | rollout: { maxUnavailable: 0 }, minReady: 25s       | rollout
        swarm      | 2 | update: { order: stop-first }                        | health: { interval: 1s, startPeriod: 30s }          | health
        swarm      | 1 | update: { order: start-first }                       | update: { order: start-first }, health: { interval: 1s, startPeriod: 30s } | health
        swarm      | 1 | health: { interval: 1s, startPeriod: 30s }           | update: { order: start-first }, health: { interval: 1s, startPeriod: 30s } | update.order
        compose    | 2 | start: 1s                                            |                                                     | ready
        """)
    void aGroupThatAnUpdateEmptiesNamesTheKeyOfItsOrchestrator(
            String orchestrator, int replicas, String hasty, String patient, String key) {
        String scenario = """
                duration: 90s
                machines: { count: 1 }
                nodes:
                  orchestrator: %s
                  containers: { worker: { replicas: %d, $ } }
                  changes: [ { at: 25s, update: worker } ]
                queues:
                  orders: { kafka: { partitions: 4 }, publish: { poisson: 9/s }, consumers: { containers: worker, work: 5ms } }
                """.formatted(orchestrator, replicas);
        TrialRecord before = trial(scenario.replace("$", "ready: 20s, " + hasty));
        TrialRecord after = trial(scenario.replace("$", patient == null ? "ready: 1s" : "ready: 20s, " + patient));

        assertThat(largest(amounts(before, SLOWEST)).key()).isEqualTo(key);
        assertThat(after.measures().get("pause.max"))
                .isLessThan(before.measures().get("pause.max") / 2);
    }

    @Test
    void aGroupThatIsScaledToNothingDoesNotBlameTheAssignor() {
        TrialRecord trial = trial("""
                duration: 30s
                machines: { count: 1 }
                nodes:
                  orchestrator: swarm
                  containers: { worker: { replicas: 2 } }
                  changes: [ { at: 10s, scale: worker, to: 0 } ]
                queues:
                  orders: { kafka: { partitions: 4 }, publish: { poisson: 9/s }, consumers: { containers: worker, work: 5ms } }
                """);

        assertThat(largest(amounts(trial, "unfinished")).key()).isEqualTo("changes");
    }

    /** Most of these messages are published after the consumer is back. */
    @Test
    void theBacklogThatAFaultLeavesIsDueToTheFault() {
        TimeSpent time = trial("""
                duration: 100s
                queues:
                  orders:
                    rabbitmq: { prefetch: 1 }
                    publish: { constant: 90/s }
                    consumers: { work: 10ms, faults: [ { at: 1s, for: 9s, crash: s1 } ] }
                """).times().getFirst();

        assertThat(time.parts())
                .filteredOn(part -> part.cause().name().equals("consumer-crashed"))
                .singleElement()
                .satisfies(part -> assertThat(part.medianNanos()).isCloseTo(time.medianNanos() - 10e6, within(10e6)));
    }

    static List<String> generated() {
        Random random = new Random(8);
        return IntStream.range(0, 40).mapToObj(number -> generate(random)).toList();
    }

    private static String generate(Random random) {
        String broker = random.nextBoolean()
                ? "kafka: { " + one(random, "partitions: 1", "partitions: 5", "topics: 3, partitions: 2")
                        + one(random, "", ", assignor: cooperative-sticky", ", groupProtocol: consumer")
                        + one(random, "", ", maxAttempts: 2", ", backOff: 900ms")
                        + one(random, "", ", maxPollInterval: 1s", ", enableAutoCommit: false")
                        + ", sessionTimeout: 6s, minSessionTimeout: 6s, deliveryTimeout: 2s }"
                : "rabbitmq: { " + one(random, "prefetch: 0", "prefetch: 1", "prefetch: 9", "autoAck: true")
                        + one(random, "", ", type: quorum, delivery-limit: 1", ", durable: false", ", requeue: false")
                        + one(
                                random,
                                "",
                                ", message-ttl: 1s",
                                ", max-length: 9",
                                ", max-length: 9, overflow: reject-publish")
                        + ", heartbeat: 1s, consumer_timeout: 3s }";
        String fault = one(
                random,
                "crash: s1",
                "crash: all, silent: true",
                "pause: s1",
                "drain: s1",
                "blackHole: s1",
                "sinkhole: s1",
                "leak: s1, share: 30%");
        return "duration: 20s\nmeasure: { warmup: " + one(random, "0s", "4s") + " }\nqueues: { orders: { " + broker
                + ", publish: { poisson: " + one(random, "9", "40", "90") + "/s }"
                + one(random, "", ", backlog: 200", ", latency: 1ms..9ms")
                + one(random, "", "", ", poison: { at: [3s] }", ", poison: { share: 1%, crashFor: 1s }")
                + one(random, "", "", ", outages: [ { at: 6s, for: 4s } ]")
                + ", consumers: { count: " + one(random, "1", "3") + ", cores: " + one(random, "1", "2")
                + ", work: { exponential: 40ms }, faults: [ { at: 5s, " + one(random, "", "for: 1s, ", "for: 9s, ")
                + fault
                + " } ] } } }";
    }

    private static String one(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @ParameterizedTest
    @MethodSource("generated")
    void causesAddUpToTheMeasures(String scenario) {
        TrialRecord trial = trial(scenario);
        Map<String, Double> measures = trial.measures();

        for (String name : List.of("errors", "unfinished", "redelivered", "duplicates", "rebalances")) {
            boolean share = name.equals("errors") || name.equals("unfinished");
            double sum = trial.causes().stream()
                    .filter(count -> count.measure().equals(name))
                    .mapToDouble(count -> (double) count.count() / (share ? count.among() : 1))
                    .sum();
            assertThat(sum).as(name).isCloseTo(measures.getOrDefault(name, 0.0), within(1e-9));
        }
        assertThat(trial.causes()).extracting(CauseCount::cause).allSatisfy(cause -> {
            assertThat(cause.name()).doesNotContain("taken-back");
            assertThat(cause.title()).hasSizeLessThanOrEqualTo(44);
        });
        assertThat(trial.times()).hasSize(measures.containsKey("sojourn.max") ? 1 : 0);
        for (TimeSpent time : trial.times()) {
            assertThat(time.parts()).allSatisfy(part -> {
                assertThat(Math.min(part.medianNanos(), part.slowestNanos())).isNotNegative();
                assertThat(part.cause().name()).isNotEqualTo("taken-back");
            });
            assertThat(time.slowestNanos())
                    .isBetween(0.96 * measures.get("sojourn.p99"), 1.01 * measures.get("sojourn.max"));
        }
    }

    /** With one message, the median and the slowest percent are that message. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rabbitmq: {}, latency: 3ms, consumers: { work: 2s, faults: [ { at: 1s, for: 700ms, pause: s1 } ] }
        rabbitmq: {}, consumers: { work: 2s, faults: [ { at: 1s, for: 700ms, crash: s1 } ] }
        kafka: { sessionTimeout: 7s }, latency: 3ms, consumers: { count: 2, work: 2s, faults: [ { at: 1s, crash: s1 } ] }
        kafka: {}, consumers: { work: 2s, faults: [ { at: 1s, slow: all, factor: 3 } ] }
        """)
    void thePartsOfAMessageAreExactlyItsTime(String queue) {
        TrialRecord trial = trial("duration: 20s\nqueues: { orders: { backlog: 1, " + queue + " } }");

        TimeSpent time = trial.times().getFirst();
        assertThat(time.slowestNanos()).isCloseTo(trial.measures().get("sojourn.mean"), within(0.01));
        assertThat(amounts(trial, SLOWEST).entrySet())
                .filteredOn(part -> part.getKey().name().equals("work"))
                .singleElement()
                .satisfies(part -> assertThat(part.getValue()).isCloseTo(2e9, within(100.0)));
    }
}
