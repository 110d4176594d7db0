package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a live run cannot do is an error of the input, and is found before anything starts. */
class LiveRefusalsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --simulated-trials=0                                    | --simulated-trials must be at least 1, not 0
            --set=measure.warmup=auto                               | do not support measure.warmup: auto
            --set=services.api.servers.discipline=processor-sharing | must be fifo, lifo or priority
            """)
    void isRefusedAtOnce(String option, String sentence) throws IOException {
        Path scenario = Files.writeString(folder.resolve("small.yaml"), """
                scenario: Small
                duration: 2s
                services: { api: { traffic: { arrivals: { poisson: 5/s } }, balancer: { policy: random } } }
                """);

        Done done = drydock("live", scenario, "--fleet", "local", "--out", folder.resolve("out"), option);

        assertThat(done.status()).as(done.err()).isEqualTo(2);
        assertThat(done.err()).containsIgnoringWhitespaces(sentence).doesNotContain("starting");
        assertThat(folder.resolve("out")).doesNotExist();
    }
}
