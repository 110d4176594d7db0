package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the answer says about wiped and lying disks when every check holds. */
class ForgettingDisksTest {
    private static final String UNTESTED = "No lying disk lost a write";

    @TempDir
    Path folder;

    private Answered run(String faults) {
        return Answered.by(folder, "run", """
                duration: 4s
                measure: { trials: 1, warmup: 500ms }
                nodes: { group: { protocol: raft, count: 3 } }
                workload: { arrivals: { poisson: 50/s } }
                expect: [linearizable, invariants]
                faults: [%s]
                """.formatted(faults));
    }

    @Test
    void aWipedFollowerStaysBehindWithoutFloodingItsLink() {
        Answered run = run("{ at: 1s, crash: follower, wipe: true, for: 100ms }");

        assertThat(run.answer())
                .containsPattern(
                        "In trial 1, n\\d lost its whole disk \\(at 1.0 s\\), and a member ended \\d+ entries behind");
        assertThat(run.mean("messagesPerOperation")).isLessThan(10);
    }

    @Test
    @Tag("simulation")
    void aWipedLeaderCatchesUpWithTheNextOne() {
        assertThat(run("{ at: 1s, crash: leader, wipe: true, for: 1s }").answer())
                .doesNotContain("behind");
    }

    @Test
    void aLieWithoutACrashIsNoEvidence() {
        Answered run = run("{ at: 1s, lyingDisk: all, for: 1s }, { at: 3s, crash: all, for: 100ms }");

        assertThat(run.answer()).contains(UNTESTED);
        assertThat(run.text()).contains("Both expectations were met");
    }

    @Test
    void aLieThatLostWritesIsEvidence() {
        Answered run = run("{ at: 1s, lyingDisk: all }, { at: 2s, crash: leader, for: 1s }");

        assertThat(run.status()).isZero();
        assertThat(run.answer()).doesNotContain(UNTESTED);
    }
}
