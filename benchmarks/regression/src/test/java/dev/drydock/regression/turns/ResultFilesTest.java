package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ResultFilesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[\n    {\n        \"jmhVersion\" : ",
                "\"Benchmark\",\"Mode\",",
                "Benchmark  (size)  Mode  Cnt"
            })
    void earlierResultsMayBeReplaced(String beginning) throws IOException {
        Path file = Files.writeString(folder.resolve("result"), beginning);
        assertThat(ResultFiles.of(file, List.of())).containsExactly(file);
    }

    @Test
    void anotherFileIsRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("result.json"), "[1, 2]");
        assertThatThrownBy(() -> ResultFiles.of(file, List.of())).hasMessageContaining("contains something else");
    }
}
