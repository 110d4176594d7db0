package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.FaultBand;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.shard.ShardView;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults and containers on the machines of shards. */
class ShardFaultsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String CONTAINERS = "nodes.containers.web={ replicas: 6, start: 10ms, ready: 10ms }";
    private static final String SWARM = "nodes.orchestrator=swarm";
    private static final String STORE = """
            scenario: shards
            duration: 4s
            machines: { count: 6, cpu: 1, zones: [a, b, c] }
            nodes: { group: { protocol: raft, shards: 8 }, cpu: { perRequest: 1ms }, disk: { sync: 1ms } }
            workload: { keys: { uniform: 1000 }, timeout: 300ms, arrivals: { constant: 200/s } }
            """;

    private static TrialSpec trial(String... settings) {
        return new ScenarioLoader(PROTOCOLS)
                .load(
                        new ScenarioText("test.yaml", STORE),
                        Stream.of(settings).map(Setting::parse).toList())
                .scenario()
                .trial(PROTOCOLS);
    }

    private static TrialRecord run(String... settings) {
        return Trials.run(trial(settings), 1, 1).record();
    }

    /** Returns the machines whose four replicas have no quorum at a time; fails if only some of a machine's have none. */
    private static String lostAt(TrialRun run, double seconds) {
        while (run.step() && run.now() < seconds * 1e9) {}
        ShardView view = ((ClusterRun<?, ?>) run.parts().getFirst()).shards().orElseThrow();
        Map<String, Integer> lost = new TreeMap<>();
        for (int shard = 0; shard < view.shards(); shard++) {
            for (int replica = 0; replica < view.replicas(); replica++) {
                if (!view.hasQuorum(shard, replica)) {
                    lost.merge(view.name(view.machineOf(shard, replica)), 1, Integer::sum);
                }
            }
        }
        assertThat(lost.values()).allMatch(replicas -> replicas == 4);
        return String.join(" ", lost.keySet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults=[{ at: 1s, for: 1s, crash: zone/a }]                                            | m1 m4 | ''
            faults=[{ at: 1s, for: 1s, pause: m5 }]                                                | m5    | ''
            faults=[{ at: 1s, for: 1s, isolate: m6 }]                                              | m6    | ''
            faults=[{ at: 1s, for: 1s, partition: [zone/b] }]                                      | m2 m5 | ''
            faults=[{ at: 0s, for: 2s, fullDisk: m4 }]                                             | m4    | ''
            faults=[{ at: 1s, crash: m4 }, { at: 2s, restart: all }]                               | m4    | ''
            faults=[{ rollingRestart: zone/c, from: 1s, every: 1s, for: 900ms }]                   | m3    | m6
            machines.faults=[{ at: 1s, for: 1s, cut: zone/b }]                                     | m2 m5 | ''
            machines.faults=[{ at: 0s, for: 2s, crash: m2 }]                                       | m2    | ''
            machines.faults=[{ at: 0s, for: 2s, crash: m2 }];measure.start=cold                    | m2    | ''
            machines.faults=[{ at: 1s, for: 1s, crash: m2 }];faults=[{ at: 0s, crash: m2 }]         | m2    | m2
            machines.faults=[{ at: 1s, crash: m2 }];faults=[{ at: 0s, for: 2s, crash: m2 }]         | m2    | m2
            """)
    void aFaultHitsAllReplicasOfItsMachines(String settings, String first, String later) {
        TrialRun run = Trials.of(trial(settings.split(";", -1)), 1, null);

        assertThat(lostAt(run, 1.5)).isEqualTo(first);
        assertThat(lostAt(run, 2.5)).isEqualTo(later);
    }

    @Test
    void faultsAreReportedOnceByTheNamesOfMachines() {
        assertThat(run("faults=[{ at: 1s, for: 1s, crash: zone/a }, { at: 2s, for: 1s, isolate: m2 }]")
                        .faults())
                .extracting(band -> band.what() + " until " + band.untilNanos() / 1e9)
                .containsExactly("crash m1 m4 until 2.0", "isolate m2 until 3.0");
    }

    @ParameterizedTest
    @CsvSource({"slow: m5", "slowDisk: all", "network: { loss: 20% }"})
    void otherFaultsSlowWrites(String fault) {
        assertThat(run("leader=m5", "faults=[{ at: 0s, " + fault + " }]")
                        .measures()
                        .get("write.mean"))
                .isGreaterThan(2 * run("leader=m5").measures().get("write.mean"));
    }

    @Test
    void containersAndReplicasLoseTheSameRandomMachine() {
        TrialSpec trial = trial(CONTAINERS, SWARM, "machines.faults=[{ at: 1s, for: 1s, crash: 1 of all }]");

        for (long seed = 1; seed <= 3; seed++) {
            assertThat(Trials.run(trial, seed, 1).record().faults())
                    .extracting(FaultBand::what)
                    .containsExactly("crash " + lostAt(Trials.of(trial, seed, null), 1.5));
        }
    }

    @Test
    void aBusyContainerTakesHalfOfTheCore() {
        double alone = run(CONTAINERS, SWARM).measures().get("write.p50");
        double beside = run(CONTAINERS, SWARM, "web.idleCpu=1").measures().get("write.p50");

        assertThat(beside - alone).isBetween(0.8e6, 1.2e6);
    }

    @Test
    void containersCountInTheUtilisationOfTheirMachine() {
        double alone = run(CONTAINERS, SWARM).measures().get("shards.busy.max");
        double beside = run(CONTAINERS, SWARM, "web.idleCpu=0.5").measures().get("shards.busy.max");

        assertThat(beside - alone).isBetween(0.4, 0.51);
    }
}
