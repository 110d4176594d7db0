package dev.drydock.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ImportCommandTest {
    @TempDir
    private Path folder;

    private static Done run(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("import"));
        words.addAll(List.of(arguments));
        return Done.drydock(words.toArray());
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private Path shop() throws IOException {
        return write("shop.yaml", """
            services:
              web:
                image: "shop/web:${TAG:-1}"
                environment: { A: b }
                ports: ["80:8080"]
                replicas: 3
                deploy: { resources: { limits: { cpus: "0.50", memory: 512M }, reservations: { cpus: "0.25" } } }
              debug: { image: gdb, profiles: [debug], environment: { A: b } }
            """);
    }

    @Test
    void printsWhatWasReadAndWhatWasNot() throws IOException {
        Path file = shop();

        Done result = run(file, "--env", "TAG=2");

        assertThat(result.status()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out().replace(folder + "/", "")).isEqualTo("""
            shop.yaml: Compose, 1 workload

            workload   kind         replicas   image        cpu        memory     ports
            web        replicated   3          shop/web:2   0.25/0.5   -/512MiB   8080
            cpu and memory: request / limit

            1 warning:
              shop.yaml:6:5: services.web.replicas: 'replicas' is not valid here; it is read as deploy.replicas

            not used:
              'environment' is not simulated: lines 4, 8
              the service belongs to the profile debug, which is not active (--profile): line 8
            """);
    }

    @Test
    void profilesAndJson() throws IOException {
        Done result = run(shop(), "--profile", "debug", "--json");

        JsonNode json = JsonMapper.shared().readTree(result.out());
        assertThat(json.get("origin").asString()).isEqualTo("compose");
        assertThat(json.get("accepted").asBoolean()).isTrue();
        assertThat(json.get("workloads").size()).isEqualTo(2);
        assertThat(json.at("/workloads/0/containers/0/limits/memory").asLong()).isEqualTo(512L << 20);
        assertThat(json.at("/findings/0/line").asInt()).isEqualTo(4);
    }

    @Test
    void errorsHaveTheirPlaceAndStatus2() throws IOException {
        Done result =
                run(write("bad.yaml", "services:\n  web:\n    imgae: x\n"), "--scenario", folder.resolve("out.yaml"));

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err())
                .contains("bad.yaml:3:5: services.web.imgae: unknown key 'imgae'; did you mean 'image'?");
        assertThat(folder.resolve("out.yaml")).doesNotExist();
    }

    @Test
    void kubernetesManifestsAreToldApartByWhatStandsInThem() throws IOException {
        Path pod = write("pod.yaml", """
            apiVersion: v1
            kind: Pod
            metadata: { name: one }
            spec: { containers: [{ name: one, image: nginx }] }
            """);

        assertThat(run(pod).out()).contains("Kubernetes, 1 workload").contains("one");
        assertThat(run(pod, shop()).err()).contains("a Compose file cannot be combined with Kubernetes manifests");
        assertThat(run(pod, shop()).status()).isEqualTo(2);
    }

    @Test
    void writesAScenarioThatRefersToTheFilesAndNeverOverOne() throws IOException {
        Path out = folder.resolve("run.yaml");

        assertThat(run(shop(), "--scenario", out).status()).isZero();

        assertThat(Files.readString(out))
                .contains("compose: shop.yaml")
                .contains("orchestrator: swarm")
                .contains("count: 3")
                .contains("start: 500ms");
        Done again = run(shop(), "--scenario", out);
        assertThat(again.status()).isEqualTo(2);
        assertThat(again.err()).contains("already exists");
    }

    @Test
    void theScenarioShowsAStartAndUpdates() throws IOException {
        Path file = write("shop.yaml", """
            services:
              web: { build: ., depends_on: { migrate: { condition: service_completed_successfully } } }
              migrate: { build: ., depends_on: { db: { condition: service_healthy } } }
              db: { image: postgres:16, healthcheck: { test: [CMD, pg_isready], interval: 5s } }
              none: { image: a, scale: 0 }
            """);
        Path out = folder.resolve("run.yaml");
        assertThat(run(file, "--scenario", out).status()).isZero();

        Done result = Done.drydock("run", out, "--out", folder.resolve("runs"));

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.out())
                .containsPattern("(?s)update time\ndb +1\\.84 s .*\nmigrate +6\\.84 s .* 100 % .*–\nweb +12\\.8 s ")
                .contains("✓ complete")
                .doesNotContain("none");
    }

    /** Machines have the names, labels and sizes that the files ask for. */
    @Test
    @Tag("simulation")
    void everythingFindsAPlace() throws IOException {
        Path file = write("stack.yaml", """
            services:
              a: { image: a, deploy: { placement: { constraints: [ node.labels.disk == ssd ] } } }
              b: { image: a, deploy: { placement: { constraints: [ node.labels.disk == hdd ] } } }
              c: { image: a, deploy: { placement: { constraints: [ node.hostname == big ] } } }
              d: { image: a, deploy: { resources: { reservations: { cpus: '20', memory: 300G } } } }
            """);
        Path out = folder.resolve("run.yaml");
        run(file, "--scenario", out);

        assertThat(Done.drydock("run", out, "--out", folder.resolve("runs")).status())
                .isZero();
        assertThat(Files.readString(out)).contains("name: big").contains("disk: hdd");
    }

    @Test
    @Tag("simulation")
    void whatFindsNoPlaceIsSaid() throws IOException {
        Path file = write(
                "a.yaml",
                "services: { a: { image: a, deploy: { replicas: 4, placement: { max_replicas_per_node: 1 } } } }");
        Path out = folder.resolve("run.yaml");
        run(file, "--scenario", out);

        Done result = Done.drydock("run", out, "--out", folder.resolve("runs"));

        assertThat(result.status()).isEqualTo(1);
        String missing = "a never had all replicas serving: at most 3 of 4";
        String[] answerAndDetails = result.out().split("\n\n", 2);
        assertThat(answerAndDetails[0]).containsOnlyOnce(missing);
        assertThat(answerAndDetails[1]).containsOnlyOnce(missing).contains("is pending: no suitable");
    }

    @Test
    void withoutAWorkloadThereIsNoScenario() throws IOException {
        Path map = write("map.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n");

        assertThat(run(map, "--scenario", folder.resolve("out.yaml")).status()).isEqualTo(2);
        assertThat(folder.resolve("out.yaml")).doesNotExist();
    }

    @Test
    void missingFilesAndWrongOptionsAreSentences() {
        assertThat(run(folder.resolve("none.yaml")).status()).isEqualTo(2);
        assertThat(run(folder.resolve("none.yaml")).err()).contains("no such file");
        assertThat(run(folder, "--env", "X").err()).contains("--env X: expected KEY=VALUE");
    }
}
