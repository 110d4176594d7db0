package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of a folder with several runs, the latest is checked or refused; an older one never takes its place. */
class HistoryFolderTest {
    @TempDir
    private Path folder;

    private int hour;

    /** Creates a run that is an hour later than the last one. */
    private Path run(String name, String... files) throws IOException {
        Path run = Files.createDirectories(folder.resolve(name));
        FileTime time = FileTime.from(++hour, TimeUnit.HOURS);
        for (String file : files) {
            Files.setLastModifiedTime(Files.createFile(run.resolve(file)), time);
        }
        return Files.setLastModifiedTime(run, time);
    }

    private static Path link(Path run) throws IOException {
        return Files.createSymbolicLink(run.resolveSibling("latest"), run.getFileName());
    }

    private Path chosen() {
        return HistoryFolder.of(folder).files().getFirst().getParent();
    }

    @ParameterizedTest
    @CsvSource({
        "run.json, this run has no history",
        "history-start.edn, only its beginning",
        "test.jepsen, can only be read by Jepsen"
    })
    void aLatestRunWithoutAWholeHistoryIsRefused(String file, String why) throws IOException {
        run("2023", "history.edn");
        Path latest = run("2024", file);
        assertThatThrownBy(this::chosen)
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith(latest + ": ")
                .hasMessageContaining(why);

        link(latest);
        run("2025", "history.edn");
        assertThatThrownBy(this::chosen).hasMessageStartingWith(latest + ": ").hasMessageContaining(why);
    }

    @Test
    void aLinkToARemovedRunIsMentioned() throws IOException {
        Path older = run("older", "run.json", "history.edn");
        Path link = link(folder.resolve("removed"));

        assertThat(chosen()).isEqualTo(older);
        assertThat(HistoryFolder.of(folder).notes()).singleElement().asString().startsWith(link + " leads to no run");
    }

    @Test
    void aFileInPlaceOfTheLinkIsFollowed() throws IOException {
        Path latest = run("cache-1", "run.json", "history.edn");
        run("store-1", "run.json", "history.edn");
        Files.writeString(latest.resolve("history.edn"), Checking.sequence("0 write 1 > ok 1"));
        Path link = Files.writeString(folder.resolve("latest"), "cache-1\n");

        assertThat(chosen()).isEqualTo(latest);
        assertThat(HistoryFile.open(link.toString(), ModelChoice.of(null, List.of(), null, null))
                        .name())
                .isEqualTo(latest.resolve("history.edn").toString());
    }

    @Test
    void runsOfDrydockAreOrderedByTimeNotByName() throws IOException {
        run("store-1", "run.json", "history.edn");
        Path interrupted = run("cache-1-interrupted", "run.json", "history.edn");
        assertThat(chosen()).isEqualTo(interrupted);
    }

    @Test
    void aLinkToADeletedRunIsIgnored() throws IOException {
        Path left = run("store-1", "run.json", "history.edn");
        link(folder.resolve("deleted"));
        assertThat(chosen()).isEqualTo(left);
    }

    @Test
    void aLinkFurtherDownIsNotAnotherRun() throws IOException {
        link(run("zookeeper/2022", "history.edn"));
        Path latest = run("etcd/2023", "history.edn");

        assertThat(chosen()).isEqualTo(latest);
        assertThat(HistoryFolder.of(folder).notes()).singleElement().asString().contains("has 2 runs");
    }

    @Test
    void theFilesOfARunThatWasKilledAreNotARun() throws IOException {
        run("store-1/.drydock-123", "history.edn");
        assertThatThrownBy(this::chosen).hasMessageContaining("this folder must contain history.edn");
    }

    @Test
    void theSimulationOfALiveRunDoesNotReplaceIt() throws IOException {
        Path live = run("live-store-1", "run.json");
        run("live-store-1/simulated", "run.json", "history.edn");

        assertThatThrownBy(this::chosen).hasMessageStartingWith(live + ": this run has no history");
        assertThatThrownBy(() -> HistoryFolder.of(live)).hasMessageStartingWith(live + ": this run has no history");
    }
}
