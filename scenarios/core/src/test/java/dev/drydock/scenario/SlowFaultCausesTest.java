package dev.drydock.scenario;

import static dev.drydock.scenario.OperationCausesTest.assertAddsUp;
import static dev.drydock.scenario.OperationCausesTest.median;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.Cause;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operations of a group wait for when a fault slows something, or a disk holds back messages. */
class SlowFaultCausesTest {
    private static final String PATIENT = "raft: { electionTimeout: 20s..30s }, ";

    private static TrialRecord trial(String nodes, String workload, String fault) {
        TrialRecord trial = InlineTrials.trial("""
                duration: 6s
                network: { latency: 1ms }
                nodes: { group: { protocol: raft, count: 3, leader: n1 }, %s }
                workload: { %s }
                faults: [ %s ]
                """.formatted(nodes, workload, fault));
        assertAddsUp(trial);
        return trial;
    }

    private static Cause largest(TrialRecord trial) {
        return trial.times().getFirst().largest().cause();
    }

    private static double slowest(TrialRecord trial) {
        return trial.times().getFirst().parts().stream()
                .mapToDouble(TimeSpent.Part::slowestNanos)
                .sum();
    }

    private static double slowest(TrialRecord trial, String part) {
        return trial.times().getFirst().parts().stream()
                .filter(each -> each.cause().name().equals(part))
                .mapToDouble(TimeSpent.Part::slowestNanos)
                .sum();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slowDisk: [n2, n3], factor: 10 | slow-disk      | 36 | disk        | 4 | a fault slowed disk writes on n2 and n3 by a factor of 10 (faults: slowDisk)
            slow: n1, factor: 7.5          | slow-processor | 13 | processor   | 2 | a fault slowed the CPU on n1 by a factor of 7.5 (faults: slow)
            network: { slower: 10 }        | slow-network   | 36 | replication | 2 | a fault slowed the network by a factor of 10 (faults: slower)
            """)
    void whatAFaultAddsIsAPartOfItsOwn(String fault, String added, int more, String usual, int millis, String words) {
        TrialRecord trial = trial(
                PATIENT + "disk: { sync: 4ms }, cpu: { perRequest: 2ms }",
                "arrivals: { constant: 7/s }, operations: { write: 100% }",
                "{ at: 1s, " + fault + " }");

        assertThat(median(trial, added)).isCloseTo(more * 1e6, withinPercentage(5));
        assertThat(median(trial, usual)).isCloseTo(millis * 1e6, withinPercentage(5));
        assertThat(largest(trial).reason()).endsWith(words);
        assertThat(largest(trial).key()).isEqualTo("faults");
    }

    @Test
    void aSlowedDiskThatNobodyWaitsForIsNotBlamed() {
        TrialRecord trial =
                trial("disk: { sync: 4ms }", "arrivals: { poisson: 30/s }", "{ at: 1s, slowDisk: n3, factor: 100 }");

        assertThat(largest(trial).name()).isEqualTo("disk");
    }

    @Test
    void aQueueThatOnlyASmallSlowdownCausesIsBlamedOnIt() {
        TrialRecord trial = trial(
                PATIENT + "cpu: { perRequest: 14ms }",
                "arrivals: { constant: 50/s }",
                "{ at: 1s, slow: n1, factor: 1.6 }");

        assertThat(largest(trial).name()).isEqualTo("slow-processor");
    }

    @Test
    void messagesThatABlockingDiskHoldsBackAreNotBlamedOnTheNetwork() {
        TrialRecord trial = trial(
                PATIENT + "disk: { sync: 2ms, blocking: true }",
                "arrivals: { poisson: 60/s }, timeout: 5s",
                "{ at: 1s, for: 3s, slowDisk: leader, factor: 500 }");

        assertThat(slowest(trial, "replication")).isLessThan(10e6);
        assertThat(slowest(trial, "slow-disk"))
                .isGreaterThan(0.95 * trial.times().getFirst().slowestNanos());
        assertThat(largest(trial).reason()).contains("on n1", "slowDisk", "nodes.disk.blocking");
    }

    @Test
    void aStalledDiskThatDeposesTheLeaderIsNamedWithTheTimeoutThatCuresIt() {
        TrialRecord trial = trial(
                "disk: { sync: 2ms, blocking: true }",
                "arrivals: { poisson: 60/s }, timeout: 2s",
                "{ at: 1s, for: 4s, slowDisk: leader, factor: 900 }");

        assertThat(largest(trial).reason())
                .isEqualTo("waiting for a stalled disk on n1, which deposed it as leader (workload.timeout: 2s)");
        assertThat(largest(trial).key()).isEqualTo("workload.timeout");
    }

    @Test
    void theWaitAtADeposedLeaderIsBlamedOnTheTimeoutThatEndsIt() {
        String nodes = "disk: { sync: { lognormal: { median: 1ms, p99: 4ms } }, blocking: true }";
        String fault = "{ at: 1s, for: 4s, slowDisk: leader, factor: 150 }";
        TrialRecord patient = trial(nodes, "arrivals: { poisson: 60/s }, timeout: 2s", fault);
        TrialRecord hasty = trial(nodes, "arrivals: { poisson: 60/s }, timeout: 1s", fault);

        assertThat(largest(patient).reason())
                .isEqualTo("waiting for a deposed leader: its blocking disk held it up (workload.timeout: 2s)");
        assertThat(largest(patient).key()).isEqualTo("workload.timeout");
        // The earlier timeout may find the old leader still stalled, which is another cause with the same key.
        assertThat(largest(hasty).key()).isEqualTo("workload.timeout");
        assertThat(slowest(patient) - slowest(hasty)).isBetween(0.8e9, 1.2e9);
    }

    @Test
    void snapshotsThatDeposeLeadersAreNamed() {
        TrialRecord trial =
                trial("cpu: { perSnapshot: 1s }, raft: { snapshotEvery: 50 }", "arrivals: { poisson: 60/s }", "");

        assertThat(trial.causes()).anyMatch(each -> each.cause().reason().contains("snapshots blocked it"));
    }

    @Test
    void electionsThatASlowedNetworkMakesFailNameTheFault() {
        TrialRecord trial = trial("", "arrivals: { poisson: 30/s }", "{ at: 1s, for: 3s, network: { slower: 200 } }");

        assertThat(largest(trial).reason()).contains("failing elections", "a round of votes takes", "electionTimeout");
    }

    /** Proposers that collide back off for far longer than a round trip of 200 microseconds. */
    @Test
    void theNetworkIsNotBlamedForMoreThanItCanExplain() {
        TrialRecord trial = InlineTrials.trial("""
                duration: 10s
                nodes: { group: { protocol: synod, count: 3 }, disk: { sync: 1ms } }
                workload: { arrivals: { poisson: 60/s } }
                """);

        assertThat(slowest(trial, "replication")).isLessThanOrEqualTo(4e6);
        assertThat(largest(trial).reason()).isEqualTo("waiting in the protocol, for longer than the network explains");
    }

    @ParameterizedTest
    @ValueSource(strings = {"25ms", "40ms", "100ms"})
    void aStateMachineThatCannotKeepUpIsNotTakenForAShortTimeout(String perApply) {
        TrialRecord trial = trial(
                PATIENT + "cpu: { perApply: " + perApply + " }",
                "arrivals: { poisson: 50/s }, operations: { write: 100% }, timeout: 500ms, giveUp: 500ms",
                "");

        assertThat(trial.causes())
                .filteredOn(count -> count.fate().isLoss())
                .isNotEmpty()
                .allMatch(count -> count.cause().name().equals("processor"));
    }
}
