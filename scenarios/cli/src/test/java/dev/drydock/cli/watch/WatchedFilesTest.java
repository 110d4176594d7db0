package dev.drydock.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts as a save. The test moves the clock. */
class WatchedFilesTest {

    private final WatchedFiles files = new WatchedFiles();
    private long now;
    private Path file;

    @TempDir
    private Path folder;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("my.yaml"), "a: 1");
    }

    private void pass(Path... read) {
        files.begin();
        List.of(read).forEach(path -> files.add(path, any -> true));
        files.end();
    }

    private List<Path> after(long millis) {
        files.saved(now);
        now += millis;
        return files.saved(now);
    }

    private List<Path> saved() {
        return after(WatchedFiles.QUIET_MILLIS);
    }

    @Test
    void aFolderThatIsNamedTwiceHasTheFilesOfBothChoices() throws IOException {
        Path code = Files.writeString(folder.resolve("node.py"), "pass");
        files.begin();
        files.add(folder, file::equals);
        files.add(folder, code::equals);
        files.end();
        assertThat(saved()).isEmpty();
        Saves.save(file, "a: 2");
        Saves.save(code, "exit()");
        assertThat(saved()).containsExactlyInAnyOrder(file, code);
    }

    @Test
    void onlyAnotherContentIsASave() throws IOException {
        pass(file);
        Saves.save(file, "a: 1");
        assertThat(saved()).isEmpty();
        Saves.save(file, "a: 2");
        assertThat(saved()).containsExactly(file);
        pass(file);
        assertThat(saved()).isEmpty();
    }

    @Test
    void aSaveWithinOneTickOfTheFileSystemIsSeen() throws IOException {
        FileTime time = FileTime.fromMillis(System.currentTimeMillis());
        Files.setLastModifiedTime(file, time);
        FileState read = FileState.of(file, FileState.NONE);
        Files.setLastModifiedTime(Files.writeString(file, "a: 2"), time);
        FileState unsettled = new FileState(read.stamp(), read.content(), false);
        assertThat(FileState.of(file, unsettled).isUntouchedSince(read)).isFalse();
    }

    @Test
    void aBurstIsOneSaveWhenItHasEnded() throws IOException {
        pass(file);
        for (String part : List.of("a", "a: ", "a: 22")) {
            Files.writeString(file, part);
            assertThat(after(WatchedFiles.QUIET_MILLIS - 1)).isEmpty();
        }
        assertThat(after(1)).containsExactly(file);
    }

    @Test
    void aFileMayBeGoneOrEmptyForAMoment() throws IOException {
        pass(file);
        Files.delete(file);
        assertThat(saved()).isEmpty();
        Files.writeString(file, "");
        assertThat(saved()).isEmpty();
        Files.writeString(file, "a: 1");
        assertThat(after(WatchedFiles.BLANK_MILLIS)).isEmpty();
        Files.delete(file);
        assertThat(after(WatchedFiles.BLANK_MILLIS)).containsExactly(file);
    }

    @Test
    void linksAreFollowedAlsoWhenTheyMove() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link.yaml"), file);
        pass(link);
        Saves.save(file, "a: 2");
        assertThat(saved()).containsExactly(link);
        pass(link);
        Files.delete(link);
        Files.createSymbolicLink(link, Files.writeString(folder.resolve("other.yaml"), "a: 3"));
        assertThat(saved()).containsExactly(link);
    }

    @Test
    void aMissingFileIsAwaitedEvenWithoutItsFolder() throws IOException {
        Path data = folder.resolve("data/times.csv");
        pass(file, data);
        assertThat(files.files()).containsExactly(file);
        Files.createDirectory(data.getParent());
        Files.writeString(data, "1ms");
        assertThat(saved()).containsExactly(data);
    }

    @Test
    void filesOfEarlierPassesCountUntilOneHasAnAnswer() throws IOException {
        Path data = Files.writeString(folder.resolve("times.csv"), "1ms");
        pass(file, data);
        pass(file);
        Files.writeString(data, "22ms");
        assertThat(saved()).containsExactly(data);
        files.dropOthers();
        assertThat(saved()).isEmpty();
    }

    @Test
    void theSameContentCountsWhileThePassMayHaveReadHalfOfIt() throws IOException {
        Path jar = Files.writeString(folder.resolve("my.jar"), "code");
        files.begin();
        files.add(file, any -> true);
        files.add(jar, any -> true);
        files.keepsReading(jar);
        files.hasRead();
        Saves.save(file, "a: 1");
        assertThat(saved()).isEmpty();
        Saves.save(jar, "code");
        assertThat(saved()).containsExactly(jar);

        files.begin();
        files.add(file, any -> true);
        Saves.save(file, "a: 1");
        files.end();
        assertThat(saved()).containsExactly(file);
    }

    @Test
    void theFilesOfEditorsAndResultsInAFolderAreNoSave() throws IOException {
        files.ignore(folder.resolve("out"));
        pass(folder);
        Files.writeString(Files.createDirectory(folder.resolve("out")).resolve("run.json"), "x");
        Files.writeString(folder.resolve(".my.yaml.swp"), "x");
        Files.writeString(folder.resolve("my.yaml~"), "x");
        assertThat(saved()).isEmpty();
        Path added = Files.writeString(folder.resolve("new.py"), "x");
        assertThat(saved()).containsExactly(added);
    }
}
