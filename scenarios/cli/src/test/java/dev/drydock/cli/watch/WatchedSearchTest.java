package dev.drydock.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code explore --watch}, and how every watched command loads a plug-in that was built again. */
final class WatchedSearchTest {
    private static EditedPlugIn plugIn;

    @TempDir
    private Path folder;

    @BeforeAll
    static void compile(@TempDir Path sources) throws IOException {
        plugIn = new EditedPlugIn(sources);
    }

    static Saves explore(Path code, Path watched) {
        return new Saves(watched, "explore", "edited", "--plugin", code, "--writes", 0, "--reads", 0, "--crashes", 1);
    }

    private Path jar(String word) throws IOException {
        return Files.write(folder.resolve("edited.jar"), plugIn.jar(word));
    }

    @Test
    void eachBuildOfAJarIsLoadedAnewAndComparedWithTheLastAnswer() throws IOException {
        Path jar = jar("wrong");
        try (Saves saves = explore(jar, jar)) {
            assertThat(saves.answer()).contains("class wrong, resource wrong").doesNotContain("Since");

            // In place, and with the time that a reproducible build gives it.
            FileTime time = Files.getLastModifiedTime(jar);
            Files.setLastModifiedTime(jar("worse"), time);
            assertThat(saves.answer())
                    .contains("class worse, resource worse", "Since the last answer: still failed (Right)");

            byte[] whole = plugIn.jar("right");
            Saves.save(jar, Arrays.copyOf(whole, whole.length / 2));
            assertThat(saves.answer()).contains("must be a complete jar");

            Saves.save(jar, plugIn.jar("error"));
            assertThat(saves.answer()).contains("not written yet");

            Saves.save(jar, whole);
            assertThat(saves.answer()).contains("was failed (Right), now undecided.");
        }
    }

    @Test
    void aFolderOfClassesIsLoadedAnew() throws IOException {
        Path classes = folder.resolve("classes");
        plugIn.writeClasses(classes, "wrong");
        Path law = classes.resolve("Edited$2.class");
        try (Saves saves = explore(classes, law)) {
            assertThat(saves.answer()).contains("class wrong");

            Saves.save(law, "half a class");
            assertThat(saves.answer()).contains("error in a plug-in", "ClassFormatError");

            plugIn.writeClasses(folder.resolve("next"), "worse");
            Saves.save(law, Files.readAllBytes(folder.resolve("next/Edited$2.class")));
            assertThat(saves.answer()).contains("class worse, resource wrong");
        }
    }

    @Test
    void aLibraryIsRewrittenAnewAndItsOldCopyIsReleased() throws IOException {
        Path jar = jar("wrong");
        EditedPlugIn.LOADERS.clear();
        try (Saves saves = new Saves(jar, "explore", "hosted", "--plugin", jar, "--random", "--jobs", 1)) {
            assertThat(saves.answer()).containsPattern("guest[\\s#]+wrong");
            var old = List.copyOf(EditedPlugIn.LOADERS);
            Saves.save(jar, plugIn.jar("worse"));
            assertThat(saves.answer()).containsPattern("guest[\\s#]+worse");
            HangGuard.await("the end of the old class loaders", () -> {
                System.gc();
                return old.stream().allMatch(loader -> loader.refersTo(null));
            });
        }
    }

    @Test
    @Tag("simulation")
    void aSourceIsCompiledAfterEachSave() throws IOException {
        Path source = Files.writeString(folder.resolve("Edited.java"), EditedPlugIn.source("wrong"));
        try (Saves saves = explore(source, source)) {
            assertThat(saves.answer()).contains("class wrong");

            Saves.save(source, "public class Edited {\n  int size = ;\n}");
            assertThat(saves.answer()).contains("the plug-in does not compile", "Edited.java:2");

            Saves.save(source, EditedPlugIn.source("worse"));
            assertThat(saves.answer()).contains("class worse", "still failed (Right)");
        }
    }

    @Test
    @Tag("simulation")
    void aSaveEndsAStepThatNeverReturns() throws IOException {
        EditedPlugIn.stuck = null;
        Path jar = jar("stuck");
        try (Saves saves = explore(jar, jar)) {
            HangGuard.await("the endless loop", () -> EditedPlugIn.stuck != null);
            Saves.save(jar, plugIn.jar("wrong"));
            assertThat(saves.answer()).contains("cancelled", "class wrong").doesNotContain("Since", "no longer loaded");
            HangGuard.await("the end of its thread", () -> !EditedPlugIn.stuck.isAlive());
        } finally {
            EditedPlugIn.stuck = null;
        }
    }

    @Test
    void aSearchThatReadsNoFileCannotBeWatched() {
        Done done = Done.drydock("explore", "raft", "--watch");
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("add --plugin JAR");
    }
}
