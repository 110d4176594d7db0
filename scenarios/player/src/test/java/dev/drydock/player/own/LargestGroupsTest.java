package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Verdict;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group of the largest size serves its clients with a bare majority, which includes its first and last nodes. */
@Tag("simulation")
class LargestGroupsTest {
    @ParameterizedTest
    @CsvSource({"raft, 101", "multi-paxos, 101", "synod, 101", "fast-paxos, 101", "epaxos, 64"})
    void aBareMajorityIsEnough(String protocol, int nodes) {
        assertThat(scenario(protocol, nodes).run().variants().getFirst().expectations())
                .isNotEmpty()
                .allMatch(expectation -> expectation.status() == Verdict.Status.HELD);
        assertThatThrownBy(() -> scenario(protocol, nodes + 1).run()).hasMessageContaining(String.valueOf(nodes));
    }

    private static ScenarioRun scenario(String protocol, int nodes) {
        String crashes = IntStream.range(nodes / 2 + 1, nodes)
                .mapToObj(node -> "  - { at: 1ms, crash: n" + node + " }\n")
                .collect(Collectors.joining());
        return ScenarioRun.of(new ScenarioText("largest.yaml", """
                scenario: Is a bare majority enough?
                duration: 10s
                network: { latency: 1ms }
                nodes: { group: { protocol: %s, count: %d } }
                workload: { arrivals: { poisson: 2/s }, timeout: 1s }
                measure: { trials: 1 }
                expect: [linearizable, progress]
                faults:
                %s""".formatted(protocol, nodes, crashes)));
    }
}
