package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.given.RunFolders;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import dev.drydock.scenario.run.RunIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which folder a run gets, and what it may replace there. */
class RunPlaceTest {
    private static final RunIdentity PLAIN = RunIdentity.of("shop-7", List.of("plain"));
    private static final RunIdentity EDITED = RunIdentity.of("shop-7", List.of("edited"));

    @TempDir
    private Path runs;

    private Path keep(RunIdentity run, Path out, boolean interrupted, String note) {
        RunPlace place = RunPlace.of(run, out, runs);
        try (PendingFolder files = place.begin(warning -> {})) {
            files.files()
                    .write(
                            RunFolder.RUN,
                            to -> to.write(
                                    ("{\n  \"format\": 1, \"version\": \"\", \"file\": \"\",\n  \"title\": \"" + note
                                                    + "\", \"interrupted\": " + interrupted + ", \"fingerprint\": \""
                                                    + run.fingerprint()
                                                    + "\"}")
                                            .getBytes(StandardCharsets.UTF_8)));
            return place.keep(files, interrupted).path();
        }
    }

    private static String note(Path folder) throws IOException {
        return Files.readString(folder.resolve(RunFolder.RUN)).replaceAll("(?s).*\"title\": \"(.*?)\".*", "$1");
    }

    @Test
    void theSameRunRenewsItsFolderAndAnotherGetsItsOwn() throws IOException {
        Path first = keep(PLAIN, null, false, "first");
        Path edited = keep(EDITED, null, false, "edited");

        assertThat(first).isEqualTo(runs.resolve("shop-7"));
        assertThat(edited.getFileName().toString()).matches("shop-7-[0-9a-f]{6}");
        assertThat(keep(PLAIN, null, false, "again")).isEqualTo(first);
        assertThat(keep(EDITED, null, false, "edited again")).isEqualTo(edited);
        assertThat(note(first)).isEqualTo("again");
        assertThat(note(edited)).isEqualTo("edited again");
    }

    @Test
    void aRunThatStoresNoTrialsLeavesThoseOfTheRunBefore() throws IOException {
        Path mine = keep(PLAIN, runs.resolve("mine"), false, "simulated");
        Path trials = Files.writeString(mine.resolve(RunFolder.STORED_TRIALS), "DDT1");

        assertThat(note(keep(EDITED, mine, false, "live"))).isEqualTo("live");
        assertThat(trials).hasContent("DDT1");
    }

    @Test
    void aLinkOfTheUserNamedLatestStays(@TempDir Path elsewhere) throws IOException {
        Path link = Files.createSymbolicLink(runs.resolve("latest"), elsewhere);

        keep(PLAIN, null, false, "first");

        assertThat(Files.readSymbolicLink(link)).isEqualTo(elsewhere);
    }

    @Test
    void aStoppedRunNeverReplacesACompleteOne() throws IOException {
        Path complete = keep(PLAIN, null, false, "complete");
        Path stopped = keep(PLAIN, null, true, "stopped");
        Path named = keep(PLAIN, runs.resolve("mine"), false, "complete");
        Path stoppedToo = keep(EDITED, runs.resolve("mine"), true, "stopped");

        assertThat(stopped).isEqualTo(runs.resolve("shop-7-interrupted"));
        assertThat(stoppedToo).isEqualTo(runs.resolve("mine-interrupted"));
        assertThat(note(complete)).isEqualTo("complete");
        assertThat(note(named)).isEqualTo("complete");
        assertThat(keep(PLAIN, null, true, "stopped again")).isEqualTo(stopped);
    }

    @Test
    void aCompleteRunReplacesAStoppedOne() throws IOException {
        Path stopped = keep(PLAIN, null, true, "stopped");

        assertThat(keep(PLAIN, null, false, "complete")).isEqualTo(stopped);
        assertThat(note(stopped)).isEqualTo("complete");
        assertThat(runs.resolve("shop-7-interrupted")).doesNotExist();
    }

    @Test
    void latestLeadsToTheNewest() throws IOException {
        Path latest = runs.resolve("latest");
        keep(PLAIN, null, false, "first");
        assertThat(RunFolder.open(latest).path()).isEqualTo(runs.resolve("shop-7"));

        Path edited = keep(EDITED, null, false, "second");
        keep(PLAIN, runs.resolve("below/elsewhere"), false, "elsewhere");

        assertThat(RunFolder.open(latest).path()).isEqualTo(edited);
        assertThat(note(latest)).isEqualTo("second");
    }

    @Test
    void aUsersFilesAreNeitherReplacedNorRemoved() throws IOException {
        Path mine = Files.createDirectories(runs.resolve("mine"));
        Files.writeString(mine.resolve("history.edn"), "{:type :invoke}");

        assertThatThrownBy(() -> RunFolders.checkFree(new RunFolder(mine), RunFile.OF_EVERY_RUN))
                .hasMessage(
                        mine.resolve("history.edn")
                                + " was not written by Drydock, or has been changed since; move it, or choose another folder with --out");
        assertThat(mine.resolve("history.edn")).hasContent("{:type :invoke}");
    }

    @Test
    void tryingAFolderOutLeavesNothing() {
        RunFolders.checkFree(new RunFolder(runs.resolve("new")), RunFile.OF_EVERY_RUN);

        assertThat(runs.resolve("new")).doesNotExist();
    }

    @Test
    void recordsWithoutAFingerprintAreOtherRuns() throws IOException {
        Path old = Files.createDirectories(runs.resolve("shop-7"));
        Files.writeString(old.resolve(RunFolder.RUN), "{\n  \"format\": 1, \"interrupted\": false}");

        assertThat(keep(PLAIN, null, false, "new")).isNotEqualTo(old);
        assertThat(RunHead.of(new RunFolder(old)))
                .contains(new RunHead("", false, "", Optional.empty(), Optional.empty()));
    }
}
