package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The time that requests and messages lose to a CPU limit, or to other containers, is a part of its own. */
class CpuCausesTest {
    /** Leaves the one thread of web a quarter of a core. */
    private static final String CROWDED = """
            duration: 10s
            machines: { count: 1, cpu: 1 }
            nodes: { orchestrator: kubernetes, containers: { web: { cpu: 0.25 }, batch: { cpu: 0.75, idleCpu: 1 } } }
            """;

    private static final String LIMITED = """
            duration: 20s
            machines: { count: 1, cpu: 4 }
            nodes: { orchestrator: kubernetes, containers: { web: { cpuLimit: 0.8 } } }
            """;

    private static final String DB = "  db: { work: 5ms, servers: { cores: 9 }, balancer: { policy: random } }\n";

    /** Returns the parts of the slowest percent, in milliseconds, without those that rounding leaves. */
    private static Map<String, Double> parts(String scenario) {
        return times(InlineTrials.trial(scenario)).parts().stream()
                .filter(part -> part.slowestNanos() > 100)
                .collect(Collectors.toMap(
                        part -> part.cause().name(), part -> Math.round(part.slowestNanos() / 1e4) / 1e2));
    }

    private static TimeSpent times(TrialRecord trial) {
        return trial.times().stream()
                .filter(each -> each.of().owner().equals("api"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fifo", "srpt", "processor-sharing"})
    void aRequestLosesWhatItsThreadDoesNotGet(String discipline) {
        assertThat(parts(CROWDED + """
                        services:
                          api: { traffic: { arrivals: { constant: 5/s } }, work: 10ms, servers: { containers: web, discipline: %s } }
                        """.formatted(discipline)))
                .isEqualTo(Map.of("api-work", 10.0, "api-cores-shared", 30.0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRequestLosesNothingWhileItWaitsForACall(boolean holds) {
        assertThat(parts(CROWDED + """
                        services:
                          api: { traffic: { arrivals: { constant: 5/s } }, work: 10ms, holdsCore: %s, servers: { containers: web, cores: 2 }, calls: [ { service: db } ] }
                        """.formatted(holds) + DB.replace("5ms", "300ms")))
                .isEqualTo(Map.of("api-work", 10.0, "api-cores-shared", 30.0, "db-work", 300.0));
    }

    @Test
    void theFirstRequestMayTimeOutOnItsWay() {
        TrialRecord trial = InlineTrials.trial(LIMITED + """
                services:
                  api: { traffic: { arrivals: { closed: { clients: 1 } } }, work: 1ms, servers: { containers: web }, caller: { timeout: 1s }, balancer: { policy: random, latency: 2s } }
                """);

        assertThat(trial.measures()).containsEntry("errors", 1.0);
    }

    @Test
    void aMessageLosesTheSameAndNotInItsCalls() {
        assertThat(parts(CROWDED + """
                        queues:
                          api: { rabbitmq: { prefetch: 1 }, publish: { constant: 5/s }, consumers: { containers: web, work: 10ms, calls: [ { service: db } ] } }
                        services:
                        """ + DB)).isEqualTo(Map.of("work", 10.0, "cores-shared", 30.0, "calls", 5.0));
    }

    /** Without the limit, no request would wait at all. */
    @Test
    void theBacklogThatALimitLeavesIsNoOrdinaryQueue() {
        Map<String, Double> parts = parts(LIMITED + """
                services:
                  api: { traffic: { arrivals: { constant: 90/s } }, work: 10ms, servers: { containers: web } }
                """);

        assertThat(parts).containsOnlyKeys("api-work", "api-throttled");
        assertThat(parts.get("api-throttled")).isCloseTo(20_000 * (90 / 80.0 - 1), within(100.0));
    }

    /** Without the limit, the last requests would wait for 2 s, and with it for 3 s. */
    @Test
    void theBacklogOfTooFewThreadsIsOne() {
        Map<String, Double> parts = parts(LIMITED.replace("20s", "2s") + """
                services:
                  api: { traffic: { arrivals: { constant: 200/s } }, work: 10ms, servers: { containers: web } }
                """);

        assertThat(parts.get("api-queue")).isCloseTo(2 * parts.get("api-throttled"), within(150.0));
    }

    @Test
    void messagesThatWaitBehindThrottledOnesCountUnderTheLimit() {
        TrialRecord trial = InlineTrials.trial(LIMITED + """
                queues:
                  api: { rabbitmq: { prefetch: 1 }, publish: { constant: 90/s }, consumers: { containers: web, work: 10ms } }
                """);

        assertThat(times(trial).parts())
                .filteredOn(part -> part.slowestNanos() > 1e8)
                .singleElement()
                .satisfies(part -> {
                    assertThat(part.cause().name() + " " + part.cause().key()).isEqualTo("throttled cpuLimit");
                    assertThat(part.cause().reason()).contains("80 ms of CPU every 100 ms (cpuLimit: 0.8)");
                });
    }
}
