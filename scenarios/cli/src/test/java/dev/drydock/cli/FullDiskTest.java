package dev.drydock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that cannot write. A limit of 0 on the size of files acts as a full disk: files can be created, but stay empty. */
@Tag("process")
@EnabledOnOs(OS.LINUX)
class FullDiskTest {
    private static final String DRYDOCK = "drydock() { \"$JAVA\" -XX:-UsePerfData -XX:TieredStopAtLevel=1 "
            + Drydock.class.getName() + " \"$@\"; }; ";

    @TempDir
    private Path inputs;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "drydock run \"$IN/small.yaml\" --out a/b; a/b",
                "drydock new policy mine --out a/b; a/b",
                "echo save mine | drydock play raft; mine.txt",
                "drydock import \"$IN/compose.yaml\" --scenario new.yaml; new.yaml"
            })
    void aFullDiskIsNamedAndNothingIsLeft(String command, String file) throws Exception {
        Files.writeString(inputs.resolve("small.yaml"), "scenario: x\nnodes: { group: { protocol: raft } }\n");
        Files.writeString(inputs.resolve("compose.yaml"), "services: { web: { image: web } }\n");

        Done done = shell("ulimit -f 0; " + command);

        assertThat(done.err()).contains("drydock: cannot write " + file + ": ").contains("free some space");
        assertThat(done.status()).isEqualTo(3);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void outputThatIsLostFailsTheCommand() throws Exception {
        Done done = shell("drydock --version >/dev/full");

        assertThat(done.err()).contains("drydock: cannot write to standard output");
        assertThat(done.status()).isEqualTo(3);
    }

    private Done shell(String command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", DRYDOCK + command)
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .putAll(Map.of(
                        "JAVA",
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                        "CLASSPATH", System.getProperty("java.class.path"),
                        "IN", inputs.toString()));
        Process process = builder.start();
        process.getOutputStream().close();
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Done(process.waitFor(), "", err);
    }
}
