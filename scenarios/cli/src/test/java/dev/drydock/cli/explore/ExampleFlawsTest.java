package dev.drydock.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The published flaw of each example is found, and its script passes once the switch is off. */
class ExampleFlawsTest {
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"abd, writeBack=false, 7", "chain-replication, reads=any, 3"})
    void theFlawIsFoundAndMended(String protocol, String flaw, int steps, @TempDir Path folder) throws IOException {
        Path script = folder.resolve("bug.txt");
        Done found = Done.drydock("explore", protocol, flaw, "--reads", "2", "--jobs", "1", "--save", script);
        assertThat(found.status()).isEqualTo(1);
        assertThat(found.out()).contains("breaks Linearizable Reads after " + steps + " steps");
        assertThat(Done.drydock("play", script, "--check").status()).isEqualTo(1);

        Files.writeString(script, Files.readString(script).replace(" " + flaw, ""));
        assertThat(Done.drydock("play", script, "--check").status()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"abd", "chain-replication"})
    @Tag("simulation")
    void withoutItTheSameSearchPasses(String protocol) {
        Done done = Done.drydock("explore", protocol, "--reads", "2");
        assertThat(done.status()).as(done.out()).isZero();
    }
}
