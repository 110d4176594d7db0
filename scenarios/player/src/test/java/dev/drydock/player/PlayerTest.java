package dev.drydock.player;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A trial in which the leader crashes at one second and comes back half a second later. */
class PlayerTest {
    private static final ScenarioText SCENARIO = new ScenarioText("crash.yaml", """
            scenario: A leader crashes
            duration: 2s
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 50/s } }
            faults: [ { at: 1s, crash: leader, for: 500ms } ]
            """);

    private static Player player;

    @BeforeAll
    static void open() {
        player = open(List.of(), 1, 1);
    }

    private static Player open(List<String> settings, int variant, int trial) {
        Player opened = new Player(Protocols.builtIn(), name -> name);
        opened.open(new Situation.OfTrial(
                "crash.yaml",
                SCENARIO,
                settings,
                variant,
                trial,
                OptionalLong.empty(),
                Optional.empty(),
                OptionalInt.empty()));
        assertThat(opened.advance(() -> false)).isFalse();
        return opened;
    }

    @Test
    void jumpsGoToTheNextAndThePreviousEvent() {
        int first = player.find("leader", 0, true);
        int second = player.find("leader", first, true);

        assertThat(first).isPositive();
        assertThat(second).isGreaterThan(player.at(1_000_000_000));
        assertThat(player.find("leader", second, true)).isEqualTo(-1);
        assertThat(player.find("leader", second, false)).isEqualTo(first);
        assertThat(player.find("leader", first, false)).isEqualTo(-1);
        assertThat(player.find("crash", 0, true)).isEqualTo(player.at(1_000_000_000));
        assertThat(player.find("broken", 0, true)).isEqualTo(-1);
    }

    @Test
    void aSceneShowsWhatTheLastStepChanged() {
        int leads = player.find("leader", 0, true);
        Map<String, Object> scene = player.scene(leads, 0, 10);
        Map<?, ?> last = (Map<?, ?>) scene.get("last");
        Map<?, ?> leader = (Map<?, ?>) ((List<?>) scene.get("nodes"))
                .stream()
                        .filter(node -> ((Map<?, ?>) node).get("name").equals(last.get("node")))
                        .findFirst()
                        .orElseThrow();

        assertThat(leader.get("role")).isEqualTo("leader");
        assertThat((List<?>) leader.get("facts"))
                .anySatisfy(fact -> assertThat(((Map<?, ?>) fact).get("before")).isEqualTo("candidate"));
        assertThat(last.get("why").toString()).contains("becomes leader", "Raft §5.2");
    }

    @Test
    void theLifeOfAnEntryBeginsAndEndsOnEveryNode() {
        List<Map<String, Object>> life = player.entry(2);

        for (String node : List.of("n1", "n2", "n3")) {
            assertThat(life)
                    .filteredOn(event -> event.get("node").equals(node))
                    .extracting(event -> event.get("text").toString())
                    .anyMatch(text -> text.startsWith("stores "))
                    .anyMatch(text -> text.contains("applies "));
        }
        assertThat(player.entry(1_000_000)).isEmpty();
    }

    @Test
    void aStretchIsRetoldInOrder() {
        List<Map<String, Object>> story = player.digest(1_000_000_000, 2_000_000_000);

        assertThat(story.get(1).get("text")).isEqualTo("crashes");
        assertThat(story).extracting(event -> (Integer) event.get("position")).isSorted();
        assertThat(story)
                .anySatisfy(event -> assertThat(event.get("text").toString()).startsWith("becomes leader"));
    }

    @Test
    void columnsHaveARowForEachMessage() {
        ByteBuffer columns = ByteBuffer.wrap(player.columns()).order(ByteOrder.LITTLE_ENDIAN);
        int count = columns.getInt();

        assertThat(columns.capacity()).isEqualTo(8 + 28 * count);
        double before = 0;
        for (int row = 0; row < count; row++) {
            double sent = columns.getDouble(8 + 8 * row);
            double ended = columns.getDouble(8 + 8 * count + 8 * row);
            assertThat(sent).isGreaterThanOrEqualTo(before);
            assertThat(ended == -1 || ended >= sent).isTrue();
            before = sent;
        }
    }

    @Test
    void theCommandOpensTheSameMoment() {
        Player other = open(List.of("seed=7", "nodes.raft.heartbeat=50ms"), 1, 2);

        assertThat(other.command(other.at(1_000_000_000)))
                .isEqualTo("drydock play crash.yaml --set seed=7 --set nodes.raft.heartbeat=50ms --trial 2 --at 1s");
    }

    @Test
    void whatIsNotThereIsRefused() {
        assertThatThrownBy(() -> open(List.of(), 2, 1))
                .isInstanceOf(InputException.class)
                .hasMessage("the variant must be 1, not 2");
        assertThatThrownBy(() -> open(List.of(), 1, 0)).hasMessage("the trial must be at least 1, not 0");
        assertThatThrownBy(() -> player.find("lunch", 0, true)).hasMessageContaining("election, leader");
        assertThatThrownBy(() -> player.perform("start")).hasMessageContaining("taken over");
        assertThatThrownBy(player::services).hasMessageContaining("no services");
    }
}
