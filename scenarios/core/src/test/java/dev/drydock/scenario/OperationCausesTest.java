package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Why the operations of a group were lost, retried or slow. */
class OperationCausesTest {
    private static final String RAFT = "group: { protocol: raft, count: 3, leader: n1 }";
    private static final String FIVE = "group: { protocol: raft, count: 5, leader: n1 }";
    private static final String WRITES = "operations: { write: 100% }";
    private static final String IMPATIENT = "timeout: 500ms, giveUp: 500ms";

    /** A scenario in which a cause is the largest, with an @ where the value of its key belongs. */
    record Case(String cause, String key, String scenario, String bad, String good) {
        TrialRecord with(String value) {
            return InlineTrials.trial(scenario.replace("@", value));
        }

        @Override
        public String toString() {
            return cause + " " + key;
        }
    }

    private static String scenario(String nodes, String workload, String... more) {
        return "duration: 6s\nnodes: { " + nodes + " }\nworkload: { arrivals: { poisson: 30/s }, " + workload + " }\n"
                + String.join("\n", more);
    }

    private static String fault(String what) {
        return "faults: [ { at: 1s, " + what + " } ]";
    }

    @ParameterizedTest
    @CsvSource({"raft, 5s", "multi-paxos, 5s", "raft, 2s"})
    void aLeaderThatThawsIsBlamedForWhatItTurnsAwayOrDrops(String protocol, String timeout) {
        TrialRecord trial = InlineTrials.trial(scenario(
                RAFT.replace("raft", protocol), WRITES + ", timeout: " + timeout, fault("pause: leader, for: 900ms")));

        assertThat(trial.times().getFirst().largest().cause().name()).isEqualTo("node-frozen");
    }

