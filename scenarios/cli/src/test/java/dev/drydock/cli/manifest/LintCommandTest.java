package dev.drydock.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.lint.Level;
import dev.drydock.manifest.lint.LintProblem;
import dev.drydock.manifest.lint.LintText;
import dev.drydock.manifest.lint.LintedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class LintCommandTest {
    private static final String GOOD = "services:\n  web:\n    image: nginx:1.27\n";

    private Done done;

    @TempDir
    private Path folder;

    private int lint(String text, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), text);
        List<Object> arguments = new ArrayList<>(List.of("lint", file));
        arguments.addAll(List.of(options));
        done = Done.drydock(arguments.toArray());
        return done.status();
    }

    @Test
    void nothingFoundIsStatus0() throws IOException {
        assertThat(lint(GOOD)).isZero();
        assertThat(done.out()).isEqualTo("no problems found in 1 workload\n");
    }

    @Test
    void whatIsFoundSaysWhereAndWhatInstead() throws IOException {
        assertThat(lint(GOOD.replace(":1.27", ""))).isZero();
        assertThat(done.out())
                .startsWith(folder.resolve("compose.yaml") + ":3:5 latest-tag (advice)\n    web: the image 'nginx' has")
                .contains("\n    instead: image: nginx:VERSION\n")
                .endsWith("\n1 piece of advice in 1 workload\n");
    }

    @Test
    void servicesAtTheTopHavePlacesToo() throws IOException {
        assertThat(lint("web:\n  build: .\ncache:\n  image: redis\n")).isZero();
        assertThat(done.out())
                .startsWith(
                        folder.resolve("compose.yaml") + ":4:3 latest-tag (advice)\n    cache: the image 'redis' has")
                .endsWith("\n1 piece of advice in 2 workloads\n");
    }

    @Test
    void machinesAreOnTheCommandLine() throws IOException {
        String two = GOOD + "    deploy: { replicas: 2, resources: { reservations: { memory: 600M } } }\n";
        assertThat(lint(two, "--machines", "1,1,1GiB", "--json")).isEqualTo(1);
        JsonNode found = JsonMapper.shared().readTree(done.out()).get("found");
        assertThat(found).hasSize(1);
        assertThat(found.get(0).get("rule").asString()).isEqualTo("does-not-fit");
        assertThat(found.get(0).get("level").asString()).isEqualTo("error");
        assertThat(found.get(0).get("line").asInt()).isEqualTo(4);
        assertThat(lint(two, "--machines", "2,1,1GiB,2")).isZero();
        assertThat(lint(two, "--machines", "a few")).isEqualTo(2);
        assertThat(done.err()).contains("such as --machines 3,4,8GiB");
    }

    @Test
    void aFileThatIsWrongIsStatus2() throws IOException {
        assertThat(lint("services:\n  web:\n    imgae: nginx\n")).isEqualTo(2);
        assertThat(done.err()).contains("compose.yaml:3:5").contains("image");
    }

    @Test
    void whatTheTargetRefusesIsStatus2() throws IOException {
        String limited = GOOD + "    mem_limit: 512m\n    deploy: { resources: { reservations: { memory: 512m } } }\n";
        assertThat(lint(limited)).isZero();
        assertThat(lint(limited, "--target", "compose")).isZero();
        assertThat(lint(limited, "--target", "swarm")).isEqualTo(2);
        assertThat(done.out()).isEmpty();
        assertThat(done.err())
                .isEqualTo(
                        folder.resolve("compose.yaml") + ":4:5: services.web.mem_limit: docker stack deploy has no key"
                                + " 'mem_limit' here: write deploy.resources.limits.memory\n");
        assertThat(lint(limited, "--target", "kubernetes")).isEqualTo(2);
        assertThat(done.err()).contains("kubectl apply does not accept Compose files");
        assertThat(lint(limited, "--target", "nomad")).isEqualTo(2);
        assertThat(done.err()).contains("nomad").contains("swarm");
    }

    @Test
    void whatTheTargetIgnoresIsAWarning() throws IOException {
        String host = GOOD
                + "    network_mode: host\n"
                + "    container_name: web\n"
                + "    healthcheck: { test: [ CMD, a ], start_period: 9s }\n";
        assertThat(lint(host)).isZero();
        assertThat(lint(host, "--target", "swarm")).isEqualTo(1);
        assertThat(done.out())
                .contains(":4:5 ignored-by-target (warning)\n    web: docker stack deploy ignores network_mode\n")
                .contains(":5:5 ignored-by-target (advice)\n    web: docker stack deploy ignores container_name\n");
        assertThat(lint(
                        GOOD + "    deploy: { placement: { constraints: [ node.role == worker ] } }\n",
                        "--target",
                        "compose"))
                .isZero();
        assertThat(done.out()).contains("docker compose up ignores deploy.placement");
    }

    @Test
    void namesInFilesStayText() throws IOException {
        assertThat(lint("services: { web: { image: a, \"k\\e[31m%s\\n<b>\": 1 } }"))
                .isEqualTo(2);
        assertThat(done.err())
                .contains("web.k\\u001b[31m%s\\u000a<b>: unknown key")
                .hasLineCount(1);
        LintProblem problem = new LintProblem("rule", Level.ERROR, "file", 1, 1, "web", "a\u001b[2J@|red b|@", "b");
        Imported nothing = Imported.empty(Imported.Origin.COMPOSE, List.of());
        assertThat(LintText.of(new LintedFiles(nothing, List.of(problem), List.of()), 100))
                .contains("web: a\\u001b[2J@|red b|@\n");
    }

    @Test
    void theRulesAreListed() throws IOException {
        assertThat(lint(GOOD, "--rules")).isZero();
        assertThat(done.out()).contains("quorum-in-one-zone (warning)").contains("source: ");
    }
}
