package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommitTest {
    @TempDir
    private Path home;

    @Test
    void isThatOfTheCheckoutAndSaysWhetherFilesHaveChanged() throws Exception {
        assumeTrue(git("init", "-q"), "git is not installed");
        Path file = Files.writeString(home.resolve("file"), "1");
        git("add", "file");
        git("-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-q", "-m", "first");
        assertThat(Commit.of(home)).matches("[0-9a-f]{10}");
        String commit = Commit.of(home);
        Files.writeString(file, "two");
        assertThat(Commit.of(home)).isEqualTo(commit + " with changes");
    }

    @Test
    void isStoredInAnInstallation() throws IOException {
        Files.createDirectories(home.resolve(Commit.FILE).getParent());
        Files.writeString(home.resolve(Commit.FILE), "82c562c7ab\n");
        assertThat(Commit.of(home)).isEqualTo("82c562c7ab");
    }

    @Test
    void isUnknownWithoutGit() {
        assertThat(Commit.of(home)).isEmpty();
    }

    private boolean git(String... arguments) throws Exception {
        String[] command = new String[arguments.length + 1];
        command[0] = "git";
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        try {
            return new ProcessBuilder(command)
                            .directory(home.toFile())
                            .inheritIO()
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
