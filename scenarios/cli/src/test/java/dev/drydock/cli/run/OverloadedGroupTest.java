package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverloadedGroupTest {
    private static final String GROUP = """
        duration: 1s
        measure: { trials: 2, maxTrials: 20 }
        network: { latency: 1ms }
        nodes: { cpu: { perRequest: 10ms }, group: { protocol: raft, count: 3, leader: n1 } }
        workload: { arrivals: { poisson: 110/s }, operations: { write: 100% } }
        """;

    @TempDir
    Path folder;

    @Test
    void itsLatenciesAreMarked() {
        Answered run = Answered.by(folder, "run", GROUP);

        assertThat(run.answer()).contains("no steady state");
        assertThat(run.text()).contains("ms ↑");
        assertThat(run.page()).contains(">Steady state<").doesNotContain(">Service<");
    }

    @Test
    @Tag("simulation")
    void aFailureSaysSoToo() {
        assertThat(Answered.by(folder, "run", GROUP, "--set", "expect=[p50(write) < 1ms]")
                        .answer())
                .containsAnyOf("(expected: ", "was not met")
                .contains("no steady state");
    }

    @Test
    @Tag("simulation")
    void itBreaksALatencyThatLooksFine() {
        Answered found = Answered.by(
                folder, "run", GROUP, "--find", "p50(write) < 1h", "--over", "workload.arrivals.poisson=50/s..110/s");

        assertThat(found.text()).contains("broken: no steady state");
    }

    @Test
    void anOverloadedServiceDoesNotMarkTheGroupBesideIt() {
        Answered run = Answered.by(
                folder,
                "run",
                GROUP.replace("110/s", "20/s") + Answered.service("110/s", "work: 10ms, balancer: { policy: random }"));

        assertThat(run.text().lines().filter(line -> line.contains("ms ↑")))
                .isNotEmpty()
                .noneMatch(line -> line.contains("Write latency"));
    }
}
