package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Bottleneck;
import dev.drydock.record.TrialRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which services and queues have no steady state, and which tier is named as the cause. */
class BottleneckTest {
    private static final String RANDOM = "balancer: { policy: random }";

    /** Runs a scenario in which {@code RANDOM} is replaced by a balancer. */
    private static TrialRecord trial(String scenario, long seed) {
        return InlineTrials.trial(scenario.replace("RANDOM", RANDOM), seed);
    }

    private static TrialRecord trial(String scenario) {
        return trial(scenario, 1);
    }

    private static List<String> overloaded(TrialRecord trial) {
        return trial.measures().entrySet().stream()
                .filter(each -> each.getKey().endsWith("overloaded") && each.getValue() == 1)
                .map(each -> each.getKey())
                .toList();
    }

    @Test
    void callersAddUpAtTheTierThatTheyShareAndAllWhoWaitForItSuffer() {
        TrialRecord trial = trial("""
                duration: 1s
                services:
                  web: { traffic: { arrivals: { poisson: 30/s } }, work: 1ms, RANDOM, calls: [ { service: store, fanOut: 2 } ] }
                  admin: { traffic: { arrivals: { poisson: 42/s } }, work: 1ms, RANDOM, calls: [ { service: store } ] }
                  other: { traffic: { arrivals: { poisson: 50/s } }, work: 1ms, RANDOM }
                  store: { work: 10ms, RANDOM }
                """);

        assertThat(overloaded(trial)).containsExactly("admin.overloaded", "overloaded", "store.overloaded");
        assertThat(trial.bottlenecks()).singleElement().satisfies(found -> {
            assertThat(found.tier()).isEqualTo("store");
            assertThat(found.load())
                    .isEqualTo("`store` receives 102/s (60/s from web, 42/s from admin) but can handle only 100/s");
            assertThat(found.excess()).isCloseTo(2 / 102.0, within(1e-9));
            assertThat(found.affected()).containsExactly("web", "admin", "store");
        });
    }

    @Test
    void aPublisherDoesNotWaitForTheConsumers() {
        TrialRecord trial = trial("""
                duration: 1s
                services: { web: { traffic: { arrivals: { poisson: 51/s } }, work: 1ms, RANDOM, calls: [ { service: mail } ] } }
                queues: { mail: { rabbitmq: { prefetch: 1 }, consumers: { count: 2, work: 40ms } } }
                """);

        assertThat(overloaded(trial)).containsExactly("mail.overloaded");
    }

    @Test
    void consumersThatSaturateADatabaseKeepTheBacklogInTheirQueue() {
        TrialRecord trial = trial("""
                duration: 1s
                services:
                  web: { traffic: { arrivals: { poisson: 20/s } }, work: 1ms, RANDOM, calls: [ { service: store } ] }
                  store: { work: 10ms, RANDOM }
                queues:
                  jobs:
                    rabbitmq: { prefetch: 1 }
                    publish: { poisson: 82/s }
                    consumers: { count: 8, work: 1ms, calls: [ { service: store } ] }
                """);

        assertThat(overloaded(trial)).containsExactly("jobs.overloaded");
        assertThat(trial.bottlenecks()).extracting(Bottleneck::tier).containsExactly("store");
    }

    @Test
    void whatATierCannotServeDoesNotLoadTheNext() {
        TrialRecord trial = trial("""
                duration: 1s
                services:
                  web: { traffic: { arrivals: { poisson: 200/s } }, work: 10ms, RANDOM, calls: [ { service: store } ] }
                  store: { work: 8ms, RANDOM }
                """);

        assertThat(overloaded(trial)).containsExactly("overloaded");
    }

