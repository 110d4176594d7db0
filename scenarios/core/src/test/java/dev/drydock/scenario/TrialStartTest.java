package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A trial begins with the system at work, unless it is about the start. */
class TrialStartTest {
    private static final String COLD = "measure: { start: cold }\n";
    private static final String CLIENTS = "workload: { arrivals: { constant: 100/s } }\n";
    private static final String ETCD = "duration: 4s\nnodes: { like: etcd, group: { protocol: raft, count: 3 } }\n";

    private static String web(String orchestrator, String containers) {
        return """
            duration: 10s
            machines: { count: %d, cpu: 4 }
            nodes: { orchestrator: %s, containers: { %s } }
            services:
              api: { traffic: { arrivals: { constant: 100/s } }, work: 1ms, servers: { containers: web }, caller: { timeout: 1s } }
            """.formatted(orchestrator.equals("compose") ? 1 : 2, orchestrator, containers);
    }

    private static Map<String, Double> measures(String scenario) {
        return InlineTrials.trial(scenario).measures();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos"})
    void theFirstOperationGoesStraightToALeader(String protocol) {
        String scenario = """
            duration: 1s
            network: { latency: 10ms }
            nodes: { group: { protocol: %s, count: 5 } }
            workload: { arrivals: { constant: 2/s }, operations: { write: 100%% } }
            """.formatted(protocol);
        for (long seed = 1; seed <= 5; seed++) {
            Map<String, Double> measures = InlineTrials.trial(scenario, seed).measures();
            assertThat(measures.get("write.max")).isLessThan(41e6);
            assertThat(measures.get("leaderless.total")).isZero();
        }
    }

    @Test
    void theFirstElectionIsMeasuredAsInAColdStart() {
        TrialRecord running = InlineTrials.trial(ETCD + "faults: [ { at: 3s, crash: follower } ]\n");
        TrialRecord cold = InlineTrials.trial(ETCD + "faults: [ { at: 3s, crash: follower } ]\n" + COLD);

        for (String name : List.of("firstTimeout", "firstLeader", "lastingLeader", "elections", "terms")) {
            assertThat(running.measures().get(name))
                    .as(name)
                    .isPositive()
                    .isEqualTo(cold.measures().get(name));
        }
        assertThat(cold.measures().get("leaderless.total"))
                .isEqualTo(cold.measures().get("firstLeader"));
        assertThat(cold.beginning()).isNull();
        assertThat(running.beginning().earlierNanos()).isBetween(2_000_000_000L, 4_000_000_000L);
        assertThat(running.beginning().notAtWork()).isEmpty();
        assertThat(running.faults().getFirst().fromNanos()).isEqualTo(3_000_000_000L);
        assertThat(running.timeline())
                .filteredOn(event -> event.timeNanos() == 0)
                .extracting(TimelineEvent::kind)
                .containsOnlyOnce(TimelineEvent.Kind.LEADER)
                .doesNotContain(TimelineEvent.Kind.CANDIDATE);
    }

    @Test
    void aFaultAtZeroHitsTheLeader() {
        Map<String, Double> measures = measures(ETCD + CLIENTS + "faults: [ { at: 0s, crash: leader } ]\n");

        assertThat(measures.get("leaderless.mean")).isBetween(0.8e9, 2.1e9).isEqualTo(measures.get("leaderless.total"));
        assertThat(measures.get("outage")).isGreaterThan(0.8e9);
        assertThat(measures.get("unavailability")).isGreaterThan(0.8e9);
    }

    @Test
    void aProtocolWithoutALeaderWaitsForNothing() {
        String scenario = "duration: 1s\nnodes: { group: { protocol: epaxos, count: 3 } }\n" + CLIENTS;

        assertThat(InlineTrials.trial(scenario)).isEqualTo(InlineTrials.trial(scenario + COLD));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            down: [n1, n2] }                   | 1ms | no majority of the group was running
            }, raft: { electionTimeout: 150ms..160ms } | 2s  | the group had no lasting leader after 121 s
            """)
    void theWaitForALeaderIsBounded(String rest, String latency, String why) {
        TrialRecord trial = InlineTrials.trial(
                "duration: 1s\nnetwork: { latency: %s }\nnodes: { group: { protocol: raft, count: 3, %s }\n"
                                .formatted(latency, rest)
                        + CLIENTS);

        assertThat(trial.beginning().notAtWork()).containsExactly(why);
        assertThat(trial.measures().get("leaderless.total")).isEqualTo(1e9);
        assertThat(trial.timeline()).hasSizeLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes", "swarm", "compose"})
    void containersServeTheFirstRequestHoweverLongTheyTake(String orchestrator) {
        String check = orchestrator.equals("kubernetes")
                ? "probes: { readiness: { period: 1s } }"
                : "health: { interval: 1s, startPeriod: 1m }";
        String scenario = web(orchestrator, "web: { replicas: 3, start: 2s, ready: 30s, " + check + " }");
        TrialRecord trial = InlineTrials.trial(scenario);

        assertThat(trial.measures())
                .containsEntry("errors", 0.0)
                .containsEntry("web.serving.mean", 1.0)
                .containsEntry("web.replicas", 3.0);
        assertThat(trial.measures().get("web.deployed")).isBetween(32e9, 36e9);
        assertThat(trial.replicas()).containsExactly(new ReplicaPoint(0, "web", 3, 3, 3));
        assertThat(measures(scenario + COLD)).containsEntry("errors", 1.0);
    }

    @Test
    void containersWithoutAProbeAreListeningToo() {
        assertThat(measures(web("kubernetes", "web: { replicas: 2, ready: 8s }")))
                .containsEntry("errors", 0.0);
    }

    @Test
    void theWaitForContainersIsBoundedAndTheOthersServe() {
        TrialRecord trial = InlineTrials.trial(web("kubernetes", "web: { replicas: 3, cpu: 3, start: 2s }"));

        assertThat(trial.beginning().notAtWork())
                .singleElement()
                .asString()
                .startsWith("web had 2 of 3 replicas serving after 60");
        assertThat(trial.measures()).containsEntry("errors", 0.0);
        assertThat(new ProbedTrial(trial).broken()).singleElement().asString().contains("web");
    }

    @Test
    void anAutoscalerDoesNotTakeTheWaitForALackOfLoad() {
        TrialRecord trial = InlineTrials.trial(web(
                "kubernetes",
                "slow: { start: 9m }, web: { replicas: 4, cpu: 1, autoscale: { min: 1, max: 8, cpu: 50% } }"));

        assertThat(trial.measures()).containsEntry("web.replicas", 4.0);
    }

    @Test
    void anAutoscalerHasReachedItsMinimum() {
        TrialRecord trial = InlineTrials.trial(
                web("kubernetes", "web: { replicas: 1, cpu: 1, autoscale: { min: 3, max: 8, cpu: 50% } }"));

        assertThat(trial.replicas().getFirst().serving()).isEqualTo(3);
    }

    @Test
    void aMachineThatCrashesAtZeroTakesItsReplicasWithIt() {
        String scenario = web("kubernetes", "web: { replicas: 2, cpu: 3, start: 2s }")
                .replace("cpu: 4 }", "cpu: 4, faults: [ { at: 0s, crash: m1 } ] }");

        assertThat(measures(scenario)).containsEntry("web.serving.min", 0.5).containsEntry("web.degraded", 10e9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "epaxos"})
    void aGroupInContainersAnswersAtOnce(String protocol) {
        Map<String, Double> measures = measures("""
            duration: 2s
            machines: { count: 3 }
            nodes:
              orchestrator: kubernetes
              group: { protocol: %s, count: 3, containers: store }
              containers: { store: { kind: stateful, replicas: 3, start: 20s } }
            """.formatted(protocol) + CLIENTS);

        assertThat(measures.get("all.max")).isLessThan(20e6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka: { partitions: 4 }", "rabbitmq: {}"})
    void consumersInContainersHaveSubscribed(String broker) {
        Map<String, Double> measures = measures("""
            duration: 5s
            machines: { count: 2 }
            nodes: { orchestrator: kubernetes, containers: { worker: { replicas: 4, start: 1s..9s } } }
            queues:
              jobs: { %s, publish: { constant: 50/s }, consumers: { containers: worker, work: 5ms } }
            """.formatted(broker));

        assertThat(measures.get("sojourn.max")).isLessThan(50e6);
        assertThat(measures.getOrDefault("rebalances", 0.0)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"health: { active: { interval: 2s } }", "connections: { mode: client }"})
    void balancersKnowAllContainers(String balancer) {
        TrialRecord trial = InlineTrials.trial(web("kubernetes", "web: { replicas: 4, start: 1s..40s }")
                .replace("work: 1ms,", "work: 1ms, balancer: { policy: round-robin, " + balancer + " },"));

        assertThat(trial.measures()).containsEntry("errors", 0.0);
        assertThat(trial.loads()).hasSize(4).allMatch(load -> Math.abs(load.requests() - 250) <= 3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | expect: [ elections = 1, leaderless.total < 1s ]
            false | expect: [ firstLeader < 2s ]
            false | answer: lastingLeader
            false | measure: { until: leader }
            false | measure: { precision: { firstTimeout: 5% } }
            false | measure: { start: cold }
            true  | measure: { start: running }\\nanswer: firstLeader
            """)
    void theQuestionOrTheKeyChoosesTheStart(boolean running, String more) {
        assertThat(starts(ETCD + CLIENTS + more.replace("\\n", "\n"))).containsExactly(running);
    }

    @Test
    void withoutLoadOrFaultsOnlyTheStartCanBeMeant() {
        assertThat(starts(ETCD)).containsExactly(false);
    }

    @Test
    void allVariantsStartColdIfOneOrdersItsStart() {
        String scenario = web("compose", "db: {}, web: {}");
        String sweep = "sweep: { nodes.containers.web.dependsOn: { any: [], ordered: [ { on: db } ] } }\n";

        assertThat(starts(scenario)).containsExactly(true);
        assertThat(starts(scenario + "expect: [ web.deployed < 5s ]")).containsExactly(false);
        assertThat(starts(scenario + sweep)).containsExactly(false, false);
        assertThat(starts(scenario + "sweep: { measure.start: [cold, running] }"))
                .containsExactly(false, true);
    }

    @Test
    void aTrialThatEndsWithTheFirstLeaderCannotBeginWithOne() {
        assertThatThrownBy(() -> starts(ETCD + "measure: { until: leader, start: running }"))
                .hasMessageContaining("remove measure.until or measure.start");
    }

    private static List<Boolean> starts(String scenario) {
        return InlineTrials.variants(scenario).stream()
                .map(variant -> TrialStart.isRunning(variant.scenario()))
                .toList();
    }
}
