package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is refused before Spark starts; the module {@code scenarios/spark} tests the rest. */
class EngineOptionsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "run elections-lan --master local; add --engine spark",
                "compare elections-lan --engine local --master local; add --engine spark",
                "run elections-lan --engine spark --trial 2; --trial does not apply to Spark",
                "run elections-lan --engine spark --merge shards; --merge does not apply to Spark",
                "run elections-lan --engine flink; spark"
            })
    void optionsWithoutEffectAreRefused(String command, String message) {
        Done done = Done.drydock((Object[]) command.split(" ", -1));

        assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(done.err()).contains(message);
    }

    @Test
    void aMissingOrOldSparkIsNamedWithItsRemedy() throws IOException {
        assertRefused(Map.of(), "SPARK_HOME is not set");
        Map<String, String> home = Map.of("SPARK_HOME", folder.toString());
        assertRefused(home, "has no spark-core jar");
        Files.createFile(Files.createDirectory(folder.resolve("jars")).resolve("spark-core_2.12-3.5.1.jar"));
        assertRefused(home, "Spark 4 or newer, not 3.5.1");
    }

    private static void assertRefused(Map<String, String> environment, String message) {
        ScenarioRun run =
                ScenarioRun.of(new ScenarioText("a.yaml", "{ scenario: A, nodes: { group: { protocol: raft } } }"));

        assertThatThrownBy(() -> new SparkLoader(environment).open(run, Optional.of("local"), note -> {}))
                .isInstanceOf(EnvironmentException.class)
                .hasMessageContainingAll(message, "set SPARK_HOME to its folder");
    }
}
