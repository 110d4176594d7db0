package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OverloadedGroupTest {
    private static final String GROUP = """
        duration: 1s
        measure: { trials: 2, maxTrials: 20 }
        network: { latency: 1ms }
        nodes: { cpu: { perRequest: 10ms }, group: { protocol: raft, count: 3, leader: n1 } }
        workload: { arrivals: { poisson: 110/s }, operations: { write: 100% } }
        """;

    @TempDir
    Path folder;

    @Test
    void itsLatenciesAreMarked() {
        Answered run = Answered.by(folder, "run", GROUP);

        assertThat(run.answer()).contains("never reached a steady state");
        assertThat(run.text()).contains("ms ↑");
        assertThat(run.page()).contains(">Steady state<").doesNotContain(">Service<");
    }

    @Test
    @Tag("simulation")
    void aFailureSaysSoToo() {
        assertThat(Answered.by(folder, "run", GROUP, "--set", "expect=[p50(write) < 1ms]")
                        .answer())
                .containsAnyOf("(expected: ", "was not met")
                .contains("never reached a steady state");
    }

    @Test
    @Tag("simulation")
    void itBreaksALatencyThatLooksFine() {
        Answered found = Answered.by(
                folder, "run", GROUP, "--find", "p50(write) < 1h", "--over", "workload.arrivals.poisson=50/s..110/s");

        assertThat(found.text()).contains("broken: no steady state");
    }

    @Test
    @Tag("simulation")
    void aStormOfResendsIsNamedAndCured() {
        Answered run = Answered.by(folder, "run", """
            duration: 40s
            measure: { warmup: 30s, trials: 2 }
            nodes: { cpu: { perRequest: 100ms }, group: { protocol: raft, count: 1 } }
            workload: { arrivals: { spike: { rate: 5/s, peak: 60/s, at: 2s, for: 1s } }, operations: { write: 100% } }
            expect: [ lost.operations < 50% ]
            """, "--cure");

        assertThat(run.answer()).contains("retry storm").doesNotContain("bottleneck");
        assertThat(run.json().toString()).contains("workload.resend=false");
    }

    @Test
    @Tag("simulation")
    void aCollapseIsAnOverloadBeyondThePeak() {
        Answered run = Answered.by(folder, "run", """
            duration: 20s
            measure: { warmup: 10s, trials: 1 }
            nodes: { cpu: { perRequest: 100ms }, group: { protocol: raft, count: 1 } }
            workload: { arrivals: { constant: 4/s }, giveUp: 4s }
            sweep: { workload.arrivals.constant: [4/s, 8/s, 30/s] }
            answer: throughput
            """);

        assertThat(run.text())
                .containsPattern("growing backlog +0 % +0 % +100 %")
                .contains("Highest throughput")
                .doesNotContain("storm", "≥: the");
    }

    /** The group commits one write per round trip, which is 25 a second. */
    @ParameterizedTest
    @ValueSource(strings = {"0%", "2%"})
    @Tag("simulation")
    void aCollapseBehindAFullWindowIsAnOverload(String loss) {
        Answered run = Answered.by(folder, "run", """
            duration: 12s
            measure: { warmup: 3s, trials: 2 }
            network: { latency: 20ms }
            nodes: { group: { protocol: raft, count: 3 }, raft: { maxEntriesPerAppend: 1, maxInflightAppends: 1 } }
            workload: { arrivals: { constant: 41/s }, timeout: 500ms, giveUp: 2s, operations: { write: 100% } }
            """, "--set", "network.loss=" + loss);

        assertThat(run.json().at("/variants/0/measures/overloaded/min").asDouble())
                .isEqualTo(1);
        assertThat(run.text()).containsPattern("behind a full window +(never answered +)?(9\\d|100)");
    }

    @Test
    @Tag("simulation")
    void anOpenBreakerIsNotShownAsAnOutageOfTheGroup() {
        String system = """
            duration: 5s
            measure: { trials: 1 }
            nodes: { group: { protocol: raft, count: 3 } }
            faults: [ { at: 1s, crash: leader } ]
            """
                + Answered.service(
                        "100/s",
                        "work: 1ms, balancer: { policy: random }, calls: [ { service: group, caller: { timeout: 20ms@ } } ]");

        assertThat(Answered.by(folder, "run", system.replace("@", "")).text()).contains("group: Longest outage");
        assertThat(Answered.by(folder, "run", system.replace("@", ", breaker: { calls: 4, minimum: 4, wait: 3s }"))
                        .text())
                .contains("Leaderless time")
                .doesNotContain("group: Longest outage");
    }

    private Answered applying(String arrivals, String rest) {
        return Answered.by(folder, "run", """
            duration: 20s
            measure: { trials: 1 }
            nodes: { cpu: { perApply: 50ms }, group: { protocol: raft, count: 1 } }
            workload: { operations: { write: 100%% }, arrivals: %s }
            %s
            """.formatted(arrivals, rest));
    }

    @Test
    @Tag("simulation")
    void aLastingSlowdownHidesNeitherTheOverloadNorItsResends() {
        String slow = "answer: throughput\nfaults: [ { at: 0s, slow: n1, factor: 1.2 } ]";

        assertThat(applying("{ constant: 26/s }", slow).answer())
                .contains("never reached a steady state", "were resends (`workload.resend`)");
        assertThat(applying("{ constant: 26/s }, timeout: 60s, giveUp: 60s", slow)
                        .answer())
                .contains("never reached a steady state")
                .doesNotContain("resends");
        assertThat(applying("{ constant: 10/s }", slow.replace("1.2", "4")).answer())
                .contains("never reached a steady state", "slowed by a fault");
    }

    @Test
    @Tag("simulation")
    void aLateSpikeIsAnOverloadOnlyIfTheBacklogGrowsAfterIt() {
        String spike = "{ spike: { rate: 10/s, peak: 40/s, at: 11s, for: 8s } }, timeout: 60s, giveUp: 60s";

        assertThat(applying(spike, "").text()).doesNotContain("steady state");
        assertThat(applying("{ spike: { rate: 15/s, peak: 50/s, at: 11s, for: 1s } }, timeout: 500ms", "")
                        .text())
                .contains("never reached a steady state");
    }

    @Test
    void theLatencyOfAServiceLeadsToThatOfTheGroup() {
        assertThat(applying("{ constant: 1/s }", "answer: latency.p99").answer())
                .containsPattern("ask for .*write.p99");
    }

    @Test
    void aRefusalNamesItsLimitOnce() {
        assertThat(Answered.by(folder, "run", """
            duration: 2s
            measure: { trials: 1 }
            nodes: { group: { protocol: raft, count: 1 }, disk: { sync: 50ms }, raft: { maxPending: 1 } }
            workload: { arrivals: { constant: 60/s }, operations: { write: 100% }, timeout: 200ms, giveUp: 200ms }
            answer: throughput
            """).answer()).containsOnlyOnce("(maxPending)");
    }

    @Test
    @Tag("simulation")
    void aSlowDiskExplainsItsMachineThoughNoOperationWaitsForIt() {
        Answered run = Answered.by(folder, "run", """
            answer: throughput
            duration: 3s
            measure: { trials: 1 }
            nodes: { group: { protocol: raft, count: 3, shards: 6 }, disk: { sync: 5ms, groupCommit: false } }
            workload: { arrivals: { poisson: 50/s }, operations: { write: 100% }, keys: { uniform: 600 } }
            faults: [ { at: 0s, slowDisk: m1, factor: 20 } ]
            """);

        assertThat(run.answer()).doesNotContain("fault");
        assertThat(run.text()).containsIgnoringWhitespaces("because of the fault slow disk m1");
    }

    @Test
    void anOverloadedServiceDoesNotMarkTheGroupBesideIt() {
        Answered run = Answered.by(
                folder,
                "run",
                GROUP.replace("110/s", "20/s") + Answered.service("110/s", "work: 10ms, balancer: { policy: random }"));

        assertThat(run.text().lines().filter(line -> line.contains("ms ↑")))
                .isNotEmpty()
                .noneMatch(line -> line.contains("Write latency"));
    }
}
