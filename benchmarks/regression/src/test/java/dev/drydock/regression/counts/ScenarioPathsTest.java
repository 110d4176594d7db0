package dev.drydock.regression.counts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioPathsTest {
    @TempDir
    private Path top;

    @Test
    void aScenarioIsFoundAgainWhereverItAndItsCountsAndTheCommandsAre() throws IOException {
        List<Path> folders = new ArrayList<>();
        for (String name : List.of("", "a", "a/b", "c")) {
            folders.add(Files.createDirectories(top.resolve(name)));
            Files.writeString(folders.getLast().resolve("s.yaml"), name);
        }
        for (Path scenario : folders) {
            for (Path counts : folders) {
                for (Path accepted : folders) {
                    Path file = scenario.resolve("s.yaml");
                    String stored = new ScenarioPaths(counts, accepted)
                            .written(accepted.relativize(file).toString());

                    assertThat(folders)
                            .map(here -> here.resolve(new ScenarioPaths(counts, here).read(stored))
                                    .normalize())
                            .containsOnly(file);
                }
            }
        }
    }

    @Test
    void olderPathsAndOtherNamesStillWork() throws IOException {
        Path perf = Files.createDirectories(top.resolve("perf"));
        Files.writeString(top.resolve("s.yaml"), "");

        assertThat(new ScenarioPaths(perf, top).read("./s.yaml")).isEqualTo("./s.yaml");
        assertThat(new ScenarioPaths(perf, perf).read("s.yaml")).isEqualTo("../s.yaml");
        assertThat(List.of(
                        "leader-partition", "gone.yaml", top.resolve("s.yaml").toString()))
                .allSatisfy(name -> assertThat(List.of(
                                new ScenarioPaths(perf, top).read(name), new ScenarioPaths(perf, top).written(name)))
                        .containsOnly(name));
    }
}
