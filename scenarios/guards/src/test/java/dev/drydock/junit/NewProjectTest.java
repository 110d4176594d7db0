package dev.drydock.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.drydock.cli.Drydock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The projects that {@code drydock new} makes compile, and their tests pass. */
@Tag("process")
class NewProjectTest {

    @ParameterizedTest
    @CsvSource({"protocol, chain-replication, ChainReplication", "policy, least-busy, LeastBusy"})
    void theTestsOfANewProjectPass(String kind, String name, String ofClass, @TempDir Path folder) throws Exception {
        Path project = folder.resolve(name);
        int status = Drydock.commandLine()
                .setOut(new PrintWriter(new StringWriter()))
                .execute("new", kind, name, "--package", "com.example.lab", "--out", project.toString());
        assertThat(status).isZero();
        // The default number of schedules takes seconds.
        Path test = project.resolve("src/test/java/com/example/lab/" + ofClass + "Test.java");
        String contract = "new ProtocolContract<>(new " + ofClass + "Provider())";
        Files.writeString(test, Files.readString(test).replace(contract, contract + ".withSchedules(50)"));

        Path classes = compiled(project);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            var results = EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(loader.loadClass("com.example.lab." + ofClass + "Test")))
                    .execute();
            assertThat(results.allEvents().failed().stream()
                            .map(event -> event.getRequiredPayload(TestExecutionResult.class)))
                    .isEmpty();
            assertThat(results.testEvents().succeeded().count()).isGreaterThan(6);
        }
    }

    /** Compiles all sources into a folder that also contains the resources and the scenario. */
    private static Path compiled(Path project) throws IOException {
        Path classes = project.resolve("target/classes");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-Xlint:all,-path,-classfile", "-Werror", "-d", classes.toString()));
        try (Stream<Path> files = Files.walk(project.resolve("src"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        ByteArrayOutputStream problems = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler().run(null, problems, problems, arguments.toArray(String[]::new));
        assertThat(status).as(problems.toString(StandardCharsets.UTF_8)).isZero();
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        try (Stream<Path> files = Files.list(project.resolve("src/main/resources/META-INF/services"))) {
            for (Path file : files.toList()) {
                Files.copy(file, services.resolve(file.getFileName()));
            }
        }
        Files.copy(project.resolve("scenario.yaml"), classes.resolve("scenario.yaml"));
        return classes;
    }
}
