package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Machine;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.run.Records;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordsTest {
    private static final History HISTORY =
            new History(List.of(new Operation(0, new Action.Write("k", "1"), 0, 0, 10, Outcome.OK)));

    private static RunRecord run() {
        VariantRecord variant =
                new VariantRecord(new TreeMap<>(), "0", 1, List.of(), List.of(), List.of(), List.of(), new TreeMap<>());
        return new RunRecord(
                RunFolder.FORMAT,
                "1",
                "x.yaml",
                "x",
                "",
                "seed: 1",
                "seed: 1",
                "0",
                1,
                "drydock run x.yaml",
                1_000,
                0,
                1,
                false,
                new Machine("Linux", "amd64", 2, "25", "2026-01-01T00:00:00Z", 1),
                List.of(variant));
    }

    @Test
    void aRecordIsKeptThoughAnotherFileCannotBeWritten(@TempDir Path path) throws Exception {
        RunFolder folder = new RunFolder(path);
        // A folder in its place keeps the file from being written.
        Files.createDirectories(folder.file(RunFolder.HISTORY).resolve("occupied"));

        List<RecordFileException> missing =
                Records.write(run(), null, Optional.empty(), HISTORY, folder, true, warning -> {});

        assertThat(missing)
                .singleElement()
                .satisfies(problem -> assertThat(problem.getMessage()).contains("history.edn"));
        assertThat(folder.read().title()).isEqualTo("x");
        assertThat(folder.file(RunFolder.REPORT)).exists();
        assertThat(Records.incomplete(folder, missing))
                .hasMessageContaining("history.edn")
                .hasMessageContaining("the results in " + path + " are complete");
    }
}
