package dev.drydock.raft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.ScriptFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each script with what it causes; {@link ScriptFile#verify} explains how to update them. */
class RaftScriptTest {

    static List<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src", "test", "resources", "scripts"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void happensAsWritten(Path script) throws IOException {
        ScriptFile.verify(new RaftWords(), script);
    }

    @Test
    void anExpectationOfProgressLeavesTheGroupAsItWas(@TempDir Path folder) throws IOException {
        // After an election, one of these timers would be set.
        Path script = Files.writeString(folder.resolve("script.txt"), """
                # regression: Election Safety
                $ group 3
                $ start
                $ expect progress
                $ timeout n1 heartbeat
                $ timeout n2 heartbeat
                $ timeout n3 heartbeat
                """);

        assertThatThrownBy(() -> ScriptFile.verify(new RaftWords(), script)).hasMessageContaining("3 of 3 commands");
    }
}
