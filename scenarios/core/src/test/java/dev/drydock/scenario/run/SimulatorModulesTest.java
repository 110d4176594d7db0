package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimulatorModulesTest {
    /** A change in a module that is left out would get the stored trials of the code before it. */
    @Test
    void everyModuleOfTheSimulatorIsPartOfATrialsName() throws IOException {
        List<Path> sources;
        try (Stream<Path> folders = Files.walk(Path.of("../../sim-core"), 1)) {
            sources = folders.filter(folder -> !folder.endsWith("testing"))
                    .map(folder -> folder.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList();
        }
        assertThat(sources)
                .hasSizeGreaterThan(1)
                .allMatch(
                        folder -> SimulatorModules.classes().stream()
                                .anyMatch(type -> Files.exists(
                                        folder.resolve(type.getName().replace('.', '/') + ".java"))),
                        "has a class in SimulatorModules");
    }
}
