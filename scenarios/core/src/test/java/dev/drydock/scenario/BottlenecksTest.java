package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.why.WhySection;
import dev.drydock.report.wording.BottleneckWords;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.verdict.Bottleneck;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What limits a group, in scenarios whose limit follows from arithmetic. */
class BottlenecksTest {
    private static final String CPU = "cpu: { perMessage: 1ms, perRequest: 1ms }";
    private static final String RAFT = "group: { protocol: raft, leader: n1 }, ";
    private static final String CHAIN = "group: { protocol: chain-replication, count: 5 }, ";
    private static final String MANY = "arrivals: { closed: { clients: 20 } }";
    private static final String LARGE = ", valueSize: 16KiB";
    private static final String SLOW = "network: { latency: 5ms }";
    private static final String NARROW = "network: { bandwidth: 100Mb/s }";

    static Stream<Arguments> limits() {
        String links =
                "network: { latency: 1ms, links: [ { from: a, to: c, bandwidth: 1Mb/s }, { from: a, to: b, bandwidth: %s } ] }";
        String spread = "group: { protocol: raft, place: [a, b, c], leader: a }";
        String one = "arrivals: { closed: { clients: 1 } }";
        return Stream.of(
                arguments(
                        "the leader's CPU",
                        "nodes.cpu",
                        "group: { protocol: multi-paxos, count: 9 }, " + CPU,
                        MANY,
                        ""),
                arguments("the leader's CPU", "nodes.cpu", RAFT + CPU, "arrivals: { poisson: 1000/s }", ""),
                arguments("the CPU on several nodes", "nodes.cpu", "group: { protocol: epaxos }, " + CPU, MANY, ""),
                arguments(
                        "a follower's CPU",
                        "faults",
                        RAFT + CPU,
                        MANY,
                        "faults: [ { at: 0s, slow: [n2, n3], factor: 5 } ]"),
                arguments(
                        "too few clients", "nodes.cpu", RAFT + CPU, one, "faults: [ { at: 0s, slow: n3, factor: 5 } ]"),
                arguments(
                        "the shared cores",
                        "nodes.cpu.sharedCores",
                        RAFT + "cpu: { perMessage: 1ms, sharedCores: 1 }",
                        MANY,
                        ""),
                arguments("the leader's network interface", "network.bandwidth", RAFT, MANY + LARGE, NARROW),
                arguments("network interface", "network.bandwidth", CHAIN, MANY + LARGE, NARROW),
                arguments(
                        "one of the leader's links",
                        "network.links",
                        spread,
                        MANY + LARGE + ", clients: { place: a }",
                        links.formatted("20Mb/s")),
                arguments(
                        "too few clients",
                        "nodes.group.place",
                        spread,
                        one + LARGE + ", clients: { place: a, latency: 0.1ms }",
                        links.formatted("200Mb/s")),
                arguments("too few clients", "nodes.disk.sync", RAFT + "disk: { sync: 20ms }", MANY, ""),
                arguments(
                        "a follower's disk",
                        "nodes.disk.sync",
                        RAFT + "disk: { sync: 5ms, bandwidth: 5MB/s, groupCommit: false }",
                        MANY,
                        ""),
                arguments(
                        "the disk on several nodes",
                        "nodes.disk.bandwidth",
                        RAFT + "disk: { sync: 1ms, bandwidth: 5MB/s }",
                        MANY + LARGE,
                        ""),
                arguments(
                        "the leader's window",
                        "window",
                        "group: { protocol: multi-paxos }, multi-paxos: { window: 2 }",
                        MANY,
                        SLOW),
                arguments(
                        "the leader's window",
                        "maxInflightBytes",
                        RAFT + "raft: { maxInflightBytes: 20000, maxBytesPerAppend: 20000 }",
                        "arrivals: { poisson: 300/s }" + LARGE,
                        SLOW),
                arguments(
                        "the leader's network interface",
                        "network.bandwidth",
                        RAFT + "raft: { maxInflightAppends: 4, maxEntriesPerAppend: 1 }",
                        MANY + LARGE,
                        NARROW),
                arguments("too few clients", "batchDelay", RAFT + "raft: { batchDelay: 30ms }", MANY, ""),
                arguments("too few clients", "nodes.cpu.perSync", RAFT + "cpu: { perSync: 20ms }", MANY, ""),
                arguments("CPU", "nodes.cpu.perApply", RAFT + "cpu: { perApply: 1ms }", MANY, ""),
                arguments("the offered load", "", RAFT + CPU, "arrivals: { poisson: 100/s }", ""),
                arguments("no node saturated", "maxPending", RAFT + "raft: { maxPending: 2 }", MANY, SLOW));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("limits")
    void theAnswerNamesTheLimit(String name, String key, String nodes, String load, String more) {
        RunRecord run = run(1500, "throughput", nodes, load, more);
        Bottleneck limit = Bottleneck.of(run.variants().getFirst()).orElseThrow();

        assertThat(BottleneckWords.name(limit)).contains(name);
        assertThat(limit.key()).isEqualTo(key);
        assertThat(Answer.of(run).orElseThrow()).contains(key, limit.isSaturated() ? name : "");
        assertThat(Variants.failedChecks(run.variants().getFirst())).isEmpty();
    }

    @Test
    void theLeadersUtilisationFollowsTheRole() {
        RunRecord run = run(
                4500,
                "utilisation.cpu.n1",
                RAFT + "cpu: { perRequest: 4ms }",
                "arrivals: { constant: 100/s }",
                "operator: [ { at: 2.5s, transfer: n2 } ]");

        assertThat(mean(run, "utilisation.cpu.leader")).isCloseTo(0.4, within(0.01));
        assertThat(mean(run, "utilisation.cpu.n1")).isCloseTo(0.2, within(0.01));
        assertThat(mean(run, "utilisation.cpu.follower")).isLessThan(0.01);
        assertThat(Variants.measure(run, "utilisation.disk.leader")).isEmpty();
        assertThat(millis(run, "lagging-target")).isZero();
    }

    @Test
    void allButOneRoundTripBelongsToTheWindow() {
        RunRecord run =
                run(1500, "write.p50", RAFT + "raft: { maxInflightAppends: 1, maxEntriesPerAppend: 4 }", MANY, SLOW);

        assertThat(millis(run, "replication")).isCloseTo(10, within(0.1));
        assertThat(Answer.of(run).orElseThrow()).contains("window", "maxInflightAppends", "maxEntriesPerAppend");
    }

    @Test
    void waitsAlongAChainBelongToItsProcessors() {
        RunRecord run = run(1500, "write.mean", CHAIN + CPU, MANY, "network: { latency: 200us }");

        // Seven hops at most.
        assertThat(mean(run, "write.mean") / 1e6 - millis(run, "processor")).isBetween(1.0, 1.6);
    }

    @Test
    void aNewMemberFillsTheCardAndIsNoHandover() {
        RunRecord run = run(
                5000,
                "write.max",
                "group: { protocol: raft, count: 4, spares: [n4] }",
                "arrivals: { constant: 50/s }" + LARGE,
                NARROW + "\noperator: [ { at: 4s, add: n4 } ]");

        assertThat(Answer.of(run).orElseThrow()).contains("the leader's network interface", "network.bandwidth");
        assertThat(millis(run, "handover")).isZero();
        assertThat(why(run)).contains("operator tasks", "add n4");
    }

    @Test
    void aWindowIsNamedWithTheLimitOfItsBatches() {
        RunRecord run =
                run(1500, "throughput", RAFT + "raft: { maxInflightAppends: 1, maxEntriesPerAppend: 4 }", MANY, SLOW);

        assertThat(Answer.of(run).orElseThrow()).contains("(`maxInflightAppends`, `maxEntriesPerAppend`)");
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "30000, 1s, 10s, was not confirmed",
        "45000, 1s, 60s, was not answered",
        "60000, 10s, 60s, was not answered"
    })
    void aFullCardExplainsWhyAMemberIsNotAdded(int millis, String timeout, String giveUp, String outcome) {
        RunRecord run = run(
                millis,
                "write.p99",
                "group: { protocol: raft, count: 4, spares: n4 }, raft: { electionTimeout: 1s..2s }",
                "arrivals: { constant: 50/s }, valueSize: 20KB, timeout: " + timeout,
                "network: { connections: true, bandwidth: 20Mb/s }\noperator: [ { at: 10s, add: n4, giveUp: " + giveUp
                        + " } ]");

        assertThat(Answer.of(run).orElseThrow()).contains(outcome, "network interface", "network.bandwidth");
        assertThat(run.variants().getFirst().causes())
                .extracting(each -> each.cause().name())
                .doesNotContain("handover", "stalled");
    }

