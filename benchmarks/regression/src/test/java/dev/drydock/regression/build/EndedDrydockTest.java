package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Drydock that is ended while it builds. */
@Tag("process")
class EndedDrydockTest {
    @TempDir
    Path place;

    /** Builds a commit, as Drydock does, in a process of its own. */
    static final class Building {
        private Building() {}

        public static void main(String[] args) throws Exception {
            Repository repository = new Repository(Path.of(args[0]), Path.of(args[1]), new java.util.ArrayList<>());
            new Builds(repository.options(args[2]), repository.machine()).baseline("HEAD");
        }
    }

    /** Is ended in the middle of a cleanup. */
    static final class Cleaning {
        private Cleaning() {}

        public static void main(String[] args) {
            Cleanup.later(() -> {
                        Thread.ofPlatform().start(() -> System.exit(0));
                        LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
                        System.out.print("finished");
                    })
                    .close();
        }
    }

    private Process start(Class<?> main, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
        builder.command().addAll(List.of(arguments));
        return builder.redirectErrorStream(true)
                .redirectOutput(place.resolve("output").toFile())
                .start();
    }

    @Test
    void aCleanupThatHasBegunIsFinished() throws IOException {
        assertEnded(start(Cleaning.class).toHandle());

        assertThat(output()).isEqualTo("finished");
    }

    /** Starts it and waits until its build runs; returns the shell of the build. */
    private ProcessHandle startBuild(Repository repository, ProcessHandle[] drydock) throws Exception {
        Path pid = place.resolve("pid");
        Files.deleteIfExists(pid);
        String build = "echo $$ >'" + pid + ".new'; mv '" + pid + ".new' '" + pid + "'; sleep 1000 & wait";
        Process process = start(
                Building.class,
                repository.folder().toString(),
                repository.kept().toString(),
                build);
        while (!Files.exists(pid)) {
            assertThat(process.isAlive()).as(() -> output()).isTrue();
            Thread.sleep(10);
        }
        drydock[0] = process.toHandle();
        return ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
    }

    private String output() {
        try {
            return Files.readString(place.resolve("output"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** The system may list a process without a parent for some seconds after its end. */
    private static void assertEnded(ProcessHandle process) {
        assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(5));
    }

    @Test
    void nothingIsLeft() throws Exception {
        Repository repository = Repository.in(place);
        repository.commit("one");
        ProcessHandle[] drydock = new ProcessHandle[1];

        // As Ctrl-C does.
        ProcessHandle shell = startBuild(repository, drydock);
        drydock[0].destroy();
        drydock[0].onExit().join();

        assertEnded(shell);
        assertThat(place.resolve("kept/worktrees")).isEmptyDirectory();
        assertThat(repository.git("worktree", "list").lines()).hasSize(1);
        assertThat(output()).isEmpty();

        // As kill -9 does: the next start cleans up.
        shell = startBuild(repository, drydock);
        drydock[0].destroyForcibly();
        drydock[0].onExit().join();
        assertThat(shell.isAlive()).isTrue();
        assertThat(place.resolve("kept/worktrees")).isNotEmptyDirectory();

        assertThat(repository.builds().baseline("HEAD").build()).isPresent();

        assertEnded(shell);
        assertThat(place.resolve("kept/worktrees")).isEmptyDirectory();
        assertThat(repository.git("worktree", "list").lines()).hasSize(1);
    }
}
