package dev.drydock.player;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.course.MachineLoads;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The player with shards, and with a service that calls the group. */
class ShardPlayTest {
    private static final String SHARDS = """
            scenario: Shards
            duration: 2s
            machines: { count: 6 }
            nodes: { group: { protocol: raft, shards: 8 } }
            measure: { trials: 1 }
            """;
    private static final String CLIENTS = "workload: { arrivals: { poisson: 100/s }, keys: { uniform: 50 } }\n";

    private static Player open(Map<String, Object> situation) {
        Player player = new Player(Protocols.builtIn(), name -> name);
        player.open(Situations.of(situation, name -> "shards.yaml", ScenarioFiles::beside));
        assertThat(player.advance(() -> false)).isFalse();
        return player;
    }

    private static TrialRecord trial(String scenario) {
        return ScenarioRun.of(new ScenarioText("shards.yaml", scenario))
                .run()
                .variants()
                .getFirst()
                .trials()
                .getFirst();
    }

    @Test
    void anyShardOfTheSameTrialOpensAndCanBeTakenOver() {
        Player first = open(Map.of("scenario", SHARDS + CLIENTS));
        Player other = open(Map.of("scenario", SHARDS + CLIENTS, "shard", 6));

        assertThat(other.overview()).containsEntry("hash", first.overview().get("hash"));
        assertThat(other.overview().get("placement").toString())
                .matches("Shard 6 of 8: n1 on m., n2 on m., n3 on m.\\.");
        assertThat(other.columns()).isNotEqualTo(first.columns());
        assertThat(other.command(0)).contains("--show-shard 6");

        int position = other.at(1_000_000_000);
        Object time = other.scene(position, 0, 0).get("time");
        other.takeOver(position);
        assertThat(other.script()).contains("--show-shard 6");
        assertThat(other.scene(position, 0, 0)).containsEntry("time", time);
    }

    @Test
    void aShardMustExist() {
        assertThatThrownBy(() -> open(Map.of("scenario", SHARDS, "shard", 9)))
                .hasMessage("the shard must be between 1 and 8, not 9");
        assertThatThrownBy(() -> open(Map.of(
                        "scenario", "scenario: One\nduration: 1s\nnodes: { group: { protocol: raft } }", "shard", 1)))
                .hasMessageContaining("has no shards");
    }

    @Test
    void theShardOfAViolationOpensUnlessAnotherIsChosen() {
        String wiped = SHARDS + CLIENTS + "faults: [{ at: 1s, for: 10ms, crash: all, wipe: true }]\n";
        int broken = ShownShard.broken(trial(wiped).verdicts()).orElseThrow();
        Map<String, Object> usual = open(Map.of("scenario", wiped)).overview();

        assertThat(broken).isGreaterThan(1);
        assertThat(usual).containsEntry("shard", broken);
        assertThat((List<?>) usual.get("broken")).isNotEmpty();
        assertThat(open(Map.of("scenario", wiped, "shard", 1)).overview())
                .containsEntry("shard", 1)
                .containsEntry("notes", List.of("A check failed in shard " + broken + "."));
    }

    @Test
    void theLinkToASlowOperationOpensItsShard() {
        String oneKey = SHARDS + "workload: { arrivals: { poisson: 100/s }, keys: { uniform: 1 } }\n";
        TrialRecord trial = trial(oneKey);
        TimeSpent.Example slow = trial.times().getFirst().example();
        int busy = MachineLoads.of(trial, 0).orElseThrow().hottestShard();

        assertThat(busy).isGreaterThan(1);
        assertThat(open(Map.of("scenario", oneKey, "at", slow.beganNanos() / 1e9))
                        .overview())
                .containsEntry("shard", busy);
    }

    @Test
    void aServiceThatCallsTheGroupShowsItsRequestsAndTheNodes() {
        Player player = open(Map.of("scenario", SHARDS + """
                services:
                  api:
                    traffic: { arrivals: { poisson: 100/s } }
                    servers: { count: 2 }
                    balancer: { policy: round-robin }
                    calls: [{ service: group }]
                """));

        assertThat(player.overview()).containsEntry("services", true);
        assertThat(player.find("commit", player.at(500_000_000), true)).isPositive();

        assertThat(player.services().servicesRequest(5)).contains("served it in");
    }
}
