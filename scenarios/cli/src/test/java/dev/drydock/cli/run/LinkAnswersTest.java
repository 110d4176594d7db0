package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shared cards, connections and reordering, through whole commands. */
class LinkAnswersTest {
    private static final String JITTER = """
            duration: 1s
            network: { topology: ibm-cloud-2024, jitter: { lognormal: { median: 100us, p99: 2ms } } }
            nodes: { group: { protocol: [raft, multi-paxos], place: [dallas, washington, toronto], leader: dallas } }
            workload: { operations: { write: 100% }, clients: { place: dallas }, arrivals: { poisson: 2000/s } }
            measure: { trials: 2 }
            answer: write.p50
            """;

    @TempDir
    Path folder;

    private Answered run(String scenario, Object... options) {
        return Answered.by(folder, "run", scenario, options);
    }

    @Test
    @Tag("simulation")
    void reorderingIsNamedOnlyWhereItDecides() {
        assertThat(run(JITTER).answer()).contains("out of order", "network.connections");
        assertThat(run(JITTER, "--set", "network.connections=true").answer()).doesNotContain("out of order");
        Answered light = run(JITTER, "--set", "workload.arrivals.poisson=150/s");
        assertThat(light.mean("rejectedOutOfOrder")).isPositive();
        assertThat(light.answer()).doesNotContain("out of order");
    }

    @Test
    void copyingTheLogToANewMemberDeposesNoLeader() {
        Answered run = run("""
                duration: 60s
                network: { bandwidth: 10Mb/s }
                nodes: { like: etcd, group: { protocol: raft, count: 4, spares: [n4] } }
                workload: { operations: { write: 100% }, valueSize: 5KB, arrivals: { constant: 16/s } }
                operator: [{ at: 50s, add: n4 }]
                measure: { warmup: 49s, trials: 1 }
                answer: [write.max, elections]
                """);
        assertThat(run.mean("elections")).as("the first").isEqualTo(1);
        assertThat(run.mean("write.max")).isBetween(12e6, 220e6);
    }

    @Test
    @Tag("simulation")
    void groupsSurviveFaultsOfConnections() {
        Answered run = run("""
                duration: 12s
                network: { latency: 1ms..3ms, bandwidth: 10Mb/s, loss: 5%, connections: true }
                nodes: { group: { protocol: [raft, multi-paxos, epaxos] } }
                workload: { arrivals: { poisson: 20/s } }
                faults: [{ at: 1s, for: 2s, network: { loss: 100% } }, { at: 2s, for: 2s, crash: n1 }]
                measure: { trials: 1 }
                expect: [linearizable, invariants, progress]
                """);
        assertThat(run.status()).as(run.answer()).isZero();
        assertThat(run.expectations()).allMatch(each -> each.startsWith("HELD"));
    }
}
