package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader of n nodes handles n inputs of 1 ms for each write, and a follower one. */
class GroupCapacityTest {
    private static final String GROUP = """
            duration: 700ms
            network: { latency: 1ms }
            nodes: { group: { protocol: multi-paxos }, cpu: { perMessage: 1ms, perRequest: 1ms } }
            workload: { operations: { write: 100% }, arrivals: { closed: { clients: 8 } } }
            measure: { warmup: 100ms, trials: 1 }
            """;

    @TempDir
    Path folder;

    @Test
    @Tag("simulation")
    void theSmallerGroupCarriesMoreAndItsLeaderIsTheLimit() {
        Answered run = Answered.by(
                folder,
                "run",
                GROUP + "sweep: { nodes.group.count: [3, 5], workload.arrivals.closed.clients: [1, 6, 12] }");

        assertThat(run.answer())
                .containsPattern("with 3 nodes had the highest throughput, 3[123]\\d writes/s")
                .containsOnlyOnce("the leader's CPU");
        assertThat(run.text()).doesNotContain("First leader");
    }

    @Test
    void aSingleVariantShowsEachRoleAndEachNode() {
        assertThat(Answered.by(folder, "run", GROUP).text())
                .containsPattern("leader +100 %\nbusiest follower +3\\d %\nn1 .*\nn2 .*\nn3 ");
    }
}