    static Stream<Case> losses() {
        String paxos = "group: { protocol: multi-paxos, count: 5, leader: n1 }, multi-paxos: { @ }";
        String bridge = "faults: [ { at: 1s, isolate: n5 }, { at: 1s, oneWay: { from: n1, to: [n3, n4] } },"
                + " { at: 1s, oneWay: { from: [n3, n4], to: n1 } } ]";
        return Stream.of(
                new Case(
                        "election",
                        "electionTimeout",
                        scenario(
                                RAFT + ", raft: { electionTimeout: @ }",
                                "timeout: 100ms, giveUp: 1s",
                                fault("crash: leader")),
                        "2s..3s",
                        "150ms..300ms"),
                new Case(
                        "election",
                        "leaderTimeout",
                        scenario(paxos, "timeout: 100ms, giveUp: 1s", fault("pause: leader")),
                        "leaderTimeout: 2s..3s",
                        "leaderTimeout: 150ms..300ms"),
                new Case("no-majority", "faults", scenario(RAFT, IMPATIENT, fault("crash: @")), "[n2, n3]", "n2"),
                new Case(
                        "no-connected-majority",
                        "faults",
                        scenario(RAFT, IMPATIENT, fault("partition: @")),
                        "[[n1], [n2], [n3]]",
                        "[[n1, n2], [n3]]"),
                new Case(
                        "no-quorum",
                        "phase2Quorum",
                        scenario(paxos, IMPATIENT, fault("crash: [n4, n5]")),
                        "phase1Quorum: 2, phase2Quorum: 4",
                        "phase1Quorum: 3, phase2Quorum: 3"),
                new Case(
                        "no-quorum",
                        "phase1Quorum",
                        scenario(paxos, IMPATIENT, fault("crash: [n1, n5]")),
                        "phase1Quorum: 4, phase2Quorum: 2",
                        "phase1Quorum: 3, phase2Quorum: 3"),
                new Case(
                        "stuck-leader",
                        "checkQuorum",
                        scenario(FIVE + ", raft: { checkQuorum: @ }", IMPATIENT, bridge),
                        "false",
                        "true"),
                new Case(
                        "failing-elections",
                        "electionTimeout",
                        scenario(
                                RAFT + ", raft: { electionTimeout: @ }",
                                "timeout: 1s, giveUp: 1s",
                                "network: { latency: 200ms }",
                                fault("crash: n1")),
                        "150ms..200ms",
                        "1s..2s"),
                new Case(
                        "node-down",
                        "workload.timeout",
                        scenario(RAFT, "timeout: @, giveUp: 2s", fault("crash: leader")),
                        "2s",
                        "200ms"),
                new Case(
                        "node-frozen",
                        "workload.timeout",
                        scenario(RAFT, "timeout: @, giveUp: 2s", fault("pause: leader")),
                        "2s",
                        "200ms"),
                new Case(
                        "node-cut-off",
                        "workload.timeout",
                        scenario(RAFT, WRITES + ", timeout: @, giveUp: 2s", fault("isolate: leader")),
                        "2s",
                        "200ms"),
                new Case(
                        "node-down",
                        "workload.timeout",
                        scenario("group: { protocol: epaxos, count: 3 }", "timeout: @, giveUp: 2s", fault("crash: n2")),
                        "2s",
                        "200ms"),
                new Case("message-lost", "network.loss", scenario(RAFT, IMPATIENT, "network: { loss: @ }"), "3%", "0%"),
                new Case(
                        "short-timeout",
                        "workload.giveUp",
                        scenario(RAFT, "timeout: 30ms, giveUp: @", "network: { latency: 20ms }"),
                        "60ms",
                        "1s"),
                new Case(
                        "processor",
                        "nodes.cpu.perRequest",
                        scenario(RAFT + ", raft: { electionTimeout: 20s..30s }, cpu: { perRequest: @ }", IMPATIENT),
                        "50ms",
                        "1ms"),
                new Case(
                        "processor",
                        "nodes.cpu.perRequest",
                        scenario(
                                "group: { protocol: multi-paxos, count: 3 }, cpu: { perRequest: @ }",
                                "timeout: 1s, giveUp: 2s"),
                        "80ms",
                        "1ms"),
                new Case(
                        "bandwidth",
                        "network.bandwidth",
                        scenario(RAFT, WRITES + ", valueSize: 10KB, " + IMPATIENT, "network: { bandwidth: @ }"),
                        "2Mb/s",
                        "1Gb/s"),
                new Case(
                        "no-majority",
                        "nodes.disk.capacity",
                        scenario(RAFT + ", disk: { capacity: @ }", IMPATIENT),
                        "2KB",
                        "1GB"),
                new Case(
                        "failing-elections",
                        "electionTimeout",
                        scenario(
                                RAFT + ", raft: { electionTimeout: @ }",
                                "timeout: 1s, giveUp: 1s",
                                "network: { latency: 5ms }",
                                fault("crash: n1")),
                        "150ms..150ms",
                        "150ms..300ms"),
                new Case(
                        "disk",
                        "nodes.disk.sync",
                        scenario(
                                RAFT + ", raft: { electionTimeout: 20s..30s }, disk: { sync: @ }",
                                WRITES + ", " + IMPATIENT),
                        "400ms",
                        "100us"),
                new Case(
                        "slow-disk",
                        "faults",
                        scenario(
                                RAFT + ", disk: { sync: 10ms }",
                                WRITES + ", " + IMPATIENT,
                                fault("slowDisk: @, factor: 100")),
                        "[n2, n3]",
                        "n2"),
                new Case(
                        "slow-processor",
                        "faults",
                        scenario(
                                RAFT + ", raft: { electionTimeout: 20s..30s }, cpu: { perRequest: 1ms }",
                                IMPATIENT,
                                fault("slow: n1, factor: @")),
                        "60",
                        "2"),
                new Case(
                        "slow-network",
                        "faults",
                        scenario(
                                RAFT + ", raft: { electionTimeout: 20s..30s }",
                                WRITES + ", " + IMPATIENT,
                                "network: { latency: 2ms }",
                                fault("network: { slower: @ }")),
                        "100",
                        "2"),
                new Case(
                        "node-stalled",
                        "workload.timeout",
                        scenario(
                                RAFT + ", disk: { sync: 3ms, blocking: true }",
                                "timeout: @, giveUp: 2s",
                                fault("slowDisk: leader, factor: 2000")),
                        "2s",
                        "200ms"),
                new Case(
                        "processor",
                        "nodes.cpu.perApply",
                        scenario(
                                RAFT + ", raft: { electionTimeout: 20s..30s }, cpu: { perApply: @ }",
                                WRITES + ", " + IMPATIENT),
                        "40ms",
                        "1ms"),
                new Case(
                        "bandwidth",
                        "network.bandwidth",
                        scenario(
                                RAFT + ", raft: { electionTimeout: 20s..30s }",
                                WRITES + ", valueSize: 10KB, " + IMPATIENT,
                                "network: { bandwidth: @ }"),
                        "3Mb/s",
                        "1Gb/s"),
                new Case(
                        "node-deposed",
                        "workload.timeout",
                        scenario(
                                RAFT
                                        + ", raft: { snapshotEvery: 20, snapshotTrailing: 5 }, cpu: { perSnapshot: 0s..600ms }",
                                WRITES + ", timeout: @, giveUp: 2s"),
                        "2s",
                        "200ms"));
    }

