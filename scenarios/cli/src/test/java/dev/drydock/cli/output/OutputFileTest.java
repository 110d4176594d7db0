package dev.drydock.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.grade.Labs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OutputFileTest {
    private static final String ROLLOUT = "rollout @compose.yaml --update web --scenario @out.yaml";
    private static final String EXPLORE =
            "explore raft preVote=false mistake=votes-twice --writes 0 --timeouts 2 --save @out.txt";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeInputs() throws IOException {
        write("compose.yaml", "services: { web: { image: 'web:1' } }\n");
        write("h.edn", """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                """);
        write("s.yaml", """
                scenario: Small
                duration: 1s
                nodes: { group: { protocol: raft, count: 1 } }
                workload: { arrivals: { poisson: 10/s } }
                measure: { trials: 1 }
                """);
        Labs.points(folder.resolve("lab"), "", Labs.ONE_LEADER);
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /** A word that begins with an at sign is a path in the test's folder. */
    private Done drydock(String line) {
        return Done.drydock(Stream.of(line.split(" "))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray());
    }

    private Path lastPath(String line) {
        return folder.resolve(line.substring(line.lastIndexOf('@') + 1));
    }

    private void assertRefused(String line, String reason) {
        Done done = drydock(line);
        assertThat(done.status()).as(done.err()).isEqualTo(2);
        assertThat(done.err()).contains(lastPath(line).toString(), reason);
        assertThat(done.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "check @h.edn --junit @pom.xml | <?xml version=\"1.0\"?><project/>",
                "check --no-such-option --junit @pom.xml | <project/>",
                "check @h.edn --html @a.html | <!DOCTYPE html><title>A run – Drydock</title>",
                "replay @s.yaml --out @run --history @a.edn | {:index 0, :time 1, :type :invoke, :process 0}",
                "calibrate @run --out @model.yaml | nodes: {}",
                "grade @lab --gradescope @package.json | {}",
                "grade @lab --autograder @thesis.zip | PK",
                "grade @lab --csv @book.csv | name,grade",
                ROLLOUT + " | scenario: Mine",
                EXPLORE + " | notes"
            })
    void aFileOfTheUsersIsKept(String line, String content) throws IOException {
        Path file = Files.writeString(lastPath(line), content);
        assertRefused(line, "contains something else");
        assertThat(Files.readString(file)).isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check @h.edn --junit @a.xml",
                "check @h.edn --html @a.html",
                "replay @s.yaml --out @run --history @a.edn",
                "grade @lab --gradescope @a.json",
                "grade @lab --csv @a.csv",
                ROLLOUT,
                EXPLORE
            })
    void aCommandCanBeRepeatedAndALinkStays(String line) throws IOException {
        Path link = Files.createSymbolicLink(lastPath(line), Path.of("target"));
        for (int i = 0; i < 2; i++) {
            Done done = drydock(line);
            assertThat(done.status()).as(done.err()).isLessThan(2);
        }
        assertThat(link).isSymbolicLink().isNotEmptyFile();
        assertThat(folder.resolve("target.old")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {ROLLOUT, EXPLORE})
    void anEditedFileIsKept(String line) throws IOException {
        drydock(line);
        Files.writeString(lastPath(line), "# mine\n", StandardOpenOption.APPEND);
        assertRefused(line, "has been edited");
        assertThat(lastPath(line)).content().endsWith("# mine\n");
    }

    @Test
    void aFileWithoutAChecksumIsCopiedUnlessNothingWouldBeLost() throws IOException {
        drydock(ROLLOUT);
        String released = Files.readString(lastPath(ROLLOUT)).replaceFirst("# .*Checksum.*\n", "");
        Path taken = write("out.yaml.old", "mine");
        write("out.yaml", released);
        assertThat(drydock(ROLLOUT).err()).isEmpty();

        write("out.yaml", released + "# mine\n");
        assertThat(drydock(ROLLOUT).status()).isZero();
        assertThat(folder.resolve("out.yaml.old2")).hasContent(released + "# mine\n");
        assertThat(taken).hasContent("mine");
    }

    @Test
    void thePlaceholderOfTheAutograderIsReplaced() throws IOException {
        Path results = write("a.json", "{\"score\": 0, \"output\": \"The grader did not start.\"}\n");
        drydock("grade @lab --gradescope @a.json");
        assertThat(results).content().contains("One leader");
    }

    @Test
    void aFileHasOneUse() throws IOException {
        Path empty = write("empty.edn", "");
        Files.createLink(folder.resolve("link"), empty);
        assertRefused("check @empty.edn --junit @link", "also given as");
        assertRefused("check @h.edn --html @both --junit @both", "also given as --html");
        assertRefused("run @s.yaml --out @run --junit @run/run.json", "the run's folder needs");
        assertRefused("replay @s.yaml --out @run --history @run/trace.jsonl", "the trace");
        assertThat(empty).isEmptyFile();
        assertThat(folder.resolve("both")).doesNotExist();
        assertThat(folder.resolve("run/run.json")).doesNotExist();
    }

    @Test
    void aPageThatWasAnnotatedIsKeptAsACopy(@TempDir Path home) throws IOException {
        Path history = Files.writeString(
                home.resolve("h.edn"),
                "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n");
        Path page = home.resolve("h.html");
        Done.drydock("check", history, "--html", page);
        Done.drydock("check", history, "--html", page);
        assertThat(home.toFile().list()).containsExactlyInAnyOrder("h.edn", "h.html");
        Files.writeString(page, Files.readString(page) + "<p>my note</p>");

        Done.drydock("check", history, "--html", page);

        assertThat(page).content().doesNotContain("my note");
        if (hasAttributes(history)) {
            assertThat(home.resolve("h.html.old")).content().endsWith("<p>my note</p>");
        }
    }

    private static boolean hasAttributes(Path file) {
        try {
            Files.setAttribute(file, "user:test", new byte[1]);
            return true;
        } catch (IOException | UnsupportedOperationException none) {
            return false;
        }
    }
}
