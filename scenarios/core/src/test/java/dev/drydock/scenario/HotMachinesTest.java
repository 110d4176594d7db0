package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Block;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.figure.TimeMap;
import dev.drydock.report.servers.MachineFigures;
import dev.drydock.report.servers.ShardsSection;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The measures of shards, the table and the figure of their machines, and why one of those is hot. */
class HotMachinesTest {
    private static final String SCENARIO = """
            duration: 4s
            machines: { count: 3, cpu: 1 }
            nodes:
              group: { protocol: raft, shards: { count: 12, by: range } }
              raft: { electionTimeout: 600ms..900ms, heartbeat: 200ms }
            workload: { arrivals: { poisson: 300/s }, keys: { uniform: 1200 }, operations: { write: 100% } }
            measure: { trials: 1, warmup: 1s }
            """;

    private static final String PILED = "nodes.group.leader=m1; ";
    private static final String SPREAD = "nodes.group.shards.leaders={policy: equal-counts, interval: 200ms}; ";
    private static final String COSTLY = "nodes.cpu.perRequest=2ms; ";

    private static RunRecord run(String settings) {
        return ScenarioRun.of(InlineTrials.text(SCENARIO), settings.split("; ", -1))
                .run();
    }

    private static Map<String, Double> measures(RunRecord run) {
        return run.variants().getFirst().trials().getFirst().measures();
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                PILED + "answer=shards.load.imbalance | Machine m1 led 12 shards, versus an average of 4",
                PILED
                        + "nodes.cpu.perRequest=3.6ms; answer=write.p99 | Machine m1 was 100 % busy because it led 12 shards",
                SPREAD + "answer=shards.load.imbalance | about even",
                SPREAD
                        + "workload.keys={zipf: {count: 1200, exponent: 1}}; answer=shards.load.max | led shard 1, which got",
                SPREAD
                        + "workload.keys={uniform: 1}; machines.cpu=4; nodes.cpu.perRequest=3.6ms; answer=throughput"
                        + " | saturated its single core",
                SPREAD
                        + "workload.arrivals={closed: {clients: 60}}; nodes.cpu.perRequest=5ms; answer=throughput |"
                        + " All machines were nearly saturated",
                SPREAD + COSTLY
                        + "machines={groups: [{count: 2, cpu: 4}, {count: 1, cpu: 1}]}; answer=shards.busy.max | 33 % of the average processing power",
                SPREAD + COSTLY
                        + "faults=[{at: 1s, slow: m2, factor: 3}]; answer=shards.busy.max | because of the fault slow m2",
                SPREAD
                        + "machines={groups: [{count: 1, cpu: 1, zone: a}, {count: 3, cpu: 1, zone: b}, {count: 3,"
                        + " cpu: 1, zone: c}]}; nodes.cpu.perMessage=500us; answer=shards.busy.max | m1 held 12"
                        + " replicas, versus an average of 5.1",
                "workload.arrivals={closed: {clients: 30}}; nodes.disk={sync: 5ms, groupCommit: false}; answer=throughput | waited for disks",
                "nodes.group.shards.count=1; measure.trials=4; answer=shards.load.max | The busiest machine served",
                PILED
                        + "machines.count=12; workload.keys={zipf: {count: 1200, exponent: 1}}; faults=[{at: 500ms, for: 2s, crash: all}]; answer=shards.load.max | led shard 1,",
                "nodes.group.shards.count=1; answer=shards.load.max | fewer leaders than machines",
                "faults=[{at: 1s, for: 1500ms, crash: m1}]; answer=shards.leaders.maxAtEnd | never moved back",
                PILED
                        + "duration=15s; workload.arrivals={poisson: 30/s}; nodes.group.shards.leaders={policy: equal-counts, interval: 1s, delay: 3s}; answer=shards.leaders.imbalance | Leaders kept moving",
                PILED
                        + "duration=15s; workload.arrivals={poisson: 30/s}; nodes.group.shards.leaders={policy: equal-counts, interval: 1s, delay: 3s}; answer=shards.transfers | Leaders kept moving",
            })
    void theAnswerSaysWhyAMachineIsHot(String settings, String words) {
        String answer = Answer.of(run(settings)).orElseThrow();

        assertThat(answer).contains(words);
        assertThat(answer.split(" ", -1)).hasSizeLessThanOrEqualTo(60);
    }

    @Test
    void heartbeatsAreNamedOnlyIfTheyAreTheWork() {
        String idle = SPREAD
                + "measure.warmup=2s; nodes.raft.heartbeat=20ms; workload.arrivals={constant: 30/s}; answer=shards.busy.max; ";

        assertThat(Answer.of(run(idle + "nodes.cpu.perMessage=500us")).orElseThrow())
                .contains("Heartbeats were most");
        assertThat(Answer.of(run(idle + "nodes.cpu.perApply=10ms")).orElseThrow())
                .contains("about even");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes.cpu.perRequest=60ms | ",
                "nodes.cpu={perRequest: 60ms, perMessage: 1us} | ",
                "nodes.cpu.perMessage=5ms | shards-send-own-heartbeats",
                "nodes.cpu.perRequest=30ms; workload.keys={conflicts: 80%} | ",
                "nodes.cpu.perRequest=30ms; workload.keys={zipf: {count: 1200, exponent: 1}} | shards-never-split",
            })
    void aLimitIsShownOnlyIfItCouldChangeTheAnswer(String settings, String limit) {
        RunRecord run = run(SPREAD + "workload.arrivals={constant: 40/s}; answer=write.p99; " + settings);

        assertThat(run.limits())
                .map(ModelLimit::name)
                .filteredOn(name -> name.startsWith("shards-"))
                .isEqualTo(limit == null ? List.of() : List.of(limit));
    }

    @Test
    void shardsOnASlowedMachineAreNeitherStuckNorShortOfCores() {
        RunRecord run = run(
                SPREAD + COSTLY + "workload.timeout=300ms; workload.giveUp=600ms; nodes.raft.electionTimeout=5s..6s;"
                        + " faults=[{at: 1s, slow: m2, factor: 10}]; answer=write.p99");

        assertThat(run.variants().getFirst().causes())
                .filteredOn(each -> each.fate().isLoss())
                .extracting(each -> each.cause().name())
                .contains("slow-processor")
                .doesNotContain("cores-shared");
        assertThat(run.variants().getFirst().trials().getFirst().verdicts())
                .anyMatch(each -> each.detail().contains("because it was overloaded"));
        assertThat(Answer.of(run).orElseThrow()).contains("slow", "m2").doesNotContain("no progress");
    }

    @Test
    void anOverloadedShardIsNeitherAStandstillNorAnEvenLoad() {
        RunRecord run = run(
                "machines.cpu=8; nodes.cpu.perRequest=10ms; workload.keys={zipf: {count: 1200, exponent: 1.6}};"
                        + " workload.timeout=200ms; workload.giveUp=1s; nodes.raft.electionTimeout=5s..6s; measure.trials=2; answer=shards.busy.max");

        assertThat(Answer.of(run).orElseThrow())
                .contains("saturated its single core")
                .doesNotContain("no progress");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{at: 1s, for: 300ms, pause: leader} | came back without an election (`faults`)",
                "{at: 1s, for: 2s, pause: leader} | an election after the leader was frozen",
                "{at: 1s, for: 300ms, pause: leader}, {at: 2s, pause: leader} | an election or the leader",
            })
    void anElectionIsBlamedOnlyIfThereWasOne(String faults, String words) {
        RunRecord run =
                run("nodes.group={protocol: raft}; workload.timeout=100ms; answer=write.p99; faults=[" + faults + "]");

        assertThat(Answer.of(run).orElseThrow()).contains(words);
    }

    @Test
    void aWeakMachineIsNamedAlthoughItsResendsFillTheOthers() {
        RunRecord run = run(
                SPREAD + "machines={groups: [{count: 2, cpu: 1}, {count: 1, cpu: 1, speed: 0.25}]}; duration=6s;"
                        + " nodes.cpu.perRequest=3ms; workload.timeout=500ms; nodes.raft.electionTimeout=5s..6s; answer=shards.busy.max");

        assertThat(Answer.of(run).orElseThrow()).contains("m3 has 33 % of the average");
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                SPREAD + "nodes.cpu.perRequest=20ms; faults=[{at: 5s, for: 2s, slow: m1, factor: 20}] | m3 has 50 %",
                "nodes.group.leader=m3; nodes.cpu.perApply=8ms | m3 has 50 %",
                "nodes.group.leader=m3; nodes.cpu.perRequest=8ms | m3 led 12",
            })
    void aWeakMachineIsExplainedByWhatAddsToItsWork(String settings, String words) {
        RunRecord run = run("machines={groups: [{count: 2, cpu: 1}, {count: 1, cpu: 1, speed: 0.4}]}; duration=20s;"
                + " nodes.raft={heartbeat: 1s, electionTimeout: 5s..6s}; workload.arrivals={constant: 36/s};"
                + " workload.timeout=1s; workload.giveUp=1s; answer=shards.busy.max; " + settings);

        assertThat(Answer.of(run).orElseThrow()).contains(words);
    }

    @Test
    void placesAreNoKeyIfAllAreEquallyFar() {
        assertThat(Answer.of(run("machines.zones=[a, b, c]; network.latency=5ms; answer=write.p50"))
                        .orElseThrow())
                .contains("(`network.latency`)");
    }

    @Test
    void aKeyOfTheShardsIsSentThere() {
        assertThatThrownBy(() -> run("nodes.group.leaders={policy: by-load}"))
                .hasMessageContaining("belongs under 'shards'");
    }

    @Test
    void aMachineWithRoomDoesNotExplainALatency() {
        RunRecord run = run(PILED + "nodes.cpu.perRequest=1ms; answer=write.p99");
        Map<String, Double> measures = measures(run);

        assertThat(Answer.of(run).orElseThrow()).doesNotContain("led 12");
        assertThat(measures)
                .containsEntry("machine.m1.leaders", 12.0)
                .containsEntry("shards.leaders.imbalance", 3.0)
                .containsEntry("shards.load.min", 0.0)
                .containsEntry(ShardMeasures.LEADERLESS_MAX, 0.0)
                .containsEntry(ShardMeasures.LEADER_CHANGES, 0.0);
        assertThat(measures.get("shards.load.max")).isCloseTo(measures.get("throughput"), within(2.0));
        assertThat(measures.get("machine.m1.busy")).isCloseTo(measures.get("throughput") / 1e3, within(0.01));
    }

    @Test
    void outagesAreMeasuredExactlyAndDrawn() {
        RunRecord run = run(PILED + "faults=[{at: 2s, for: 300ms, crash: m2}, {at: 2150ms, for: 150ms, isolate: m3}]");
        TimeMap map = (TimeMap) MachineFigures.of(run).getFirst().chart();

        assertThat(measures(run))
                .containsEntry(ShardMeasures.NO_MAJORITY_MAX, 1.0)
                .doesNotContainKey("shards.busy.max");
        assertThat(measures(run).get(ShardMeasures.NO_MAJORITY_MEAN)).isCloseTo(0.05, within(1e-9));
        assertThat(measures(run).get(ShardMeasures.LEADERLESS_MEAN)).isCloseTo(0.05, within(1e-9));
        assertThat(map.rows().get(1).cells())
                .filteredOn(TimeMap.Cell::down)
                .map(TimeMap.Cell::from)
                .containsExactly(2e9, 2.1e9, 2.2e9);
        assertThat(map.faults()).map(TimeMap.Fault::rows).containsExactly(List.of("m2"), List.of("m3"));
        assertThat(map.below().getFirst().lines()).hasSize(2);
    }

    @Test
    void aProtocolWithoutLeadersHasOnlyALoad() {
        RunRecord run = run("nodes={group: {protocol: epaxos, shards: 4}}");

        assertThat(measures(run))
                .containsKey("shards.load.max")
                .doesNotContainKeys("shards.leaders.max", ShardMeasures.LEADERLESS_MAX);
        assertThat(MachineFigures.of(run).getFirst().picture().svg()).contains("Load (per second)");
    }

    @Test
    void hundredsOfMachinesTakeLittleRoom() {
        RunRecord run = run("machines={count: 300, zones: [a, b, c]}; duration=2s; faults=[{at: 1s, crash: zone/a}]");
        Block.Table table = (Block.Table) new ShardsSection().blocks(run).getFirst();

        assertThat(table.rows())
                .hasSize(10)
                .anyMatch(row -> row.getFirst().text().equals("mean of 291 more"));
        assertThat(measures(run)).doesNotContainKey("machine.m1.load");
        assertThat(MachineFigures.of(run).getFirst().picture().svg()).hasSizeLessThan(100_000);
        assertThat(((TimeMap) MachineFigures.of(run).getFirst().chart()).rows().subList(0, 100))
                .as("the machines of a zone are neighbours")
                .allMatch(row -> row.cells().getLast().down())
                .map(TimeMap.Row::name)
                .startsWith("m1", "m4");
    }

    @Test
    void theAnswerSaysWhyKeysHadNoLeader() {
        String asked = PILED + "answer=shards.leaderless.mean";

        assertThat(Answer.of(run(asked + "; faults=[{at: 2s, for: 1s, crash: m1}]"))
                        .orElseThrow())
                .contains("lost their leader, mostly during the fault crash m1");
        assertThat(Answer.of(run(asked + "; faults=[{at: 2s, crash: 2 of all}]"))
                        .orElseThrow())
                .contains("no majority to elect");
        assertThat(Answer.of(run(asked + "; faults=[{at: 2s, for: 1s, crash: m2}]"))
                        .orElseThrow())
                .doesNotContain("majority");
        assertThat(Answer.of(
                                run(
                                        "machines={count: 6, zones: [a, b]}; faults=[{at: 2s, crash: zone/a}]; answer=shards.noMajority.max"))
                        .orElseThrow())
                .contains("replicas were down or cut off at once, mostly during the fault crash");
    }
}