    /** Each row is at 102 % of the capacity, and then at 95 %, in trials too short for a backlog to show it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            40  | 4 cores, held for 100 ms   | work: 10ms, holdsCore: true, servers: { cores: 4 }, RANDOM, calls: [ { service: slow } ]
            60  | carry 3 requests at a time | work: 50ms, servers: { cores: 64 }, balancer: { policy: random, connections: { protocol: http1, size: 3 } }
            100 | mode: http-proxy           | work: 10ms, servers: { count: 4 }, balancer: { policy: haproxy-leastconn, connections: { connectTimeout: 1s } }
            100 | stay with 1 server         | work: 10ms, servers: { count: 4 }, balancer: { policy: pick-first }
            200 | stay with 2 servers        | work: 10ms, servers: { count: 4 }, balancer: { policy: round-robin, connections: { size: 2 } }
            50  | s2 gets 50 % of the work   | work: 10ms, fanOut: { count: 2 }, servers: { groups: [ { count: 1 }, { count: 1, speed: 0.5 } ] }, balancer: { policy: jsq }
            100 | s2 gets 50 % of that       | work: 10ms, servers: { groups: [ { count: 1, speed: 4 }, { count: 1, speed: 0.5 } ] }, RANDOM
            125 | s1 gets 80 % of that       | work: 10ms, servers: { groups: [ { count: 1, weight: 4 }, { count: 1 } ] }, balancer: { policy: weighted-random }
            100 | can handle only 100/s      | work: 10ms, caller: { timeout: 1m }, RANDOM
            150 | can handle only 150/s      | work: 10ms, servers: { count: 2, faults: [ { at: 0s, slow: s1, factor: 2 } ] }, balancer: { policy: jsq }
            """)
    void theCapacityOfAServiceIsItsNarrowestLimit(double capacity, String reason, String service) {
        String scenario = """
                duration: 500ms
                services:
                  web: { traffic: { arrivals: { poisson: %s/s } }, %s }
                  slow: { work: 90ms, servers: { cores: 100 }, RANDOM }
                """;

        assertThat(trial(scenario.formatted(1.02 * capacity, service)).bottlenecks())
                .singleElement()
                .satisfies(found -> assertThat(found.load()).contains(reason));
        assertThat(overloaded(trial(scenario.formatted(0.95 * capacity, service))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            300 | can handle only 300/s               | rabbitmq: { prefetch: 1 }
            150 | a prefetch of 1                 | rabbitmq: { prefetch: 1 }, latency: 5ms
            100 | one consumer gets 100 %         | rabbitmq: { single-active-consumer: true }
            200 | one consumer gets 50 % of the messages from 2 partitions | kafka: { partitions: 2 }
            200 | one consumer gets 50 % of the messages from 4 partitions | kafka: { partitions: 4 }
            100 | one partition gets 100 %        | kafka: { partitions: 6 }, keys: { uniform: 1 }
            """)
    void theCapacityOfAQueueIsThatOfItsBusiestConsumer(double capacity, String reason, String broker) {
        String scenario =
                "duration: 500ms\nqueues: { jobs: { %s, publish: { poisson: %s/s }, consumers: { count: 3, work: 10ms } } }";

        assertThat(trial(scenario.formatted(broker, 1.02 * capacity)).bottlenecks())
                .singleElement()
                .satisfies(found -> assertThat(found.load()).contains(reason));
        assertThat(overloaded(trial(scenario.formatted(broker, 0.95 * capacity))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 204 | cpuLimit: 1
            0 | 190 | cpuLimit: 1
            1 | 1020 | cpuLimit: 4, autoscale: { min: 2, max: 3, cpu: 60% }
            1 | 306 | cpuLimit: 1, autoscale: { min: 2, max: 3, cpu: 60% }
            0 | 204 | cpuLimit: 1, autoscale: { min: 2, max: 3, cpu: 60% }
            """)
    void containersHaveTheCapacityOfTheirLimitsAndOfTheMostReplicas(double overloaded, int rate, String limits) {
        TrialRecord trial = trial("""
                duration: 8s
                machines: { count: 2, cpu: 5 }
                nodes: { orchestrator: kubernetes, containers: { pod: { replicas: 2, cpu: 1, start: 1ms, %s } } }
                services: { web: { traffic: { arrivals: { constant: %d/s } }, work: 10ms, servers: { containers: pod, cores: 8 } } }
                """.formatted(limits, rate));

        assertThat(trial.measures()).containsEntry("overloaded", overloaded);
    }

    /** Each row is at 103 % of the capacity, and then at 90 %. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 | with 1 replica of 2 threads              | count: 1, cpu: 8 | kubernetes | pod: {}
            200 | it needs 4.12 cores, and its machines have 4 | count: 2, cpu: 2 | kubernetes | pod: { replicas: 6, cpu: 0.5 }
            50  | its machines have 1                      | count: 3, cpu: 1 | kubernetes | pod: {}
            30  | cpuLimit gives its 2 replicas 0.6        | count: 1, cpu: 8 | kubernetes | pod: { replicas: 2, cpuLimit: 0.3 }
            40  | cpuLimit gives its 1 replica 0.8         | count: 1, cpu: 8 | kubernetes | pod: { cpuLimit: 1, idleCpu: 0.5 }
            25  | gets 0.5 beside batch                    | count: 1, cpu: 2 | kubernetes | pod: { cpu: 0.5 }, batch: { cpu: 1.5, idleCpu: 4 }
            75  | gets 1.5 beside batch                    | count: 1, cpu: 2 | kubernetes | pod: { cpu: 0.5 }, batch: { cpu: 1.5, idleCpu: 0.5 }
            100 | with 1 replica of 2 threads              | count: 1, cpu: 2 | kubernetes | pod: { cpu: 0.5 }, batch: { cpu: 9, idleCpu: 4 }
            100 | gets 2 on the machines where it runs     | count: 3, cpu: 2 | compose    | pod: { replicas: 3 }
            """)
    void containersHaveTheLeastOfTheirThreadsLimitsAndMachines(
            double capacity, String reason, String machines, String orchestrator, String containers) {
        String scenario = """
                duration: 2s
                machines: { %s }
                nodes: { orchestrator: %s, containers: { %s } }
                services: { web: { traffic: { arrivals: { constant: RATE/s } }, work: 20ms, servers: { containers: pod, cores: 2 } } }
                """.formatted(machines, orchestrator, containers);

        assertThat(trial(scenario.replace("RATE", "" + 1.03 * capacity)).bottlenecks())
                .singleElement()
                .satisfies(found -> assertThat(found.load()).contains(reason));
        assertThat(overloaded(trial(scenario.replace("RATE", "" + 0.9 * capacity))))
                .isEmpty();
    }

    /** The consumers wait for calls, so that a target for their CPU use adds no replica. */
    @ParameterizedTest
    @CsvSource({"cpu: 80%, 2", "queueLength: 1, 4"})
    void anOverloadIsStatedForTheReplicasThatTheAutoscalerRan(String target, int replicas) {
        TrialRecord trial = trial("""
                duration: 1m
                machines: { count: 2, cpu: 4 }
                nodes: { orchestrator: kubernetes, containers: { pod: { replicas: 2, cpu: 1, autoscale: { min: 2, max: 4, %s } } } }
                services: { store: { work: 990ms, servers: { count: 20 }, balancer: { policy: round-robin } } }
                queues:
                  jobs:
                    rabbitmq: { prefetch: 1 }
                    publish: { constant: 8/s }
                    consumers: { containers: pod, work: 10ms, calls: [ { service: store } ] }
                """.formatted(target));

        assertThat(trial.bottlenecks()).singleElement().satisfies(found -> {
            assertThat(found.load()).contains(" " + replicas + "/s", "with " + replicas + " replicas");
            assertThat(found.excess()).isEqualTo(1 - replicas / 8.0);
        });
    }

