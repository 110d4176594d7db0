package dev.drydock.scenario;

import static dev.drydock.scenario.OperationCausesTest.any;
import static dev.drydock.scenario.OperationCausesTest.assertAddsUp;
import static dev.drydock.scenario.OperationCausesTest.median;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import java.util.Comparator;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes of a group under limits and beside neighbours. */
class NodesInContainersTest {
    /** Runs one node without a network, which is a server with one thread. */
    private static TrialRecord single(String duration, String arrivals, String cpu, String machine, String containers) {
        return InlineTrials.trial("""
                duration: %s
                network: { latency: 0s }
                machines: { count: 1, %s }
                nodes:
                  orchestrator: kubernetes
                  group: { protocol: raft, count: 1, containers: etcd }
                  raft: { electionTimeout: 10s..20s, heartbeat: 5s }
                  cpu: { %s }
                  containers: { %s }
                workload: { arrivals: { %s }, operations: { write: 100%% }, timeout: 20s, giveUp: 20s }
                """.formatted(duration, machine, cpu, containers, arrivals));
    }

    private static TrialRecord three(String timeout, String cpu, String containers, String workload) {
        return InlineTrials.trial("""
                duration: 8s
                network: { latency: 1ms }
                machines: { count: 3, cpu: 1 }
                nodes:
                  orchestrator: kubernetes
                  group: { protocol: raft, count: 3, containers: etcd }
                  raft: { electionTimeout: %s, heartbeat: 50ms, snapshotEvery: 100, snapshotTrailing: 5 }
                  cpu: { %s }
                  containers: { %s }
                workload: { arrivals: { poisson: 50/s }, operations: { write: 100%% }, %s }
                """.formatted(timeout, cpu, containers, workload));
    }

    private static String etcd(String settings) {
        return "etcd: { kind: global, " + settings + " }";
    }

    /** The expected values are those of a plain model of the rules, which real containers confirm. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "0.2, 1, perRequest: 10ms, 20000s, 10.1, 10.0, 10.0, 10.5",
        "0.2, 0.5, perRequest: 50ms, 20000s, 182, 176, 210, 381",
        "0.2, 0.5, perApply: 50ms, 20000s, 182, 176, 210, 381",
        "0.5, 40, perRequest: 10ms, 4000s, 30.7, 13.8, 77.3, 186"
    })
    void oneNodeIsAServerWithOneThread(
            String limit, String rate, String cpu, String duration, double mean, double p50, double p90, double p99) {
        TrialRecord trial = single(duration, "poisson: " + rate + "/s", cpu, "cpu: 2", etcd("cpuLimit: " + limit));

        assertThat(trial.measures().get("all.mean") / 1e6).isCloseTo(mean, withinPercentage(10));
        assertThat(trial.measures().get("all.p50") / 1e6).isCloseTo(p50, withinPercentage(10));
        assertThat(trial.measures().get("all.p90") / 1e6).isCloseTo(p90, withinPercentage(10));
        assertThat(trial.measures().get("all.p99") / 1e6).isCloseTo(p99, withinPercentage(10));
    }

    @ParameterizedTest
    @CsvSource({"perRequest", "perApply"})
    void whatARequestTakesBeyondItsWorkIsThrottledTime(String key) {
        TrialRecord trial = single("20s", "constant: 1/s", key + ": 100ms", "cpu: 2, speed: 2", etcd("cpuLimit: 0.2"));

        assertThat(median(trial, "processor")).isCloseTo(50e6, within(1e3));
        assertThat(median(trial, "throttled")).isCloseTo(trial.measures().get("all.mean") - 50e6, within(2e5));
        assertThat(trial.times().getFirst().largest().cause().reason())
                .isEqualTo("in throttled nodes: etcd gets 20 ms of CPU every 100 ms (cpuLimit: 0.2)");
    }

    @Test
    void aNeighbourTakesItsShareOfTheCore() {
        String both = etcd("cpu: 0.25") + ", batch: { cpu: 0.75, idleCpu: 1 }";
        TrialRecord trial = single("20s", "constant: 1/s", "perRequest: 10ms", "cpu: 1", both);

        assertThat(median(trial, "processor")).isCloseTo(10e6, within(1e3));
        assertThat(median(trial, "cores-shared")).isCloseTo(30e6, within(1e3));
        assertThat(trial.times().getFirst().largest().cause().reason())
                .contains("batch used 0.75 of 1 core", "etcd (cpu)");
    }

    /** It is throttled for 80 % of the time, and then for another 40 ms on average. */
    @Test
    void aSteadyUseThrottlesANodeThatNeedsNoProcessorTime() {
        TrialRecord trial = single("50s", "poisson: 50/s", "", "cpu: 2", etcd("cpuLimit: 0.2, idleCpu: 1"));

        assertThat(trial.measures().get("all.mean")).isCloseTo(32e6, withinPercentage(5));
        assertThat(trial.times().getFirst().parts())
                .extracting(part -> part.cause().name())
                .containsExactly("throttled");
    }

