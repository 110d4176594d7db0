package dev.drydock.player.scene;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.player.Player;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: the player says where a time without a leader went, and how long each timer has left. */
class DigestTest {
    private static final long CRASH = 1_000_000_000;

    private static Player trial(String protocol, String victim) {
        return trial(protocol, victim, "running");
    }

    private static Player trial(String protocol, String victim, String start) {
        return Seen.trial("""
                scenario: A crash
                duration: 2s
                network: { latency: 2ms..3ms }
                nodes: { group: { protocol: %s, count: 3 } }
                workload: { arrivals: { poisson: 20/s } }
                faults: [ { at: 1s, crash: %s } ]
                measure: { start: %s }
                """.formatted(protocol, victim, start));
    }

    @ParameterizedTest
    @CsvSource({
        "raft, election, 'pre-vote, .* votes'",
        "multi-paxos, leader, promises",
        "fast-paxos, coordinator, promises"
    })
    void thePartsOfTheSummaryAddUpToTheTimeWithoutALeader(String protocol, String timer, String end) {
        Player player = trial(protocol, "leader");
        long elected = (long) player.scene(player.find("leader", player.at(CRASH), true), 0, 0)
                .get("time");
        List<Map<String, Object>> digest = player.digest(CRASH, elected);
        String summary = (String) digest.getFirst().get("text");
        List<Double> millis = Pattern.compile("([\\d.]+) (ms|µs)")
                .matcher(summary)
                .results()
                .map(time -> Double.parseDouble(time.group(1)) / (time.group(2).equals("ms") ? 1 : 1000))
                .toList();

        assertThat(summary).matches("No leader for .* ms until n\\d's " + timer + " timeout, .*" + end);
        assertThat(millis.getFirst()).isCloseTo((elected - CRASH) / 1e6, within(0.5));
        assertThat(millis.stream().skip(1).mapToDouble(each -> each).sum()).isCloseTo(millis.getFirst(), within(1.5));
        assertThat(digest.get(1).get("text")).isEqualTo("crashes");
        assertThat(digest.get(2)).containsEntry("quiet", true).containsEntry("why", "The nodes wait for a timeout");
    }

    @Test
    void thereIsNoSummaryWithALeaderOrWithoutTrueTimes() {
        assertThat(trial("raft", "leader").digest(CRASH - 100_000_000, CRASH - 1))
                .isEmpty();
        assertThat(trial("epaxos", "n1").digest(0, 2 * CRASH)).hasSize(1);
        assertThat(Seen.play("protocol raft; group 3; start; timeout n1 election; deliver")
                        .digest(0, CRASH))
                .isNotEmpty()
                .noneMatch(event -> event.containsKey("summary"));
    }

    @Test
    void aGroupThatElectsNoLeaderSaysSo() {
        Player player = trial("raft", "[n1, n2]");

        assertThat(player.digest(0, 2 * CRASH).getFirst().get("text").toString())
                .matches("No leader for at least .* timeout, .* in which no node wins");
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"raft", "multi-paxos", "synod", "fast-paxos", "epaxos"})
    void everyTimeoutComesWhenTheSceneBeforeSaidSo(String protocol) {
        // Before time 0, timers run while the clock of the scenes stands still.
        Player player = trial(protocol, "n1", "cold");
        int timeouts = 0;
        Map<String, Object> before = player.scene(0, 0, 0);
        for (int position = 1; position <= player.steps(); position++) {
            Map<String, Object> scene = player.scene(position, 0, 0);
            Map<?, ?> last = (Map<?, ?>) scene.get("last");
            if (last.get("kind").equals("timeout")) {
                timeouts++;
                int node = Integer.parseInt(last.get("node").toString().substring(1));
                long passed = (long) scene.get("time") - (long) before.get("time");
                assertThat(Seen.maps(Seen.maps(before, "nodes").get(node - 1), "timers"))
                        .anyMatch(timer -> timer.get("left").equals(passed)
                                && last.get("title").toString().endsWith(timer.get("name") + " timeout"));
            }
            before = scene;
        }
        assertThat(timeouts).isPositive();
    }
}
