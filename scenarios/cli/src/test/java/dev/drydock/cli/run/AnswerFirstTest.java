package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Drydock;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AnswerFirstTest {
    private static final String SCENARIO = """
            scenario: A test
            duration: 1s
            measure: { trials: 2 }
            services:
              api:
                traffic: { arrivals: { poisson: 100/s } }
                work: 1ms
                servers: { count: 2 }
                balancer: { policy: random }
            sweep: { services.api.balancer.policy: [random, jsq] }
            """;

    @TempDir
    Path folder;

    /** Text that was flushed, and whether the files of the run were there at that moment. */
    private record Piece(String text, boolean saved) {}

    private interface Reaction {
        void run() throws IOException;
    }

    private final List<Piece> pieces = new ArrayList<>();

    private Path report() {
        return folder.resolve("out").resolve(RunFolder.REPORT);
    }

    private int drydock(Reaction toFirstPiece, String command, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), SCENARIO);
        StringWriter unflushed = new StringWriter();
        Writer out = new Writer() {
            @Override
            public void write(char[] text, int from, int length) {
                unflushed.write(text, from, length);
            }

            @Override
            public void flush() throws IOException {
                if (!unflushed.getBuffer().isEmpty()) {
                    pieces.add(new Piece(unflushed.toString(), Files.exists(report())));
                    unflushed.getBuffer().setLength(0);
                    if (pieces.size() == 1) {
                        toFirstPiece.run();
                    }
                }
            }

            @Override
            public void close() {}
        };
        Stream<String> words = Stream.of(
                command, file.toString(), "--out", report().getParent().toString());
        return Drydock.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(Writer.nullWriter()))
                .execute(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"run", "compare"})
    void theAnswerComesBeforeTheFilesAndThePathAfterThem(String command) throws IOException {
        assertThat(drydock(() -> {}, command)).isEqualTo(Exit.OK);

        assertThat(pieces).hasSize(2).last().isEqualTo(new Piece("Report: " + report() + "\n", true));
        assertThat(pieces.getFirst().saved()).isFalse();
        assertThat(pieces.getFirst().text()).contains("A test", "checks held").doesNotContain(folder.toString());
    }

    @Test
    @Tag("simulation")
    void jsonNamesTheFolderAndSoWaitsForIt() throws IOException {
        assertThat(drydock(() -> {}, "run", "--json")).isEqualTo(Exit.OK);

        assertThat(pieces).singleElement().matches(Piece::saved);
    }

    @Test
    void noPathFollowsAnAnswerWhoseFilesCannotBeWritten() throws IOException {
        Path out = report().getParent();
        Reaction blocks = () -> {
            Files.move(out, folder.resolve("moved"));
            Files.writeString(out, "a file in the place of the folder");
        };

        assertThat(drydock(blocks, "run")).isEqualTo(Exit.ENVIRONMENT);
        assertThat(pieces).hasSize(1);
        assertThat(pieces.getFirst().text()).contains("checks held").doesNotContain("Report:", "Record:");
    }
}
