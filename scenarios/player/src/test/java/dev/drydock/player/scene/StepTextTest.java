package dev.drydock.player.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.Player;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: the text of a step needs no key, shows what clients ask and get, and says when an answer is wrong. */
class StepTextTest {
    private static final String LEADER = "protocol raft; group 3; start; timeout n1 election; deliver";

    @ParameterizedTest
    @CsvSource({
        "raft, timeout n1 election; deliver; ",
        "multi-paxos, timeout n1 leader; deliver; timeout n1 heartbeat; deliver; ",
        "fast-paxos, timeout n1 coordinator; deliver; ",
        "synod, ''",
        "epaxos, ''"
    })
    void requestsAndAnswersAreInWords(String protocol, String election) {
        List<String> lines = Seen.lines(Seen.play("protocol " + protocol + "; group 3; start; "
                + (election + " ").stripLeading() + "read n1 x; deliver; write n1 x=1; deliver; read n1 x; deliver"));

        assertThat(lines)
                .containsSubsequence(
                        "n1 is asked by a client: read x",
                        "answers the client: x has no value",
                        "n1 is asked by a client: write x=1",
                        "answers the client: x=1 is written",
                        "answers the client: x is 1")
                .noneMatch(line -> line.matches(".*(\\?|[-\\w][/@]\\d|\\d\\.\\.\\d).*"));
    }

    @Test
    void anAnswerThatWaitsForTheDiskIsShownWhenItLeaves() {
        Player player = Seen.trial("""
                scenario: One node
                duration: 300ms
                nodes: { group: { protocol: synod, count: 1 }, disk: { sync: 1ms } }
                workload: { arrivals: { poisson: 100/s }, keys: { uniform: 1 }, operations: { read: 50%, write: 50% } }
                """);
        StringBuilder actions = new StringBuilder();
        for (int position = 1; position <= player.steps(); position++) {
            Map<?, ?> last = (Map<?, ?>) player.scene(position, 0, 0).get("last");
            for (Object answer : (List<?>) last.get("answers")) {
                assertThat(last.get("does").toString()).contains((String) answer);
                actions.append(answer).append('\n');
            }
        }

        assertThat(actions).containsPattern("client: k0 is \\d+:\\d+\n").containsPattern("k0=\\d+:\\d+ is written");
    }

    @Test
    void aLearnerIsCalledOne() {
        assertThat(Seen.lines(Seen.play(
                        "protocol raft; group 3; spare; start; timeout n1 election; deliver; administer n1 add n4")))
                .anyMatch(line -> line.contains("n1, n2 and n3, with n4 as a learner"));
    }

    @Test
    void ofAListOnlyThePartThatChangedIsNamed() {
        Course course = Seen.play(LEADER + "; write n1 x=1; deliver n1 n3; deliver n3 n1");

        assertThat(Seen.maps(Seen.node(course, 1), "facts"))
                .filteredOn(fact -> fact.get("name").equals("match index"))
                .singleElement()
                .satisfies(fact -> assertThat(fact.get("change")).isEqualTo("n3: 1 → 2"));
    }

    @Test
    void theStepWithAStaleReadSaysSo() {
        Player player = Seen.trial("""
                scenario: A slow clock
                seed: 31
                duration: 4s
                network: { latency: 1ms..2ms }
                nodes:
                  group: { protocol: raft, count: 3 }
                  raft: { electionTimeout: 1s..1050ms, heartbeat: 100ms, clockErrorBound: 200ms, reads: lease }
                workload:
                  clients: { latency: 20ms }
                  arrivals: { poisson: 1000/s }
                  operations: { read: 70%, write: 30% }
                  keys: { uniform: 1 }
                  timeout: 100ms
                faults:
                  - { at: 1500ms, clock: leader, drift: -800000ppm }
                  - { at: 2200ms, isolate: leader }
                """);
        Map<?, ?> broken = Seen.maps(player.overview(), "broken").getFirst();
        int position = (int) broken.get("position");
        Map<?, ?> last = (Map<?, ?>) player.scene(position, 0, 0).get("last");
        String value = ((String) broken.get("text")).replaceFirst("^stale read on key k0: .*? read (\\S+) .*", "$1");

        assertThat(last.get("answers")).isEqualTo(List.of("answers the client: k0 is " + value));
        assertThat(last.get("broken")).isEqualTo(List.of("Linearizability is broken: " + broken.get("text")));
        assertThat(player.find("broken", 0, true)).isEqualTo(position);
        // Reports link to the time at which the client has the answer.
        assertThat(player.at((long) broken.get("time") + 20_000_000)).isEqualTo(position);
    }
}
