package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchCountsTest {
    @Test
    void anExcludedBenchmarkIsNotRemoved(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [{"benchmark": "A.a", "counts": {"bytes": 16}}]}
                """);
        BenchFlags flags = new BenchFlags();
        assertThat(new BenchCounts(file, false, flags, null, null, null).removed(List.of()))
                .hasSize(1);

        flags.add("-e", () -> Optional.of("A.a"));
        assertThat(new BenchCounts(file, false, flags, null, null, null).removed(List.of()))
                .isEmpty();
    }
}
