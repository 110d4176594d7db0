package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchCountsTest {
    @Test
    void aBenchmarkStaysGuardedWhenItsParametersChange(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [{"benchmark": "A.a", "params": {"n": "1"}, "counts": {"bytes": 16}}]}
                """);
        BenchFlags flags = new BenchFlags();
        assertThat(wanted(file, false, flags)).containsExactly(true, false, true);
        assertThat(wanted(file, true, flags)).containsExactly(true, false, true);

        flags.addPattern("A.a");
        assertThat(wanted(file, false, flags)).as("a part of the whole check").containsExactly(true, false, true);
        assertThat(wanted(file, true, flags)).containsOnly(true);

        flags.add("-p", () -> Optional.of("n=2"));
        assertThat(wanted(file, false, flags)).containsOnly(true);
    }

    private static List<Boolean> wanted(Path file, boolean accept, BenchFlags flags) {
        BenchCounts counts = new BenchCounts(file, accept, flags, null, null, null);
        return Stream.of(Map.of("n", "1"), Map.of("n", "2"), Map.of("n", "1", "m", "1"))
                .map(params -> counts.isWanted(new Benchmark("A.a", "", new TreeMap<>(params))))
                .toList();
    }

    @Test
    void anExcludedBenchmarkIsNotRemoved(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [{"benchmark": "A.a", "counts": {"bytes": 16}}]}
                """);
        BenchFlags flags = new BenchFlags();
        assertThat(new BenchCounts(file, false, flags, null, null, null).removed(List.of()))
                .hasSize(1);

        flags.add("-e", () -> Optional.of("B.b"));
        assertThat(new BenchCounts(file, false, flags, null, null, null).removed(List.of()))
                .hasSize(1);
        flags.add("-e", () -> Optional.of("C.c,A.a"));
        assertThat(new BenchCounts(file, false, flags, null, null, null).removed(List.of()))
                .isEmpty();
    }
}