    @Test
    void servicesThatFitAloneMayNeedTooManyCoresTogether() {
        TrialRecord trial = trial("""
                duration: 10s
                machines: { count: 1, cpu: 1 }
                nodes: { orchestrator: kubernetes, containers: { front: { cpu: 0.5 }, back: { cpu: 0.5 } } }
                services:
                  web: { traffic: { arrivals: { constant: 50/s } }, work: 18ms, servers: { containers: front }, calls: [ { service: store } ] }
                  store: { work: 8ms, servers: { containers: back } }
                """);

        assertThat(trial.bottlenecks())
                .extracting(Bottleneck::load)
                .containsExactly("web and store need 1.3 cores together, and the machines have 1");
    }

    @Test
    void threadsThatWaitNeedNoProcessor() {
        TrialRecord trial = trial("""
                duration: 3s
                machines: { count: 1, cpu: 1 }
                nodes: { orchestrator: kubernetes, containers: { pod: { cpuLimit: 0.2 } } }
                services:
                  web: { traffic: { arrivals: { constant: 100/s } }, work: 1ms, holdsCore: true, servers: { containers: pod, cores: 20 }, calls: [ { service: slow } ] }
                  slow: { work: 100ms, servers: { cores: 100 }, RANDOM }
                """);

        assertThat(overloaded(trial)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 | pod: { replicas: 1 }
            150 | pod: { replicas: 8, cpu: 0.1 }
            40  | pod: { replicas: 2, cpuLimit: 0.4 }
            50  | pod: { replicas: 2, cpu: 0.1 }, batch: { cpu: 2, idleCpu: 2 }
            """)
    void aLoadIsAShareOfWhatTheContainersCanGet(double rate, String containers) {
        TrialRecord trial = trial("""
                duration: 2s
                machines: { count: 1, cpu: 3 }
                nodes: { orchestrator: kubernetes, containers: { %s } }
                services: { web: { traffic: { arrivals: { constant: 1/s }, load: 50%% }, work: 10ms, servers: { containers: pod, cores: 2 } } }
                """.formatted(containers));

        assertThat(trial.measures().get("arrivals")).isCloseTo(rate, within(1.0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            poisson: 95/s                                        | RANDOM
            spike: { rate: 50/s, peak: 200/s, at: 11s, for: 8s } | RANDOM
            spike: { rate: 50/s, peak: 200/s, at: 11s, for: 8s } | RANDOM, caller: { timeout: 1m }
            poisson: 50/s                                        | RANDOM, servers: { faults: [ { at: 11s, for: 8s, pause: all } ] }
            poisson: 50/s                                        | RANDOM, servers: { faults: [ { at: 11s, for: 8s, pause: all } ] }, caller: { timeout: 1m }
            poisson: 150/s                                       | RANDOM, servers: { queue: 10 }
            poisson: 102/s                                       | RANDOM, servers: { queue: 10 }
            poisson: 150/s                                       | RANDOM, caller: { timeout: 200ms }
            """)
    void aBacklogThatPassesOrIsBoundedIsNoOverload(String arrivals, String rest) {
        for (int seed = 1; seed <= 5; seed++) {
            TrialRecord trial = trial(
                    "duration: 20s\nservices: { web: { traffic: { arrivals: { %s } }, work: { exponential: 10ms }, %s } }"
                            .formatted(arrivals, rest),
                    seed);

            assertThat(overloaded(trial)).isEmpty();
        }
    }

    /** Only the slow server's excess has to go, a tenth of all requests. A timeout that never acts takes none away. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | caller: { timeout: 500ms }
            true  | caller: { timeout: 1m }
            true  | caller: { timeout: 500ms, tell: false }
            true  | holdsCore: false
            """)
    void aTimeoutThatActsBoundsTheQueueOfOneSlowServer(boolean grows, String rest) {
        TrialRecord trial = trial("""
                duration: 20s
                services:
                  web:
                    traffic: { arrivals: { poisson: 200/s } }
                    work: { exponential: 10ms }
                    servers: { groups: [ { count: 7 }, { count: 1, speed: 0.05 } ] }
                    balancer: { policy: round-robin }
                    %s
                """.formatted(rest));

        assertThat(trial.measures()).containsEntry("overloaded", grows ? 1.0 : 0.0);
    }

    @Test
    void theArithmeticOfFixedSharesIsThatOfTheWeakestServer() {
        TrialRecord trial = trial("""
                duration: 1s
                services:
                  web:
                    traffic: { arrivals: { poisson: 200/s } }
                    work: 10ms
                    servers: { groups: [ { count: 2 }, { count: 1, speed: 0.4 }, { count: 1, speed: 0.2 } ] }
                    RANDOM
                """);

        assertThat(trial.bottlenecks()).singleElement().satisfies(found -> {
            assertThat(found.load())
                    .isEqualTo("`web` receives 200/s; s4 gets 25 % of that (50/s) but can handle only 20/s");
            assertThat(found.excess()).isCloseTo((10 + 30) / 200.0, within(1e-9));
        });
    }

    @Test
    void requestsThatAreRejectedDoNotLoadTheNextTier() {
        TrialRecord trial = trial("""
                duration: 10s
                services:
                  web: { traffic: { arrivals: { poisson: 90/s } }, work: 10ms, servers: { queue: 0 }, RANDOM, calls: [ { service: store } ] }
                  store: { work: 12ms, RANDOM }
                """);

        assertThat(overloaded(trial)).isEmpty();
    }

    @Test
    void retriesAddToTheLoadOfTheNextTier() {
        TrialRecord trial = trial("""
                duration: 10s
                services:
                  web: { traffic: { arrivals: { poisson: 72/s } }, work: 1ms, RANDOM, caller: { retries: { most: 1 } }, calls: [ { service: store }, { service: flaky } ] }
                  store: { work: 10ms, RANDOM }
                  flaky: { work: 1ms, RANDOM, servers: { faults: [ { errors: all, share: 50% } ] } }
                """);

        assertThat(trial.bottlenecks())
                .singleElement()
                .satisfies(found -> assertThat(found.load())
                        .matches("`store` receives 1\\d\\d/s from web but can handle only 100/s"));
    }

    @Test
    void aBacklogThatDrainsIntoAnotherQueueIsNoOverload() {
        TrialRecord trial = trial("""
                duration: 5s
                services: { store: { work: 1ms, RANDOM } }
                queues:
                  first: { rabbitmq: { prefetch: 1 }, backlog: 2000, publish: { poisson: 10/s }, consumers: { work: 5ms } }
                  second: { kafka: {}, backlog: 2000, consumers: { work: 5ms, calls: [ { service: store }, { service: third } ] } }
                  third: { kafka: {}, consumers: { work: 20ms } }
                """);

        assertThat(overloaded(trial)).isEmpty();
    }

    @Test
    void retriesThatBuryTheServersAreAnOverloadAlthoughNoCallerWaitsLong() {
        String scenario = """
                duration: 12s
                services:
                  web:
                    traffic: { arrivals: { poisson: 70/s } }
                    work: 10ms
                    servers: { faults: [ { at: 2s, for: 1s, pause: all } ] }
                    RANDOM
                    caller: { timeout: 300ms, tell: %s, retries: { most: 3 } }
                """;

        assertThat(trial(scenario.formatted(false)).bottlenecks())
                .containsExactly(new Bottleneck("web", "", 0, List.of("web")));
        assertThat(trial(scenario.formatted(true)).bottlenecks()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            20 | backlog: 500, publish: { poisson: 120/s }
            15 | backlog: 5, publish: { poisson: 20/s }, poison: { at: [5s] }
            """)
    void consumersThatNeverCatchUpHaveBeenBehindSinceTheBacklogBegan(double seconds, String queue) {
        TrialRecord trial =
                trial("duration: 20s\nqueues: { jobs: { kafka: { backOff: 1s }, %s, consumers: { work: 10ms } } }"
                        .formatted(queue));

        assertThat(trial.measures()).containsEntry("overloaded", 1.0).doesNotContainKey("catchUp");
        assertThat(trial.censored().get("catchUp") / 1e9).isCloseTo(seconds, within(0.5));
    }

    @Test
    void aWarmUpDoesNotShortenTheTimeToWorkOffABacklog() {
        TrialRecord trial = trial("""
                duration: 8s
                measure: { warmup: 3s }
                queues: { jobs: { kafka: {}, backlog: 500, consumers: { work: 10ms } } }
                """);

        assertThat(trial.measures().get("catchUp") / 1e9).isCloseTo(5, within(0.1));
    }
}
