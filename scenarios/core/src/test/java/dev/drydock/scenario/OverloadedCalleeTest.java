package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import java.util.Comparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A limit that is hit only because a service behind it is overloaded is not the cure. */
class OverloadedCalleeTest {
    private static final String STORE =
            "  store: { work: 50ms, servers: { count: %d }, balancer: { policy: round-robin } }\n";

    private static Cause largestLoss(TrialRecord trial) {
        return trial.causes().stream()
                .filter(count -> count.fate().isLoss() && count.of().owner().equals("api"))
                .max(Comparator.comparingLong(CauseCount::count))
                .orElseThrow()
                .cause();
    }

    private static String api(String keys, int stores) {
        return "duration: 30s\nservices:\n  api: { traffic: { arrivals: { poisson: 30/s } }, work: 1ms,"
                + " calls: [ { service: store } ], " + keys + " }\n" + STORE.formatted(stores);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: { cores: 9 }, balancer: { policy: random, maxconn: 3, queueTimeout: 1s }
            servers: { cores: 9 }, balancer: { policy: random, connections: { protocol: http1, size: 3 } }, caller: { timeout: 1s }
            servers: { cores: 9 }, balancer: { policy: random }, caller: { limit: { requests: 4 } }
            servers: { cores: 9 }, balancer: { policy: random }, caller: { limit: { requests: 4, queue: 99 }, deadline: 1s }
            servers: { cores: 3, queue: 2 }, holdsCore: true, balancer: { policy: random }
            servers: { cores: 9, queue: 2 }, balancer: { policy: random }, caller: { timeout: 1s }
            servers: { cores: 3 }, holdsCore: true, balancer: { policy: random }, caller: { timeout: 1s, tell: false }
            servers: { cores: 9 }, balancer: { policy: random }, caller: { timeout: 500ms, breaker: { failureRate: 20% } }
            """)
    void theLossesNameTheServiceBehindTheLimit(String keys) {
        Cause cause = largestLoss(InlineTrials.trial(api(keys, 1)));

        assertThat(cause.key()).as(cause.reason()).isEqualTo("servers.count");
        assertThat(cause.reason()).contains("store");
    }

    @Test
    void aLimitThatLeavesTheServiceIdleIsToBlame() {
        String keys = "servers: { cores: 9 }, balancer: { policy: random, maxconn: 1, queueTimeout: 1s }";

        assertThat(largestLoss(InlineTrials.trial(api(keys, 4))).key()).isEqualTo("balancer.maxconn");
    }

    /** Clients that wait for their answers keep a service busy, but do not overload it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: { cores: 3 }, holdsCore: true, balancer: { policy: random }, caller: { timeout: 500ms }
            servers: { cores: 9 }, balancer: { policy: random, maxconn: 3, queueTimeout: 300ms }
            """)
    void aServiceThatIsAlwaysBusyIsNamedToo(String keys) {
        TrialRecord trial = InlineTrials.trial(api(keys, 1).replace("poisson: 30/s", "closed: { clients: 12 }"));

        assertThat(largestLoss(trial).reason()).contains("store, which is 100 % busy (servers.count of store)");
    }

    @ParameterizedTest
    @CsvSource({"cores: 20, adding consumers requires more partitions", "cores: 1, (servers.count of store)"})
    void tooFewPartitionsAreNamedIfTheServiceHasRoom(String cores, String words) {
        TrialRecord trial = InlineTrials.trial("""
                duration: 30s
                queues:
                  api: { kafka: { partitions: 2, maxPollRecords: 5 }, publish: { poisson: 150/s }, consumers: { count: 2, work: 1ms, calls: [ { service: store } ] } }
                services:
                  store: { work: 50ms, servers: { %s }, balancer: { policy: random } }
                """.formatted(cores));

        assertThat(largestLoss(trial).reason()).contains(words);
    }

    @Test
    void aLimitBeforeOverloadedServersNamesThem() {
        Cause cause = largestLoss(InlineTrials.trial("""
                duration: 30s
                services:
                  api: { traffic: { arrivals: { poisson: 30/s } }, work: 50ms, balancer: { policy: random }, caller: { limit: { requests: 9 } } }
                """));

        assertThat(cause.reason()).contains("api, which is overloaded (servers.count");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka: { partitions: 8, maxPollRecords: 10 } | lagThreshold: 10
            kafka: { partitions: 2, maxPollRecords: 10 } | lagThreshold: 10
            rabbitmq: { prefetch: 50 }                   | queueLength: 10
            rabbitmq: { prefetch: 1 }                    | cpu: 80%
            """)
    void moreConsumersAreNoCure(String broker, String target) {
        TrialRecord trial = InlineTrials.trial("""
                duration: 90s
                machines: { count: 2, cpu: 4 }
                nodes: { orchestrator: kubernetes, containers: { worker: { replicas: 2, cpu: 0.5, autoscale: { min: 2, max: 3, %s } } } }
                queues:
                  jobs: { %s, publish: { poisson: 30/s }, consumers: { containers: worker, work: 1ms, calls: [ { service: store } ] } }
                services:
                """.formatted(target, broker) + STORE.formatted(1));

        assertThat(trial.causes())
                .extracting(CauseCount::cause)
                .noneMatch(Cause::shortage)
                .anyMatch(cause -> cause.name().equals("overloaded-callee"));
        assertThat(trial.times().stream()
                        .filter(spent -> spent.of().owner().equals("jobs"))
                        .flatMap(spent -> spent.parts().stream())
                        .max(Comparator.comparingDouble(TimeSpent.Part::slowestNanos))
                        .orElseThrow()
                        .cause()
                        .reason())
                .contains("calls to store, which is overloaded (servers.count of store)");
    }
}
