package dev.drydock.lab.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ContainersTest {
    private static final String SHOP = """
        services:
          web:
            image: nginx
            deploy: { replicas: 3, resources: { reservations: { cpus: "2", memory: 1G } } }
          db:
            image: postgres:latest
        """;

    @TempDir
    private Path folder;

    private Containers containers;

    @BeforeEach
    void open() {
        containers = new Containers(folder, Protocols.builtIn());
    }

    private static String files(Object... namesAndTexts) {
        return JsonText.inScript(JsonMap.of(namesAndTexts));
    }

    private static JsonNode tree(String answer) {
        return JsonMapper.shared().readTree(answer);
    }

    private static List<String> messages(String answer) {
        JsonNode errors = tree(answer).get("errors");
        return errors.valueStream()
                .map(each -> each.get("file").asString() + ":"
                        + each.get("line").asInt() + ": " + each.get("message").asString())
                .toList();
    }

    @Test
    @Tag("simulation")
    void answersNameWhatTheyIgnore() {
        String given = files("compose.yaml", "services: { db: { image: a:1, provider: { type: cloud } } }");
        for (String answer : List.of(containers.lint(given, "{}"), containers.place(given, "{}"))) {
            assertThat(tree(answer).get("warnings").get(0).asString()).startsWith("This ignores 'provider' of db");
        }
    }

    @Test
    void lintSaysWhereAndWhatInstead() {
        JsonNode answer = tree(containers.lint(files("compose.yaml", SHOP), "{}"));
        assertThat(answer.get("errors")).isEmpty();
        JsonNode found = answer.get("found").get(0);
        assertThat(found.get("file").asString()).isEqualTo("compose.yaml");
        assertThat(found.get("line").asInt()).isEqualTo(3);
        assertThat(found.get("instead").asString()).isEqualTo("image: nginx:VERSION");
        assertThat(answer.get("text").asString())
                .startsWith("compose.yaml:3:5 latest-tag")
                .contains("\n\ncompose.yaml:")
                .doesNotContain(folder.toString());
    }

    @Test
    void placesOnTheChosenMachines() {
        JsonNode answer = tree(containers.place(
                files("compose.yaml", SHOP), "{\"machines\": \"2,2,8GiB\", \"needs\": \"0.25,256MiB\"}"));
        JsonNode swarm = answer.get("placements").get(0);
        assertThat(swarm.get("policy").asString()).isEqualTo("swarm");
        assertThat(swarm.get("containers")).hasSize(4);
        assertThat(swarm.get("pending").asInt()).isPositive();
        assertThat(answer.get("notes").toString())
                .contains("each container of db needs 0.25 cores, 256 MiB, or its limits")
                .doesNotContain("--each");
        assertThat(answer.get("html").asString()).contains("swarm").doesNotContain("--each", "or its limits");
    }

    @Test
    void theScenarioOfAnUpdateLiesBesideTheFiles() {
        String given = files("shop/compose.yaml", SHOP);
        JsonNode answer = tree(containers.rollout(given, "{\"machines\": 5}"));
        assertThat(answer.get("update").asString()).isEqualTo("web");
        ScenarioText scenario = new ScenarioText(
                folder.resolve("scenario.yaml").toString(),
                answer.get("scenario").asString());
        assertThat(new ScenarioLoader(Protocols.builtIn())
                        .load(scenario, List.of())
                        .variants())
                .hasSize(3);
        assertThat(messages(containers.rollout(given, "{\"update\": \"wbe\"}")))
                .containsExactly(":0: unknown workload 'wbe'; the files have web, db; did you mean 'web'?");
    }

    @Test
    @Tag("simulation")
    void filesCanNameEachOther() {
        String web = "services: { web: { extends: { file: base.yaml, service: base }, env_file: web.env } }";
        String base = "services: { base: { image: \"nginx:${TAG}\" } }";
        JsonNode answer = tree(
                containers.lint(files("web.yaml", web, "base.yaml", base, ".env", "TAG=1.27", "web.env", ""), "{}"));
        assertThat(answer.get("workloads").valueStream().map(JsonNode::asString))
                .containsExactly("web");
        assertThat(messages(containers.lint(files("web.yaml", web), "{}")))
                .containsExactly("web.yaml:1: no such file: 'base.yaml'");
    }

    @Test
    void errorsAreSentences() {
        assertThat(messages(containers.lint(files("a.yaml", "services:\n  web: { image: 'a }\n"), "{}")))
                .containsExactly("a.yaml:2: the quote that opens here is not closed");
        assertThat(messages(containers.place(files(), "{}")))
                .containsExactly(":0: add a Compose file or a Kubernetes manifest");
        assertThat(messages(containers.place(files("../a.yaml", SHOP), "{}")))
                .containsExactly(":0: '../a.yaml' must be the name of a file, without '..'");
        assertThat(messages(containers.place(files("a.yaml", SHOP), "{\"needs\": \"much\"}")))
                .containsExactly(
                        ":0: needs much must be the CPU,MEMORY needs of one container, such as needs 0.25,256MiB");
        assertThat(messages(containers.lint(files("a.yaml", SHOP), "{\"machines\": \"x\"}")))
                .singleElement()
                .asString()
                .startsWith(":0: machines x: ")
                .doesNotContain("--");
    }

    @Test
    void textsStayAsTheyAre() {
        String image = "registry.io" + folder + "/<b>\u007f\ud83d\udea2";
        JsonNode answer =
                tree(containers.lint(files("a.yaml", "services: { web: { image: \"" + image + "\" } }"), "{}"));
        assertThat(answer.toString()).contains(image);
    }

    @Test
    void largeFilesAreLeftToTheCommandLine() {
        String large = files("compose.yaml", SHOP + "# more\n".repeat(150_000));

        assertThat(messages(containers.lint(large, "{}")))
                .containsExactly(
                        ":0: all files together must be smaller than 1 MB here, not 1.2 MB; the command line has no"
                                + " such limit: drydock lint FILE ...");
    }
}
