package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SteadyStateTest {
    /** The trials are so short that no backlog can be seen to grow. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | arrivals: { poisson: 100/s }              | work: 10ms
            1 | load: 100%                                | work: 7ms, servers: { count: 3 }
            1 | arrivals: { constant: 100/s }             | work: { exponential: 10ms }
            1 | arrivals: { constant: 101/s }             | work: 10ms
            1 | load: 100%                                | work: 10ms, servers: { count: 2 }, fanOut: { count: 2 }
            0 | arrivals: { constant: 100/s }             | work: 10ms
            0 | load: 99%                                 | work: 10ms
            0 | arrivals: { closed: { clients: 5 } }      | work: 10ms
            0 | arrivals: { profile: [ { at: 0s, rate: 200/s }, { at: 1s, rate: 0/s } ] } | work: 10ms
            1 | arrivals: { profile: [ { at: 0s, rate: 90/s }, { at: 1s, rate: 200/s } ] } | work: 10ms
            0 | arrivals: { profile: [ { at: 0s, rate: 10/s }, { at: 1s, rate: 200/s } ] } | work: 10ms
            0 | load: 100%                                | work: 10ms, servers: { queue: 1000 }
            0 | load: 100%                                | work: 10ms, caller: { timeout: 10s }
            0 | load: 100%                                | work: 10ms, servers: { drift: [ { at: 1s, speed: 2 } ] }
            0 | load: 100%                                | work: 10ms, servers: { count: 2 }, fanOut: { count: 2, need: 1 }
            """)
    void aServiceAtItsCapacityHasNoneUnlessSomethingCanRelieveIt(double overloaded, String traffic, String rest) {
        String scenario = "duration: 200ms\nservices: { api: { traffic: { %s }, balancer: { policy: random }, %s } }"
                .formatted(traffic, rest);

        assertThat(InlineTrials.trial(scenario).measures()).containsEntry("overloaded", overloaded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | perRequest: 10ms                  | poisson: 100/s  | ''
            0 | perRequest: 10ms                  | constant: 100/s | ''
            0 | perRequest: 10ms                  | poisson: 80/s   | ''
            1 | perRequest: 9ms, perMessage: 3ms  | poisson: 100/s  | ''
            1 | perRequest: 10ms                  | poisson: 150/s  | { at: 3s, crash: n3 }
            1 | perRequest: 10ms                  | poisson: 150/s  | { at: 100ms, crash: n3, for: 100ms }
            0 | perRequest: 1ms                   | poisson: 100/s  | { at: 1s, crash: [n2, n3] }
            0 | perRequest: 1ms                   | poisson: 100/s  | { at: 2s, crash: [n2, n3], for: 1900ms }
            0 | perRequest: 1ms                   | poisson: 100/s  | { at: 3800ms, crash: leader }
            """)
    void aGroupHasNoneIfItsLoadRatherThanAFaultPilesOperationsUp(
            double overloaded, String cpu, String arrivals, String fault) {
        assertThat(group(cpu, arrivals, fault, "")).containsEntry("overloaded", overloaded);
    }

    /** Without the outage, the server would be busy for at most 60 % of the time. */
    @ParameterizedTest
    @CsvSource({"1ms", "30ms"})
    void anOutageOfTheGroupOverloadsNoCallerWhateverItsWork(String work) {
        String scenario = """
            duration: 14s
            measure: { warmup: 0s, start: running }
            nodes: { group: { protocol: raft, count: 1 } }
            services:
              api:
                traffic: { arrivals: { constant: 20/s } }
                work: %s
                holdsCore: true
                balancer: { policy: random }
                calls: [{ service: group, operations: { write: 100%% }, caller: { timeout: 500ms } }]
            faults: [{ at: 1s, for: 13.5s, pause: n1 }]
            """.formatted(work);

        assertThat(InlineTrials.trial(scenario).measures()).containsEntry("overloaded", 0.0);
    }

    /** The capacity is 20/s. A follower's faults do not change it; one that passes must leave time to see the backlog grow. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
        1 | constant: 30/s | 60s | ''
        1 | constant: 40/s | 1s  | ''
        0 | constant: 10/s | 1s  | ''
        1 | profile: [ { at: 0s, rate: 32/s }, { at: 19900ms, rate: 30/s } ] | 60s | ''
        0 | spike: { rate: 10/s, peak: 32/s, at: 1s, for: 18900ms }          | 60s | ''
        1 | constant: 15/s | 60s | { at: 11s, slow: n1, factor: 4 }
        1 | constant: 15/s | 60s | { at: 16s, slow: n1, factor: 4 }
        1 | profile: [ { at: 0s, rate: 18/s }, { at: 19900ms, rate: 17/s } ] | 60s | { at: 6s, slow: n1, factor: 3 }
        0 | sine: { rate: 14/s, amplitude: 97%, period: 8500ms }             | 60s | ''
        0 | spike: { rate: 6/s, peak: 80/s, at: 13s, for: 3s }               | 1s  | ''
        0 | profile: [ { at: 0s, rate: 1/s }, { at: 10s, rate: 1/s }, { at: 18s, rate: 8/s }, { at: 18500ms, rate: 70/s }, { at: 19s, rate: 17/s } ] | 60s | ''
        0 | constant: 5/s  | 60s | { at: 16s, slow: n1, factor: 2 }
        0 | constant: 15/s | 60s | { at: 11s, slow: n1, factor: 4, for: 8s }
        0 | constant: 15/s | 1s  | { at: 11s, slow: n1, factor: 4, for: 8s }
        """)
    void aLoadAboveTheCapacityAtTheEndIsAnOverloadWhateverHappensToAFollower(
            double overloaded, String arrivals, String patience, String fault) {
        for (String harmless : List.of(
                "",
                "{ at: 0s, crash: n3 },",
                "{ at: 12s, crash: n3 },",
                "{ at: 19s, isolate: n3 },",
                "{ at: 1s, crash: n3, for: 10s },",
                "{ at: 11s, pause: n3, for: 10ms }, { at: 19900ms, pause: n3, for: 10ms },",
                "{ at: 12s, slow: n3, factor: 1.1, for: 100ms },",
                "{ at: 12s, slow: n3, factor: 1.1, for: 6s },",
                "{ at: 17s, slow: n3, factor: 1.1 },")) {
            String scenario = """
                duration: 20s
                nodes:
                  cpu: { perApply: 50ms }
                  group: { protocol: raft, count: 3, leader: n1 }
                  raft: { heartbeat: 1s, electionTimeout: 5s..9s }
                workload: { arrivals: { %s }, operations: { write: 100%% }, keys: { uniform: 1000 }, timeout: %s, giveUp: %s }
                faults: [ %s %s ]
                """.formatted(arrivals, patience, patience, harmless, fault);

            assertThat(InlineTrials.trial(scenario).measures().get("overloaded"))
                    .as(harmless)
                    .isEqualTo(overloaded);
        }
    }

    /** The window allows ten writes a second. */
    @ParameterizedTest
    @CsvSource({"1, 16", "0, 5"})
    void aFollowerThatStaysDownDoesNotExplainAFullWindow(double overloaded, int rate) {
        String scenario = """
            duration: 20s
            network: { latency: 50ms }
            nodes:
              group: { protocol: raft, count: 3, leader: n1 }
              raft: { maxEntriesPerAppend: 1, maxInflightAppends: 1, electionTimeout: 2s..3s, heartbeat: 500ms }
            workload: { arrivals: { constant: %d/s }, operations: { write: 100%% }, timeout: 60s, giveUp: 60s }
            measure: { start: running }
            faults: [{ at: 1s, crash: n3 }]
            """.formatted(rate);

        assertThat(InlineTrials.trial(scenario).measures()).containsEntry("overloaded", overloaded);
    }

    @Test
    void refusalsDoNotHideACollapse() {
        String scenario = """
            duration: 30s
            nodes: { cpu: { perApply: 50ms }, group: { protocol: raft }, raft: { maxPending: 50 } }
            workload: { arrivals: { constant: 32/s }, operations: { write: 100% }, keys: { uniform: 1000 }, timeout: 1s, giveUp: 2s }
            """;

        assertThat(InlineTrials.trial(scenario).measures().get("overloaded")).isOne();
    }

    /** With a drift, the capacity is not calculated. */
    @ParameterizedTest
    @CsvSource({
        "1, 150, ''",
        "0, 50, ''",
        "1, 150, 'drift: [ { at: 1s, speed: 1.01 } ]'",
        "0, 50, 'drift: [ { at: 1s, speed: 1.01 } ]'"
    })
    void aSpikeExcusesAServiceOnlyIfItCanServeTheFinalRate(double overloaded, int rate, String servers) {
        String scenario = """
            duration: 20s
            services:
              api:
                traffic: { arrivals: { profile: [ { at: 0s, rate: 160/s }, { at: 19s, rate: 160/s }, { at: 19900ms, rate: %d/s } ] } }
                balancer: { policy: random }
                work: 10ms
                servers: { %s }
            """.formatted(rate, servers);

        assertThat(InlineTrials.trial(scenario).measures().get("overloaded")).isEqualTo(overloaded);
    }

    @Test
    void aClosedLoopIsNotJudged() {
        assertThat(group("perRequest: 10ms", "closed: { clients: 20 }", "", "")).doesNotContainKey("overloaded");
    }

    @Test
    void besideServicesAGroupHasAMeasureOfItsOwn() {
        String service =
                "services: { api: { traffic: { arrivals: { %s } }, work: 1ms, balancer: { policy: random } } }";

        assertThat(group("perRequest: 10ms", "poisson: 110/s", "", service.formatted("poisson: 10/s")))
                .containsEntry("overloaded", 0.0)
                .containsEntry("overloaded.operations", 1.0);
        assertThat(group("perRequest: 10ms", "poisson: 50/s", "", service.formatted("poisson: 1020/s")))
                .containsEntry("overloaded", 1.0)
                .containsEntry("overloaded.operations", 0.0);
        assertThat(group("perRequest: 10ms", "poisson: 110/s", "", service.formatted("poisson: 0.0001/s")))
                .doesNotContainKey("overloaded");
    }

    private static Map<String, Double> group(String cpu, String arrivals, String fault, String more) {
        String group = """
            duration: 4s
            network: { latency: 1ms }
            nodes: { cpu: { %s }, group: { protocol: raft, count: 3, leader: n1 } }
            workload: { arrivals: { %s }, operations: { write: 100%% } }
            faults: [ %s ]
            """.formatted(cpu, arrivals, fault);
        return InlineTrials.trial(group + more).measures();
    }
}
