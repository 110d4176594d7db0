package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.testing.Rewrite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the errors of wrong scenario files, {@code mistakes/*.yaml}, with the reviewed files beside them. */
class MistakesTest {
    private static final Path FOLDER = Path.of("src/test/resources/mistakes");
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());
    private static final String CORRECT = "scenario: x\nnodes: { group: { protocol: raft } }\n";

    static Stream<Path> wrongFiles() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file -> !file.toString().endsWith(".txt")).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("wrongFiles")
    void saysWhatIsWrong(Path file) throws IOException {
        String name = file.getFileName().toString();
        Mistakes mistakes = wrong(new ScenarioText(name, Files.readString(file)), List.of());

        Rewrite.compare(FOLDER.resolve(name.replaceAll("\\..*", ".txt")), mistakes.text());
    }

    @Test
    void aLargeFileIsRefusedWithoutReadingAllOfIt(@TempDir Path folder) throws IOException {
        assertThat(reading(folder, "# comment\n".repeat(1 << 20).getBytes(StandardCharsets.UTF_8)))
                .contains("too large");
    }

    @Test
    void aFileThatIsNotThereSuggestsItsNeighbour(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("leader-crash.yaml"), CORRECT);

        Mistakes mistakes =
                catchThrowableOfType(Mistakes.class, () -> ScenarioText.read(folder.resolve("leader-crush.yaml")));

        assertThat(mistakes.text()).contains("no such file; did you mean").contains("leader-crash.yaml");
    }

    @Test
    void aCodeBlockOfMarkdownIsReadWithItsLines(@TempDir Path folder) throws IOException, Mistakes {
        Path file = Files.writeString(folder.resolve("x.yaml"), "\n```yaml\nscenario: x\nduration: 1\n```\n\n");

        ScenarioText text = ScenarioText.read(file);

        assertThat(text.text()).isEqualTo("\n\nscenario: x\nduration: 1\n");
        assertThat(wrong(text, List.of()).text()).contains("x.yaml:4:11: duration:");
    }

    @Test
    void aFolderIsNoScenario(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("x.yaml"), CORRECT);

        Mistakes mistakes = catchThrowableOfType(Mistakes.class, () -> ScenarioText.read(folder));

        assertThat(mistakes.text()).contains("it is a folder; name a file in it, such as x.yaml");
    }

    @Test
    void settingsOfTheCommandLineAreNamedAsSuch() throws Mistakes {
        Mistakes mistakes = wrong(
                new ScenarioText("x.yaml", CORRECT),
                List.of(Setting.parse("nodes.raft.heartbeat=5"), Setting.parse("nodes.raft.preVot=true")));

        assertThat(mistakes.text()).isEqualTo("""
            --set nodes.raft.heartbeat=5: nodes.raft.heartbeat: a duration needs a unit; did you mean 5ms or 5s?

            --set nodes.raft.preVot=true: nodes.raft.preVot: unknown key; did you mean 'preVote'?

            2 errors on the command line
            """);
    }

    @Test
    void aSettingCannotGoThroughAValue() throws Mistakes {
        Mistakes mistakes = wrong(new ScenarioText("x.yaml", CORRECT), List.of(Setting.parse("scenario.y=3")));

        assertThat(mistakes.text()).contains("--set scenario.y=3: scenario.y: there is no 'y' to set");
    }

    private static String reading(Path folder, byte[] bytes) throws IOException {
        Path file = folder.resolve("x.yaml");
        Files.write(file, bytes);
        return catchThrowableOfType(Mistakes.class, () -> ScenarioText.read(file))
                .text();
    }

    private static Mistakes wrong(ScenarioText text, List<Setting> settings) {
        Mistakes mistakes = catchThrowableOfType(Mistakes.class, () -> LOADER.load(text, settings));
        assertThat(mistakes).as("errors in " + text.name()).isNotNull();
        return mistakes;
    }
}