    /** A snapshot is shorter than the timeout, unless the node has only a tenth of a core. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpuLimit: 0.1 | cpuLimit: 1 |                                                  | throttled    | cpuLimit
            cpu: 0.01     | cpu: 0.9    | , batch: { kind: global, cpu: 0.1, idleCpu: 1 }  | cores-shared | cpu
            """)
    void aShortageCostsALeaderItsOffice(String bad, String good, String others, String cause, String key) {
        String more = others == null ? "" : others;
        TrialRecord tight = three("200ms..300ms", "perSnapshot: 0s..120ms", etcd(bad) + more, "timeout: 2s");
        TrialRecord ample = three("200ms..300ms", "perSnapshot: 0s..120ms", etcd(good) + more, "timeout: 2s");

        assertThat(tight.measures().get(Measures.LEADERLESS_LONGEST)).isPositive();
        assertThat(largest(tight).name()).as("%s", tight.causes()).isEqualTo(cause);
        assertThat(largest(tight).key()).isEqualTo(key);
        assertThat(largest(tight).reason())
                .contains("which caused elections", key)
                .hasSizeLessThan(135);
        assertThat(ample.causes()).isEmpty();
    }

    /** With a limit of 0.8, most of a long wait passes at full speed; yet without the limit there would be no queue. */
    @ParameterizedTest
    @CsvSource({
        "perRequest: 18ms, 0.8, throttled",
        "perRequest: 18ms, 0.2, throttled",
        "perRequest: 40ms, 0.9, processor",
        "perApply: 16ms, 0.6, throttled",
        "perApply: 40ms, 0.9, processor"
    })
    void aQueueIsBlamedOnTheLimitOnlyIfThatCausesIt(String work, String limit, String cause) {
        TrialRecord trial = three("20s..30s", work, etcd("cpuLimit: " + limit), "timeout: 500ms, giveUp: 500ms");

        assertThat(largest(trial).name()).as("%s", trial.causes()).isEqualTo(cause);
        assertThat(largest(trial).reason()).doesNotContain("elections");
    }

    @Test
    void aLimitIsNotBlamedForSnapshotsThatAreTooLongAnyway() {
        TrialRecord trial = three("200ms..300ms", "perSnapshot: 0s..3s", etcd("cpuLimit: 0.9"), "timeout: 1s");

        assertThat(trial.causes())
                .extracting(count -> count.cause().name())
                .contains("leader-deposed")
                .doesNotContain("throttled");
    }

    @Test
    void throttledFollowersAreNotTakenForTheNetwork() {
        TrialRecord trial = three("1s..2s", "", etcd("cpuLimit: 0.2, idleCpu: 1"), "timeout: 2s");

        assertThat(median(trial, "throttled")).isGreaterThan(30e6);
        assertThat(median(trial, "replication")).isCloseTo(2e6, within(1e6));
    }

    @Test
    @Tag("simulation")
    void causesAndTimesAddUpInGeneratedScenarios() {
        Random random = new Random(1);
        for (int i = 0; i < 24; i++) {
            String scenario = """
                    duration: 4s
                    machines: { count: 3, cpu: 1, faults: [ { at: 1s, for: 1s, %s: m1 } ] }
                    nodes:
                      orchestrator: kubernetes
                      group: { protocol: %s, count: 3, containers: etcd }
                      disk: { sync: %s }
                      cpu: { perRequest: %s, perMessage: 100us, perApply: %s }
                      containers: { etcd: { kind: global, cpu: 0.05, cpuLimit: %s }, batch: { kind: global, cpu: 0.5, idleCpu: %s } }
                    workload: { arrivals: { poisson: 30/s }, timeout: %s, giveUp: 700ms }
                    """.formatted(
                            any(random, "crash", "cut"),
                            any(random, "raft", "multi-paxos", "epaxos"),
                            any(random, "0s", "1ms..20ms"),
                            any(random, "0s", "1ms..5ms"),
                            any(random, "0s", "3ms"),
                            any(random, "0", "0.05", "0.2"),
                            any(random, "0", "1"),
                            any(random, "50ms", "300ms"));
            try {
                assertAddsUp(InlineTrials.trial(scenario, i));
            } catch (AssertionError wrong) {
                throw new AssertionError(scenario, wrong);
            }
        }
    }

    private static Cause largest(TrialRecord trial) {
        return trial.causes().stream()
                .max(Comparator.comparingLong(CauseCount::count))
                .orElseThrow()
                .cause();
    }
}