    @Test
    void theBackOffAfterATransferBelongsToTheHandover() {
        RunRecord run = run(
                5000,
                "outage",
                RAFT,
                "arrivals: { poisson: 300/s }, clients: { latency: 50us }",
                "network: { connections: true, latency: 10ms }\noperator: [ { from: 2s, every: 2s, transfer: follower } ]");

        assertThat(Answer.of(run).orElseThrow()).contains("handover").doesNotContain("workload.timeout", "placed");
    }

    @Test
    void aBacklogOfApplyingDeposesNoLeader() {
        RunRecord run = run(
                3000,
                "throughput",
                "group: { protocol: raft }, cpu: { perApply: 1ms }",
                "arrivals: { poisson: 1500/s }",
                "network: { latency: 500us }");

        assertThat(millis(run, "processor")).isGreaterThan(0.95 * mean(run, "write.mean") / 1e6);
        assertThat(Answer.of(run).orElseThrow()).contains("bottleneck", "nodes.cpu.perApply");
    }

    @Test
    void theTablesOfASweepKeepToTheQuestion() {
        RunRecord run = run(
                1000,
                "write.mean",
                RAFT,
                "arrivals: { poisson: 100/s }",
                "sweep: { nodes.raft.batchDelay: [0ms, 10ms] }");

        assertThat(why(run)).contains("mean latency of operations");
        assertThat(MeasureOrder.headlines(run))
                .extracting(Measure::name)
                .contains("throughput")
                .doesNotContain("firstLeader", "elections");
    }

