package dev.drydock.player.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.Player;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: a node that is down shows what its disk holds, and nothing that was only in its memory. */
class DisksTest {
    private static final String LEADER = "protocol raft; group 3; start; timeout n1 election; deliver; ";

    private static List<String> texts(Map<?, ?> node) {
        return Seen.maps(node.get("log"), "entries").stream()
                .map(entry -> entry.get("index") + " " + entry.get("text") + " " + entry.get("epoch"))
                .toList();
    }

    @Test
    void anUnfinishedWriteIsNotShown() {
        Map<?, ?> node = Seen.node(Seen.play(LEADER + "write n1 x=1; slow-disks; write n1 x=2; crash n1"), 1);

        assertThat(node.get("disk")).isEqualTo(true);
        assertThat(node.get("term")).isEqualTo(1L);
        assertThat(texts(node)).containsExactly("1 - 1", "2 x=1 1");
        assertThat(Seen.maps(node, "facts"))
                .map(fact -> fact.get("name") + " " + fact.get("value"))
                .containsExactly("term 1", "voted for n1");
    }

    @Test
    void aPreparedLogIsShownBeforeTheFirstStart() {
        Course course = Seen.play("protocol raft; group 3; log n2 1 4; start n1");

        assertThat(texts(Seen.node(course, 2))).containsExactly("1 - 1", "2 - 4");
        assertThat(Seen.node(course, 3).get("disk")).isEqualTo(false);
        assertThat(Seen.node(course, 3).get("log")).isNull();
    }

    @Test
    void whatFollowsDamageIsNotShown() {
        Map<?, ?> node = Seen.node(Seen.play(LEADER + "write n1 x=1; crash n1; corrupt n1 2"), 1);

        assertThat(texts(node)).containsExactly("1 - 1");
        assertThat(node.get("diskNote").toString()).contains("corrupt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "synod", "fast-paxos", "epaxos"})
    void theDiskInATrialIsWhatTheNextStartFinds(String protocol) {
        Player player = Seen.trial("""
                scenario: All crash
                duration: 900ms
                nodes: { group: { protocol: %s, count: 3 }, disk: { sync: 5ms } }
                workload: { arrivals: { poisson: 100/s } }
                faults: [ { at: 700ms, crash: all, for: 100ms } ]
                """.formatted(protocol));
        List<Map<?, ?>> down = Seen.maps(player.scene(player.at(750_000_000), 1, 500), "nodes");
        int position = player.at(750_000_000);

        for (int node = 0; node < 3; node++) {
            int started = player.find("n" + (node + 1), position, true);
            Map<?, ?> up = Seen.maps(player.scene(started, 1, 500), "nodes").get(node);
            assertThat(down.get(node).get("disk")).as("%s", down.get(node)).isEqualTo(true);
            assertThat(texts(down.get(node))).isNotEmpty().isEqualTo(texts(up));
            assertThat(down.get(node).get("log").toString()).doesNotContain("applied");
        }
    }
}
