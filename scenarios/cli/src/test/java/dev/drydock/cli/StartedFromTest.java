package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run that was started in another working folder finds the files that its scenario names. */
class StartedFromTest {
    @TempDir
    private Path temp;

    private Path project;
    private Path run;

    @BeforeEach
    void runScenarioBesideItsComposeFile() throws IOException {
        project = temp.resolve("project");
        run = project.resolve("runs/shop-1");
        Path scenario = project.resolve("plans/shop.yaml");
        Files.createDirectories(scenario.getParent());
        Files.writeString(scenario.resolveSibling("compose.yaml"), "services: { shop: { image: shop } }");
        Files.writeString(scenario, """
                scenario: A shop
                duration: 5s
                machines: { cpu: 2 }
                nodes: { orchestrator: compose, compose: compose.yaml }
                measure: { trials: 1 }
                """);
        assertThat(drydock("run", scenario, "--out", run, "--no-report").status())
                .isZero();
        // As if the working folder had been that of the project.
        edit("\"file\": \".*?\"", "\"file\": \"plans/shop.yaml\"");
        edit("\"startedFrom\": \".*?\"", "\"startedFrom\": \"../..\"");
    }

    private void edit(String pattern, String replacement) throws IOException {
        Path record = run.resolve("run.json");
        String before = Files.readString(record);
        String after = before.replaceFirst(pattern, Matcher.quoteReplacement(replacement));
        assertThat(after).isNotEqualTo(before);
        Files.writeString(record, after);
    }

    @Test
    void replayFindsThem() {
        assertThat(drydock("replay", run).out()).contains("as recorded");
    }

    @Test
    void soItDoesWhenTheProjectHasMoved() throws IOException {
        Path moved = Files.move(project, temp.resolve("moved"));

        assertThat(drydock("replay", moved.resolve("runs/shop-1")).out()).contains("as recorded");
    }

    @Test
    void soItDoesForRecordsThatDoNotSayWhereTheyWereStarted() throws IOException {
        edit(",\\s*\"startedFrom\": \".*?\"", "");

        assertThat(drydock("replay", run).out()).contains("as recorded");
    }

    @Test
    void runAgainNamesWhatIsThereFromHere() throws IOException {
        Path again = temp.resolve("again");

        assertThat(drydock("run", run, "--out", again, "--quiet")).isEqualTo(new Done(0, "", ""));

        assertThat(drydock("replay", again).out()).contains("as recorded");
        assertThat(Files.readString(again.resolve("run.json"))).contains("\"command\": \"drydock run " + run + "\"");
    }

    @Test
    void theFolderAloneIsEnough() throws IOException {
        Path moved = Files.move(run, temp.resolve("alone"));
        FileTree.remove(project);

        assertThat(drydock("replay", moved).out()).contains("as recorded");
        assertThat(drydock("validate", moved).status()).isZero();
    }
}
