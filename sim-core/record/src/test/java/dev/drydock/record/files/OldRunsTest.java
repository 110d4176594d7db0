package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunSetup;
import dev.drydock.record.StatedBound;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The sentences here are those of released versions, and must not be reworded. */
class OldRunsTest {
    @TempDir
    Path folder;

    private <T> T upgraded(Map<String, ?> run, String pointer, Class<T> type) {
        JsonNode tree = RunJson.MAPPER.valueToTree(run);
        OldRuns.upgrade(tree, new LiveFiles(new RunFolder(folder)));
        LaterComponents.fill(tree);
        return RunJson.MAPPER.treeToValue(tree.at(pointer), type);
    }

    private Verdict verdict(String name, String status, String detail) {
        Map<String, String> verdict = Map.of("name", name, "status", status, "detail", detail);
        return upgraded(
                Map.of("variants", List.of(Map.of("verdicts", List.of(verdict)))),
                "/variants/0/verdicts/0",
                Verdict.class);
    }

    @Test
    void violationsGetTheirTimesNodesAndSymptoms() {
        assertThat(verdict("Election Safety", "BROKEN", "at 20.900001 s, n4: n2 leads term 2")
                        .violation())
                .isEqualTo(new Violation("", 20_900_001_000L, List.of("n4", "n2"), List.of(2L), "n2 leads term 2", 1));
        assertThat(verdict("linearizable", "BROKEN", "stale read on key k1: client 78 read 57:42 (21.416 s)")
                        .violation())
                .isEqualTo(Violation.of("stale read", 21_416_000_000L));
    }

    @Test
    void summariesGetTheirCountsAndCaveats() {
        String count = "3 of 20 trials, first in trial 2: no operation succeeded";

        assertThat(verdict("progress", "BROKEN", count))
                .isEqualTo(Verdict.broken("progress", "failed in " + count, Violation.PLAIN.firstOf(3)));
        assertThat(verdict("progress", "HELD", "failed, as expected: " + count).failedAsExpected())
                .isTrue();
        assertThat(verdict("logged", "HELD", "none was lost. No send overlapped")
                        .caveat())
                .contains("No send overlapped");
    }

    @Test
    void aSearchGetsItsBounds() {
        Map<String, ?> run =
                Map.of("search", Map.of("conditions", List.of("p99(write) <= 1s500ms", "progress", "errors==0%")));

        assertThat(upgraded(run, "/search/bounds", StatedBound[].class))
                .containsExactly(new StatedBound("write.p99", "<=", 1.5e9), new StatedBound("errors", "=", 0));
    }

    @Test
    void notesBecomeCircumstances() {
        List<String> notes = List.of(
                "This run measured etcd 3.4.23.",
                "The registry of this run was Consul 1.7.3.",
                "Your program knows n5 as n0.",
                "A seed does not repeat these trials, because they run in real time.");

        assertThat(upgraded(Map.of("notes", notes), "/setup", RunSetup.class)
                        .circumstances()
                        .values())
                .containsExactly("etcd 3.4.23", "Consul 1.7.3", "", "n5");
    }
}
