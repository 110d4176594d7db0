package dev.drydock.live.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFoldersTest {
    @TempDir
    private Path parent;

    /** Creates the leftover folder of a killed program that started long before this one. */
    private Path abandoned(String run) throws IOException {
        Path own = new TemporaryFolders(parent).create(run);
        String name = own.getFileName().toString();
        RunOwner self = RunOwner.self();
        Path left = own.resolveSibling(name.replace(
                "-" + self.startedMillis() + "-" + self.startedTicks() + "-",
                "-" + (self.startedMillis() - 86_400_000) + "-1-"));
        Files.createDirectories(own.resolve("0/data"));
        Files.writeString(own.resolve("0/plan.json"), "secret");
        return Files.move(own, left);
    }

    @Test
    void onlyWhatNoProcessOwnsIsRemoved() throws IOException {
        TemporaryFolders folders = new TemporaryFolders(parent);
        Path used = folders.create("d-1");
        Path left = abandoned("d-2");
        Path other = Files.createDirectory(parent.resolve("drydock-of-somebody-1"));
        List<String> notes = new ArrayList<>();
        folders.removeLeftovers(notes::add);
        assertThat(notes).containsExactly("removed folder " + left + ", left by run d-2");
        assertThat(left).doesNotExist();
        assertThat(used).exists();
        assertThat(other).exists();
    }

    @Test
    void everyFolderIsListedWithItsRunAndOwner() throws IOException {
        TemporaryFolders folders = new TemporaryFolders(parent);
        Path used = folders.create("with-dashes-1@2");
        Path left = abandoned("d-2");
        assertThat(folders.all())
                .containsExactlyInAnyOrder(
                        new ExistingRun("with-dashes-1@2", true, RunOwner.self().process(), List.of("folder " + used)),
                        new ExistingRun("d-2", false, RunOwner.self().process(), List.of("folder " + left)));
        folders.remove("with-dashes-1@2");
        assertThat(used).doesNotExist();
        assertThat(left).exists();
    }

    /**
     * Paused processes react to no other signal, and those whose parent was killed have no parent that could end them.
     */
    @Test
    void javaProgramsThatWorkInAFolderEndWithIt() throws IOException, InterruptedException {
        Path folder = new TemporaryFolders(parent).create("d-3");
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Sleeper.class.getName(),
                        folder.resolve("plan.json").toString())
                .start();
        try (var said = java.inputReader()) {
            assertThat(said.readLine()).isEqualTo("up");
            TemporaryFolders.remove(folder);
            assertThat(java.waitFor()).isEqualTo(137);
            assertThat(folder).doesNotExist();
        } finally {
            java.destroyForcibly();
        }
    }

    /** A program that does not exit by itself. */
    static final class Sleeper {
        private Sleeper() {}

        public static void main(String[] args) throws InterruptedException {
            System.out.println("up");
            Thread.currentThread().join();
        }
    }

    @Test
    void aProgramThatHasChangedItsTitleEndsWithItsWorker(@TempDir Path own) throws IOException {
        Path run = Files.createDirectory(own.resolve("run"));
        Process master = new ProcessBuilder(
                        "bash",
                        "-c",
                        "exec -a \"nginx: master process $0/nginx\" bash -c 'sleep 600 & echo $!; wait'",
                        run.toString())
                .start();
        ProcessHandle worker = ProcessHandle.of(
                        Long.parseLong(master.inputReader().readLine()))
                .orElseThrow();
        try {
            TemporaryFolders.remove(run);

            assertThat(master.toHandle().isAlive()).isFalse();
            assertThat(worker.isAlive()).isFalse();
        } finally {
            master.destroyForcibly();
            worker.destroyForcibly();
        }
    }

    @Test
    void aProgramThatWasStartedThroughALinkInAFolderEndsWithIt(@TempDir Path own) throws IOException {
        Path run = Files.createDirectory(own.resolve("run"));
        Path link = Files.createSymbolicLink(run.resolve("sh"), Path.of("/bin/sh"));
        Process inside = new ProcessBuilder(link.toString()).start();
        Process reader = new ProcessBuilder("/bin/sh", "-s", link.toString()).start();
        try {
            TemporaryFolders.remove(run);

            assertThat(inside.toHandle().isAlive()).isFalse();
            assertThat(reader.isAlive())
                    .as("a program that only names the folder")
                    .isTrue();
        } finally {
            inside.destroyForcibly();
            reader.destroyForcibly();
        }
    }
}
