package dev.drydock.player;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A person decides what happens from any position of a recorded trial on. */
class TakeOverTest {
    private static final String SCENARIO = """
            scenario: Three nodes
            duration: 1s
            network: { latency: 1ms..3ms }
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 50/s } }
            """;

    private final PlayerDesk desk = new PlayerDesk(Protocols.builtIn(), name -> "scenario.yaml");

    private static JsonNode json(String text) {
        return JsonMapper.builder().build().readTree(text);
    }

    private void open(Map<String, Object> situation) {
        desk.open(situation);
        while (!json(desk.advance(50)).get("finished").asBoolean()) {
            // The rest of the trial follows.
        }
    }

    @Test
    @Tag("simulation")
    void aTrialGoesOnByHand() {
        open(Map.of("scenario", SCENARIO, "name", "three", "settings", List.of("seed=5"), "trial", 2));
        JsonNode recorded = json(desk.scene(40, 0, 9));
        assertThat(json(desk.takeOver(40)).get("position").asInt()).isEqualTo(40);
        JsonNode scene = json(desk.scene(40, 0, 9));
        // A play by hand has no true times, so its scenes have no timers.
        recorded.get("nodes").forEach(node -> ((ObjectNode) node).remove("timers"));
        assertThat(scene.get("nodes")).isEqualTo(recorded.get("nodes"));
        assertThat(scene.get("next").get(0).get("command").asString()).isNotEmpty();
        assertThat(json(desk.perform("crash n1")).get("steps").asInt()).isEqualTo(41);
        assertThat(json(desk.scene(20, 0, 9)).get("next").get(0).get("position").asInt())
                .isGreaterThan(20);
        assertThat(json(desk.perform("crash n1")).get("problem").asString()).isEqualTo("n1 is down already");

        String script = desk.script();
        assertThat(script)
                .isEqualTo("$ open three --seed 5 --set measure.start=running --trial 2 --step 40\n$ crash n1\n");
        String last = desk.scene(41, 0, 9);
        open(Map.of("script", script, "scenario", SCENARIO));
        assertThat(desk.scene(41, 0, 9)).isEqualTo(last);
        assertThat(json(desk.undo()).get("steps").asInt()).isEqualTo(40);
    }
}
