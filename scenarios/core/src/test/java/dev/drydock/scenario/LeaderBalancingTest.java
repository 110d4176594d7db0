package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.protocol.leader.LeaderRound;
import dev.drydock.record.ShardMeasures;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.operator.LeaderPolicySpec.NoOptions;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a leader policy sees in a trial, and what becomes of its requests. */
class LeaderBalancingTest {
    private static final String LEADERS = "nodes.group.shards.leaders.";
    private static final String SCENARIO = """
            scenario: Six leaders on m1
            duration: 5500ms
            network: { latency: 1ms }
            machines: { count: 3, cpu: 2, speed: 2 }
            nodes:
              group: { protocol: raft, leader: m1, shards: { count: 6, leaders: { policy: probe } } }
              cpu: { perRequest: 2ms }
            workload: { arrivals: { poisson: 100/s } }
            measure: { warmup: 100ms }
            """;
    private static final LeaderPolicy IDLE = (round, random) -> {};
    private static final LeaderPolicy ALL_TO_M2 =
            (round, random) -> IntStream.range(0, round.shards()).forEach(shard -> round.transfer(shard, 1));

    private final List<LeaderRound> rounds = new ArrayList<>();

    private record Probe(String name, String summary, String source, NoOptions defaults, LeaderPolicy policy)
            implements LeaderPolicyProvider<NoOptions> {
        @Override
        public LeaderPolicy create(NoOptions options) {
            return policy;
        }
    }

    private Map<String, Double> run(LeaderPolicy policy, String... settings) {
        Protocols usual = Protocols.builtIn();
        SortedMap<String, LeaderPolicyProvider<?>> providers = new TreeMap<>(usual.leaderPolicies());
        providers.put("probe", new Probe("probe", "", "", new NoOptions(), (round, random) -> {
            rounds.add(round);
            policy.balance(round, random);
        }));
        Protocols protocols = new Protocols(
                usual.byName(),
                usual.policies(),
                new PlacementProviders(usual.placements(), providers),
                usual.orchestrators());
        Scenario scenario = new ScenarioLoader(protocols)
                .load(
                        new ScenarioText("test", SCENARIO),
                        Stream.of(settings).map(Setting::parse).toList())
                .scenario();
        return Trials.run(scenario.trial(protocols), 1, 1).record().measures();
    }

    private static int ledByM2(LeaderRound round) {
        return (int) IntStream.range(0, round.shards())
                .filter(shard -> round.leader(shard) == 1)
                .count();
    }

    @Test
    void aRoundDescribesOneInterval() {
        run(IDLE);

        assertThat(rounds).hasSize(5).allSatisfy(round -> {
            long operations = IntStream.range(0, 6).mapToLong(round::operations).sum();
            assertThat(operations).isBetween(65L, 135L);
            assertThat(round.cpuNanos(0) / 1_000_000).isBetween(operations - 3, operations + 3);
            assertThat(round.capacity(0)).isEqualTo(4);
            assertThat(round.roundTripNanos(0, 2)).isEqualTo(2e6);
        });
    }

    @Test
    void aPolicyThatAsksForNothingChangesNoLatency() {
        assertThat(run(IDLE))
                .containsEntry("all.mean", run(IDLE, LEADERS + "policy=none").get("all.mean"));
    }

    @Test
    void reportsShowATransferOnlyAfterTheirDelayAndItCountsOnce() {
        assertThat(run(ALL_TO_M2, LEADERS + "delay=2200ms", "duration=6500ms"))
                .containsEntry(ShardMeasures.TRANSFERS, 6.0);
        assertThat(rounds).map(LeaderBalancingTest::ledByM2).containsExactly(0, 0, 0, 6);
    }

    @Test
    void transfersAreLimitedAndCountedAfterTheWarmUp() {
        assertThat(run(ALL_TO_M2, LEADERS + "maxTransfers=2", "measure.warmup=1500ms"))
                .containsEntry(ShardMeasures.TRANSFERS, 4.0);
        assertThat(rounds).map(LeaderBalancingTest::ledByM2).containsExactly(0, 2, 4, 6, 6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause", "isolate"})
    void aMachineWithAFaultDoesNotReport(String fault) {
        run(IDLE, "faults=[{ at: 1990ms, for: 1500ms, " + fault + ": m1 }]");

        assertThat(rounds).map(round -> round.reported(0)).containsExactly(true, false, false, true, true);
        assertThat(rounds).allMatch(round -> round.reported(1));
        assertThat(rounds.get(1).leader(0)).isEqualTo(LeaderRound.UNKNOWN);
        assertThat(rounds.get(1).operations(0)).isZero();
    }

    @Test
    void aTransferToADeadMachineIsGivenUpAndCanBeRepeated() {
        assertThat(run(ALL_TO_M2, "faults=[{ at: 500ms, for: 2s, crash: m2 }]"))
                .containsEntry(ShardMeasures.TRANSFERS, 6.0);
        assertThat(rounds).map(LeaderBalancingTest::ledByM2).startsWith(0, 0, 0).endsWith(6);
    }

    @Test
    void anEarlierRoundTakesNoTransfers() {
        assertThatThrownBy(() -> run((round, random) -> rounds.getFirst().transfer(0, 1)))
                .hasMessageContaining("probe must ask for transfers in the current round");
    }
}
