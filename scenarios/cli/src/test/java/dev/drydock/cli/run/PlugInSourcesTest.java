package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plug-ins that {@code --plugin} compiles. */
final class PlugInSourcesTest {
    @TempDir
    private Path folder;

    @Test
    @Tag("simulation")
    void aProjectRunsWithoutItsBuildAndItsRunKeepsTheClasses() throws IOException {
        Path project = folder.resolve("mine");
        Path run = folder.resolve("run");
        assertThat(Done.drydock("new", "policy", "mine", "--out", project).status())
                .isZero();
        Path scenario = project.resolve("scenario.yaml");
        Files.writeString(scenario, Files.readString(scenario).replace("30s", "6s"));

        Done done = Done.drydock("run", scenario, "--plugin", project, "--trials", 1, "--no-report", "--out", run);
        assertThat(done.status()).as(done.err()).isZero();
        assertThat(done.out()).contains("mine");

        Files.move(project, folder.resolve("gone"));
        Done again = Done.drydock("run", run, "--no-report", "--out", folder.resolve("again"));
        assertThat(again.status()).as(again.err()).isZero();
    }

    @Test
    void sourcesWithoutAProviderAreRefused() throws IOException {
        Files.writeString(folder.resolve("Helper.java"), "public class Helper {}");
        Done done = Done.drydock("list", "--plugin", folder);
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("A public class in it must implement");
    }
}
