package dev.drydock.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegressionsTest {
    private static final String BEGIN = "# regression: Election Safety\n$ group 3\n$ start\n";

    @TempDir
    private Path folder;

    @Test
    void eachScriptIsATestThatNeedsEvidence() throws Throwable {
        Files.writeString(folder.resolve("a.txt"), BEGIN + "$ timeout n1 election\n$ deliver\n$ expect not broken\n");
        Files.writeString(folder.resolve("b.txt"), BEGIN + "$ deliver-one n1 n2\n$ expect not broken\n");
        List<DynamicTest> tests = Regressions.in(folder.toString());
        assertThat(tests).hasSize(2);
        tests.getFirst().getExecutable().execute();
        assertThatThrownBy(tests.getLast().getExecutable()::execute)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Not checked. 1 of 1 command was not possible")
                .hasMessageEndingWith("drydock play " + folder.resolve("b.txt"));
    }

    @Test
    void aFolderWithoutScriptsIsRefused() throws IOException {
        Files.writeString(folder.resolve("README.md"), BEGIN);
        assertThatThrownBy(() -> Regressions.in(folder.toString())).hasMessageContaining("must be a script");
    }
}