    @Test
    void aTargetLagsWhileItsDiskCatchesUp() {
        RunRecord run = run(
                6000,
                "write.max",
                RAFT + "raft: { electionTimeout: 1s..2s }, disk: { sync: 1ms, bandwidth: 200KB/s }",
                "arrivals: { constant: 100/s }, valueSize: 1KiB",
                "faults: [ { at: 1s, crash: n3, for: 2s } ]\noperator: [ { at: 3.3s, transfer: n3 } ]");

        assertThat(cause(run)).isEqualTo("lagging-target operator");
    }

    @Test
    void aLaggingTargetHoldsUpATransfer() {
        RunRecord run = run(
                4000,
                "write.max",
                RAFT + "raft: { electionTimeout: 1s..2s }",
                "arrivals: { constant: 100/s }" + LARGE,
                NARROW + "\nfaults: [ { at: 1s, crash: n3, for: 2s } ]\noperator: [ { at: 3s, transfer: n3 } ]");

        assertThat(cause(run)).isEqualTo("lagging-target operator");
    }

    @ParameterizedTest
    @CsvSource({"0, snapshot-loop snapshotTrailing", "200, none"})
    void aSlowRestoreLoopsUnlessTheLogIsKept(int trailing, String cause) {
        RunRecord run = run(
                9000,
                "follower.lag",
                RAFT + "raft: { snapshotEvery: 20, snapshotTrailing: " + trailing + " }, cpu: { perRestore: 500ms }",
                "arrivals: { constant: 100/s }",
                "faults: [ { at: 1s, crash: n3, for: 3s } ]");

        assertThat(mean(run, "snapshots.sent")).isPositive();
        assertThat(cause(run)).isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource({"10s, node-avoided workload.giveUp", "1s, replication nodes.group.place"})
    void clientsAvoidANodeThatIsBack(String giveUp, String cause) {
        RunRecord run = run(
                9000,
                "from.tokyo.write.p50",
                "group: { protocol: epaxos, place: [dallas, london, tokyo] }",
                "arrivals: { constant: 30/s }, timeout: 600ms, giveUp: " + giveUp,
                "network: { topology: ibm-cloud-2024 }\nfaults: [ { at: 1s, crash: tokyo, for: 1s } ]");

        assertThat(cause(run)).isEqualTo(cause);
        assertThat(Answer.of(run).orElseThrow()).doesNotContain("conflict");
    }

    private static String why(RunRecord run) {
        return new WhySection(List.of()).blocks(run).toString();
    }

    private static String cause(RunRecord run) {
        return Answer.selection(run)
                .cause()
                .map(cause -> cause.subject() + " " + cause.key())
                .orElse("none");
    }

    private static double mean(RunRecord run, String measure) {
        return Variants.summary(run.variants().getFirst(), measure)
                .orElseThrow()
                .mean()
                .value();
    }

    private static double millis(RunRecord run, String part) {
        return run.variants().getFirst().times().getFirst().parts().stream()
                .filter(each -> each.cause().name().equals(part))
                .mapToDouble(each -> each.meanNanos().orElseThrow() / 1e6)
                .sum();
    }

    private static RunRecord run(int millis, String answer, String nodes, String load, String more) {
        return ScenarioRun.of(InlineTrials.text("""
                duration: %dms
                measure: { trials: 1, warmup: 500ms }
                answer: %s
                nodes: { %s }
                workload: { operations: { write: 100%% }, keys: { conflicts: 0%% }, %s }
                %s
                """.formatted(millis, answer, nodes, load, more)))
                .run();
    }
}