    static Stream<Case> retries() {
        return Stream.of(
                new Case(
                        "leader-deposed",
                        "electionTimeout",
                        scenario(
                                RAFT
                                        + ", raft: { snapshotEvery: 20, snapshotTrailing: 5, electionTimeout: @ }, cpu: { perSnapshot: 0s..600ms }",
                                WRITES + ", timeout: 2s, giveUp: 2s"),
                        "150ms..300ms",
                        "2s..3s"),
                new Case(
                        "leader-disrupted",
                        "preVote",
                        scenario(
                                RAFT + ", raft: { checkQuorum: false, preVote: @ }",
                                "timeout: 2s",
                                fault("oneWay: { from: [n1, n2], to: n3 }")),
                        "false",
                        "true"),
                new Case(
                        "short-timeout",
                        "workload.timeout",
                        scenario(RAFT, "timeout: @", "network: { latency: 20ms }"),
                        "30ms",
                        "1s"),
                new Case(
                        "refused",
                        "maxPending",
                        scenario(RAFT + ", raft: { maxPending: @ }", WRITES, "network: { latency: 20ms }"),
                        "1",
                        "100"),
                new Case(
                        "first-election",
                        "electionTimeout",
                        scenario(
                                "group: { protocol: raft, count: 3 }, raft: { heartbeat: 1ms, electionTimeout: @ }",
                                WRITES,
                                "measure: { start: cold, warmup: 100ms }"),
                        "1s..2s",
                        "5ms..20ms"),
                new Case(
                        "handover",
                        "",
                        scenario(RAFT, WRITES, "network: { latency: 20ms }", "@"),
                        "operator: [ { at: 1s, transfer: n2 }, { at: 2s, transfer: n3 } ]",
                        ""));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("losses")
    void theKeyOfTheLargestCauseOfLossesRemovesIt(Case each) {
        check(each, Fate::isLoss);
    }

    @ParameterizedTest
    @MethodSource("retries")
    void theKeyOfTheLargestCauseOfRetriesRemovesIt(Case each) {
        check(each, Fate.REPEATED::equals);
    }

    private static void check(Case each, Predicate<Fate> fate) {
        TrialRecord bad = each.with(each.bad());
        assertAddsUp(bad);
        Cause largest = largest(bad, fate);
        assertThat(largest.name()).as("%s", bad.causes()).isEqualTo(each.cause());
        assertThat(largest.key()).isEqualTo(each.key());
        assertThat(largest.reason()).contains(each.key());
        assertThat(counts(each.with(each.good()), fate))
                .noneMatch(count -> count.cause().name().equals(each.cause()));
    }

    private static Stream<CauseCount> counts(TrialRecord trial, Predicate<Fate> fate) {
        return trial.causes().stream().filter(count -> fate.test(count.fate()));
    }

    /** The first variant of each has the fault, and the last its cure; or the other way round. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "one-way-partition, false, leader-disrupted, preVote",
        "slow-snapshots, true, leader-deposed, electionTimeout",
        "lossy-network, false, message-lost, network.loss"
    })
    void theCureOfAReadyMadeScenarioRemovesTheCause(String name, boolean faultFirst, String cause, String key)
            throws IOException {
        ScenarioText text = new ScenarioText(name, Files.readString(Path.of("../library/raft", name + ".yaml")));
        List<Variant> variants =
                new ScenarioLoader(InlineTrials.PROTOCOLS).load(text, List.of()).variants();
        Variant faulty = faultFirst ? variants.getFirst() : variants.getLast();
        Variant cured = faultFirst ? variants.getLast() : variants.getFirst();

        Cause largest = largest(trial(faulty), any -> true);
        assertThat(largest.name()).isEqualTo(cause);
        assertThat(largest.key()).isEqualTo(key);
        assertThat(faulty.settings().keySet()).singleElement().asString().endsWith(key);
        assertThat(trial(cured).causes())
                .noneMatch(count -> count.cause().name().equals(cause));
    }

    private static TrialRecord trial(Variant variant) {
        return Trials.run(variant.scenario().trial(InlineTrials.PROTOCOLS), 1, 1)
                .record();
    }

    private static Cause largest(TrialRecord trial, Predicate<Fate> fate) {
        return counts(trial, fate)
                .max(Comparator.comparingLong(CauseCount::count))
                .orElseThrow()
                .cause();
    }

    @Test
    void theTimeOfAWriteIsSplitAlongItsWay() {
        TrialRecord trial = InlineTrials.trial("""
                duration: 5s
                network: { latency: 10ms }
                nodes: { group: { protocol: raft, count: 3 }, disk: { sync: 4ms }, cpu: { perRequest: 2ms, perMessage: 100us } }
                workload: { arrivals: { constant: 7/s }, operations: { write: 100% } }
                """);

        assertThat(median(trial, "client-network")).isCloseTo(20e6, within(1.0));
        assertThat(median(trial, "replication")).isCloseTo(20e6, within(2e5));
        assertThat(median(trial, "disk")).isCloseTo(4e6, within(2e5));
        assertThat(median(trial, "processor")).isCloseTo(2.2e6, within(2e5));
    }

    @Test
    void attemptsThatAnEarlierAnswerMadeNeedlessTookNoTime() {
        TrialRecord trial =
                InlineTrials.trial(scenario(RAFT, WRITES + ", timeout: 30ms", "network: { latency: 20ms }"));

        assertThat(median(trial, "client-network")).isCloseTo(40e6, within(1.0));
        assertThat(median(trial, "replication")).isCloseTo(40e6, within(1.0));
    }

    @Test
    void conflictsAreNamedOnlyWhereTheyCostRounds() {
        String scenario = scenario(
                "group: { protocol: %s, count: 5 }",
                "operations: { write: 100%% }, keys: { uniform: %d }", "network: { latency: 50ms }");
        TrialRecord oneKey = InlineTrials.trial(scenario.formatted("epaxos", 1));
        TrialRecord manyKeys = InlineTrials.trial(scenario.formatted("epaxos", 100_000));
        TrialRecord raft = InlineTrials.trial(scenario.formatted("raft", 1) + "\nmeasure: { warmup: 2s }");

        assertThat(median(manyKeys, "replication")).isCloseTo(100e6, within(1.0));
        assertThat(median(oneKey, "replication")).isGreaterThan(199e6);
        assertThat(oneKey.times().getFirst().largest().cause().reason())
                .isEqualTo("on round trips between nodes, including extra rounds for conflicting commands"
                        + " (network.latency)");
        assertThat(raft.times().getFirst().parts())
                .extracting(part -> part.cause().reason())
                .contains("on round trips between nodes (network.latency)");
    }

    @Test
    void aSaturatedProcessorIsNotTakenForTheNetwork() {
        TrialRecord trial = InlineTrials.trial("""
                duration: 1s
                nodes: { group: { protocol: raft, count: 3 }, cpu: { perRequest: 1ms } }
                workload: { arrivals: { closed: { clients: 50 } } }
                """);

        assertThat(median(trial, "processor"))
                .isGreaterThan(0.95 * trial.times().getFirst().medianNanos());
    }

    @Test
    void aFullNetworkCardIsNotTakenForLatency() {
        TrialRecord trial = InlineTrials.trial(scenario(
                RAFT + ", raft: { electionTimeout: 20s..30s }",
                WRITES + ", valueSize: 10KB",
                "network: { bandwidth: 5Mb/s }"));

        assertThat(trial.times().getFirst().largest().cause().name()).isEqualTo("bandwidth");
    }

    @Test
    void aMajorityIsNotBlamedWhereASmallerQuorumServes() {
        TrialRecord trial = InlineTrials.trial(scenario(
                "group: { protocol: multi-paxos, count: 5, leader: n1 }, multi-paxos: { phase1Quorum: 4, phase2Quorum: 2 }",
                WRITES + ", " + IMPATIENT,
                "network: { loss: 3% }",
                fault("crash: [n3, n4, n5]")));

        assertThat(trial.causes())
                .isNotEmpty()
                .noneMatch(count -> count.cause().name().equals("no-majority"));
    }

    @Test
    void aSpikeInHealthyTimeHasItsCause() {
        TrialRecord trial = InlineTrials.trial(scenario(RAFT, WRITES, "network: { loss: 1% }"));

        assertThat(trial.times().getFirst().largest().cause().name()).isEqualTo("message-lost");
        assertThat(trial.series())
                .filteredOn(point -> point.maxNanos() >= 2_000_000_000)
                .extracting(SeriesPoint::delay)
                .containsOnly(
                        "the network lost a request or its answer; the client tried again after its time-out of 2 s");
        assertThat(trial.series()).anyMatch(point -> point.ok() > 0 && point.delay() == null);
    }

    @Test
    void aRefusedCompareAndSetIsNoLoss() {
        TrialRecord trial = InlineTrials.trial(scenario(RAFT, "operations: { cas: 100% }"));

        assertThat(trial.measures().get(Measures.OPERATIONS_REFUSED)).isPositive();
        assertThat(trial.causes()).isEmpty();
    }

    @Test
    @Tag("simulation")
    void causesAndTimesAddUpInGeneratedScenarios() {
        Random random = new Random(1);
        for (int i = 0; i < 40; i++) {
            String scenario =
                    "duration: 3s\nnetwork: { latency: %s, loss: %s }\nnodes: { group: { protocol: %s, count: %s }%s%s }\nworkload: { arrivals: %s, timeout: %s, giveUp: 700ms }\nfaults: [ { at: 500ms, for: 1s, %s }, { at: 1s, for: 300ms, %s } ]\nmeasure: { warmup: %s }"
                            .formatted(
                                    any(random, "1ms", "5ms..30ms"),
                                    any(random, "0%", "5%"),
                                    any(random, "raft", "multi-paxos", "epaxos", "fast-paxos", "synod"),
                                    any(random, "3", "5"),
                                    any(random, "", ", disk: { sync: 1ms..20ms }"),
                                    any(random, "", ", cpu: { perRequest: 3ms, perMessage: 100us, perApply: 1ms }"),
                                    any(random, "{ poisson: 20/s }", "{ closed: { clients: 2, think: 50ms } }"),
                                    any(random, "20ms", "300ms"),
                                    any(random, "crash: n1", "pause: n1", "isolate: n1", "crash: [n1, n2]"),
                                    any(random, "crash: n3", "pause: n3", "isolate: n2", "network: { loss: 50% }"),
                                    any(random, "0s", "700ms"));
            try {
                assertAddsUp(InlineTrials.trial(scenario, i));
            } catch (AssertionError wrong) {
                throw new AssertionError(scenario, wrong);
            }
        }
    }

    static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    static void assertAddsUp(TrialRecord trial) {
        double lost = counts(trial, Fate::isLoss)
                .mapToDouble(count -> (double) count.count() / count.among())
                .sum();
        assertThat(lost).isCloseTo(trial.measures().get(Measures.LOST_OPERATIONS), within(1e-12));
        assertThat((double) counts(trial, Fate.REPEATED::equals)
                        .mapToLong(CauseCount::count)
                        .sum())
                .isEqualTo(trial.measures().get(Measures.RETRIES));
        assertThat(trial.causes()).allSatisfy(count -> {
            assertThat(count.cause().title()).hasSizeLessThanOrEqualTo(40);
            assertThat(count.cause().reason()).doesNotContain("  ").hasSizeLessThanOrEqualTo(145);
        });
        double succeeded = trial.measures().get(Measures.OPERATIONS_OK);
        assertThat(trial.times())
                .filteredOn(time -> time.measure().equals("all"))
                .hasSize(succeeded > 0 ? 1 : 0);
        for (TimeSpent time : trial.times()) {
            assertThat(time.parts()).allMatch(part -> part.medianNanos() >= 0 && part.slowestNanos() >= 0);
            if (time.ofOutage()) {
                assertThat(time.slowestNanos())
                        .isLessThanOrEqualTo(trial.measures().get(time.measure()));
                continue;
            }
            // Of at most 100 operations, the slowest percent is the slowest one, with others in its bin of 6 %.
            double max = trial.measures().get(time.measure() + ".max");
            // Above a thousand, the sample is chosen for all operations, and may miss the slowest of one kind.
            boolean isWhole = succeeded <= 1000 || time.measure().equals("all");
            double least = succeeded <= 100 ? max : trial.measures().get(time.measure() + ".p99");
            assertThat(time.slowestNanos()).isBetween(isWhole ? 0.93 * least : 0, 1.001 * max);
        }
    }

    static double median(TrialRecord trial, String part) {
        List<TimeSpent.Part> parts = trial.times().getFirst().parts();
        return parts.stream()
                .filter(each -> each.cause().name().equals(part))
                .mapToDouble(TimeSpent.Part::medianNanos)
                .sum();
    }

    @Test
    void readsAndWritesAreExplainedByTheirOwnTime() {
        String scenario = """
                scenario: Cheap reads
                duration: 5s
                network: { latency: 1ms }
                nodes: { group: { protocol: raft, count: 3 }, raft: { reads: lease }, disk: { sync: 10ms } }
                workload: { arrivals: { poisson: 20/s }, operations: { read: 80%, write: 20% } }
                measure: { trials: 2 }
                answer:\s""";

        assertThat(List.of("read.p50", "write.p50"))
                .map(measure -> Answer.selection(ScenarioRun.of(new ScenarioText("a.yaml", scenario + measure))
                                .run())
                        .cause()
                        .orElseThrow()
                        .key())
                .containsExactly("network.latency", "nodes.disk.sync");
    }
}
