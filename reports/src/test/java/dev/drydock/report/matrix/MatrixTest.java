package dev.drydock.report.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.report.SampleRuns;
import dev.drydock.report.TextReport;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.verdict.SweepMatrix;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MatrixTest {

    @Test
    void twoSweptKeysMakeAMatrixWhoseRowsAreTheLongerOne() {
        RunRecord run = run(
                Map.of("nodes.group.protocol", "raft", "faults", "ring"),
                Map.of("nodes.group.protocol", "raft", "faults", "chain"),
                Map.of("nodes.group.protocol", "raft", "faults", "bridge"),
                Map.of("nodes.group.protocol", "epaxos", "faults", "ring"),
                Map.of("nodes.group.protocol", "epaxos", "faults", "chain"),
                Map.of("nodes.group.protocol", "epaxos", "faults", "bridge"));

        assertThat(SweepMatrix.of(run))
                .contains(new SweepMatrix(
                        "faults",
                        "protocol",
                        List.of("ring", "chain", "bridge"),
                        List.of("raft", "epaxos"),
                        List.of(List.of(0, 3), List.of(1, 4), List.of(2, 5))));
    }

    @Test
    void anythingElseIsNoMatrix() {
        assertThat(SweepMatrix.of(run(Map.of()))).isEmpty();
        assertThat(SweepMatrix.of(run(Map.of("a", "1"), Map.of("a", "2")))).isEmpty();
        assertThat(SweepMatrix.of(run(Map.of("a", "1", "b", "1"), Map.of("a", "2", "b", "1"))))
                .isEmpty();
        assertThat(SweepMatrix.of(
                        run(Map.of("a", "1", "b", "1"), Map.of("a", "2", "b", "1"), Map.of("a", "2", "b", "2"))))
                .isEmpty();
    }

    @Test
    void aTerminalShowsItInPlaceOfTheComparison() {
        RunRecord sweep = SampleRuns.matrix();

        assertThat(TextReport.render(sweep, TextStyle.PLAIN))
                .containsPattern("heartbeat \\\\ .*preVote|preVote \\\\ .*heartbeat")
                .contains("Write latency, p99")
                .doesNotContain("★");
    }

    @Test
    void aCheckThatFailedSomewhereHasAMatrixOfItsOwn() {
        List<VariantRecord> variants = new ArrayList<>();
        for (String reads : List.of("index", "lease")) {
            for (String drift : List.of("none", "large")) {
                boolean stale = reads.equals("lease") && drift.equals("large");
                Verdict verdict = stale
                        ? Verdict.broken(
                                "linearizable",
                                "failed in 3 of 20 trials, first in trial 1: stale read",
                                Violation.PLAIN.firstOf(3))
                        : new Verdict("linearizable", Verdict.Status.HELD, "in all 20 trials");
                variants.add(new VariantRecord(
                        new TreeMap<>(Map.of("reads", reads, "drift", drift)),
                        "",
                        20,
                        List.of(),
                        List.of(verdict),
                        List.of(),
                        List.of(),
                        new TreeMap<>()));
            }
        }
        RunRecord run = SampleRuns.oneTrial().withVariants(variants);

        assertThat(BlockText.of(MatrixSection.of(run).orElseThrow().blocks(), "", TextStyle.PLAIN))
                .isEqualTo("""
                    Linearizable
                    drift \\ reads    index                        lease
                    none            ✓ held                       ✓ held
                    large           ✓ held   ✗ failed in 3 of 20 trials
                    """);
    }

    @SafeVarargs
    private static RunRecord run(Map<String, String>... settings) {
        List<VariantRecord> variants = new ArrayList<>();
        for (Map<String, String> one : settings) {
            variants.add(new VariantRecord(
                    new TreeMap<>(one), "", 1, List.of(), List.of(), List.of(), List.of(), new TreeMap<>()));
        }
        return SampleRuns.oneTrial().withVariants(variants);
    }
}
