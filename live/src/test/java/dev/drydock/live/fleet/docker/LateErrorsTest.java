package dev.drydock.live.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.load.HttpDouble;
import dev.drydock.live.load.HttpDouble.Answer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Engines that answer with the status 200, and report an error in the body. */
class LateErrorsTest {
    private static final String PROGRESS = "{\"stream\":\"Loading layer\"}\r\n";
    private static final String FULL = "{\"errorDetail\":{\"message\":\"disk full\"},\"error\":\"disk full\"}\r\n";
    private static final Answer NO_IMAGE = Answer.of(404, "{\"message\":\"No such image\"}");

    @TempDir
    private Path folder;

    /** Uses an engine on which everything succeeds, except that it gives these answers, by path. */
    private static void with(Map<String, Answer> answers, Consumer<DockerEngine> use) {
        try (HttpDouble docker = new HttpDouble(call -> {
                    String path = call.path().replaceFirst("\\?.*", "");
                    return answers.getOrDefault(path, usual(path));
                });
                DockerEngine engine = DockerEngine.connect("tcp://" + docker.address())) {
            use.accept(engine);
        }
    }

    private static Answer usual(String path) {
        return Answer.of(
                200,
                switch (path) {
                    case "/containers/json", "/networks" -> "[]";
                    case "/containers/c/wait" -> "{\"StatusCode\":0,\"Error\":null}";
                    default -> "{\"Id\":\"c\"}";
                });
    }

    private String load(DockerEngine engine) {
        try {
            return RuntimeImage.load(engine, Files.writeString(folder.resolve("image.tar"), "an image"), "base");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addLayer(DockerEngine engine) {
        new ImageLayer("base", "program:1", "program", List.of("true"))
                .make(engine, new ByteArrayInputStream(new byte[1]));
    }

    private static String frame(int stream, String line) {
        return "" + (char) stream + "\0\0\0\0\0\0" + (char) (line.length() + 1) + line + "\n";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FULL,
                PROGRESS + PROGRESS + FULL,
                "{\"error\":\"disk full\"}",
                "{\"errorDetail\":{\"message\":\"disk full\"}}"
            })
    void aFailedLoadIsReportedInTheWordsOfTheEngine(String body) {
        with(
                Map.of("/images/load", Answer.of(200, body), "/images/base/json", NO_IMAGE),
                engine -> assertThatThrownBy(() -> load(engine))
                        .isInstanceOf(FleetException.class)
                        .hasMessage("Docker could not load the image base: disk full"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", PROGRESS + PROGRESS, "{\"stream\":\"error\",\"error\":\"\"}", "Loaded image: base"})
    void progressIsNoError(String body) {
        with(
                Map.of("/images/load", Answer.of(200, body)),
                engine -> assertThat(load(engine)).isEqualTo("c"));
    }

    @Test
    @Tag("simulation")
    void anImageThatIsMissingWithoutAnErrorIsReported() {
        with(Map.of("/images/base/json", NO_IMAGE, "/images/program:1/json", NO_IMAGE), engine -> {
            assertThatThrownBy(() -> load(engine))
                    .isInstanceOf(FleetException.class)
                    .hasMessageStartingWith("Docker must have the image base after creating it");
            assertThatThrownBy(() -> addLayer(engine))
                    .isInstanceOf(FleetException.class)
                    .hasMessageStartingWith("Docker must have the image program:1 after creating it");
        });
    }

    @Test
    void aFailedCommitIsReported() {
        with(
                Map.of("/commit", Answer.of(200, FULL)),
                engine -> assertThatThrownBy(() -> addLayer(engine))
                        .isInstanceOf(FleetException.class)
                        .hasMessage("Docker could not create the image program:1: disk full"));
    }

    @Test
    void aFailedWaitIsReported() {
        with(
                Map.of("/containers/c/wait", Answer.of(200, "{\"StatusCode\":-1,\"Error\":{\"Message\":\"lost\"}}")),
                engine -> assertThatThrownBy(() -> addLayer(engine))
                        .isInstanceOf(FleetException.class)
                        .hasMessage("Docker could not prepare program:1: lost"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/build?t=a", "/images/create?fromSrc=-", "/v1.41/images/a/b/push"})
    void otherWorkOnImagesIsCheckedToo(String path) {
        with(
                Map.of(path.replaceFirst("\\?.*", ""), Answer.of(200, PROGRESS + FULL)),
                engine -> assertThatThrownBy(() -> engine.call("work", () -> engine.post(path, Map.of())))
                        .hasMessage("Docker could not work: disk full"));
    }

    @Test
    void anErrorInALogIsNotTakenForOutput() {
        with(
                Map.of("/containers/c/logs", Answer.of(200, frame(2, "a line") + frame(3, "Error grabbing logs"))),
                engine -> assertThatThrownBy(
                                new DockerProcess(engine, "n1", new DockerProcess.Place("c", "net", ""))::lastErrors)
                        .isInstanceOf(FleetException.class)
                        .hasMessage("Docker could not read the error output of n1: Error grabbing logs"));
    }

    @Test
    @Tag("simulation")
    void outputThatLooksLikeAnErrorIsOutput() {
        String log = frame(2, "\3") + frame(2, FULL.strip());
        with(
                Map.of("/containers/c/logs", Answer.of(200, log)),
                engine -> assertThat(new ContainerOutput(engine, "c").lastErrors())
                        .containsExactly("\3", FULL.strip()));
    }
}
