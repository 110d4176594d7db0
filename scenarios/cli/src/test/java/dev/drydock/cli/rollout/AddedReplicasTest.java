package dev.drydock.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of files that need more replicas or take them from a Service, and the names of keys and workloads. */
class AddedReplicasTest {
    private static final String QUOTA =
            "apiVersion: v1\nkind: ResourceQuota\nmetadata: { name: q }\nspec: { hard: { pods: '4' } }\n";

    @TempDir
    private Path folder;

    private static String deployment(String name, int replicas) {
        return """
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: %1$s, namespace: default }
            spec:
              replicas: %2$s
              selector: { matchLabels: { app: %1$s } }
              template:
                metadata: { labels: { app: %1$s }, annotations: { sum: one } }
                spec: { containers: [ { name: main, image: "app:1", resources: { requests: { cpu: 1 } } } ] }
            """.formatted(name, replicas);
    }

    private Done rollout(String first, String second, String... options) throws IOException {
        return Done.drydock(Stream.concat(
                        Stream.of(
                                "rollout",
                                "--trials=1",
                                Files.writeString(folder.resolve("a.yaml"), first)
                                        .toString(),
                                Files.writeString(folder.resolve("b.yaml"), second)
                                        .toString()),
                        Stream.of(options))
                .toArray());
    }

    @Test
    void aQuotaLimitsScaling() throws IOException {
        String old = QUOTA + deployment("web", 3);
        assertThat(rollout(old, QUOTA + deployment("web", 4)).status()).isZero();
        Done stuck = rollout(old, QUOTA + deployment("web", 6));
        assertThat(stuck.status()).isOne();
        assertThat(stuck.out()).containsIgnoringWhitespaces("web gets 4 of 6 replicas", "quota");
    }

    @Test
    void aNewWorkloadGetsTheRoomThatRunningOnesLeave() throws IOException {
        Done done = rollout(deployment("web", 10), deployment("api", 3), "--json");
        assertThat(done.status()).isOne();
        assertThat(done.json().at("/targets/0/shortfalls/0/ready").asInt()).isEqualTo(2);
        assertThat(rollout(deployment("web", 10), deployment("api", 3) + deployment("web", 9))
                        .status())
                .isZero();
    }

    @Test
    void aBrokenReferenceStopsOnlyNewPods() throws IOException {
        String broken =
                deployment("api", 2).replace("resources:", "readinessProbe: { tcpSocket: { port: none } }, resources:");
        assertThat(rollout(deployment("web", 1), broken).out()).containsIgnoringWhitespaces("api gets 0 of 2");
        assertThat(rollout(broken, deployment("web", 1)).out())
                .contains("replicas fit")
                .doesNotContain("Not all");
    }

    @Test
    void wrongMachinesAreRefusedWithoutAnUpdate() throws IOException {
        for (int replicas : new int[] {1, 3}) {
            Done done = rollout(deployment("web", 2), deployment("web", replicas), "--machines=3,cpu=lots");
            assertThat(done.status()).isEqualTo(2);
            assertThat(done.err()).contains("--machines");
        }
    }

    private static String service(String selector) {
        return "---\napiVersion: v1\nkind: Service\nmetadata: { name: front }\nspec: { ports: [ { port: 80 } ], selector: { "
                + selector + " } }\n";
    }

    @Test
    void aServiceMustKeepSomePods() throws IOException {
        String web = deployment("web", 1).replace("{ labels: {", "{ labels: { v: blue,");
        String old = web + service("v: blue");
        Done relabelled = rollout(old, web.replace("blue", "green"));
        assertThat(relabelled.status()).isOne();
        assertThat(relabelled.out())
                .containsIgnoringWhitespaces("Failed: the Service front loses all", "v=blue")
                .doesNotContainPattern("all\\s+replicas\\s+stay\\s+available");
        assertThat(rollout(old, web + service("app: api") + deployment("api", 0), "--json")
                        .json()
                        .at("/targets/0/emptiedServices")
                        .size())
                .isOne();
        for (String harmless : new String[] {
            old.replace("blue", "green"),
            old.replace("replicas: 1", "replicas: 0"),
            service("app: web"),
            web + service("")
        }) {
            assertThat(rollout(old, harmless).status()).as(harmless).isZero();
        }
    }

    @Test
    void swarmNeedsRoomToo() throws IOException {
        String stack =
                "services: { web: { image: a, deploy: { replicas: 2, placement: { max_replicas_per_node: 1 } } } }";
        assertThat(rollout(stack, stack.replace("2", "5"), "--orchestrator=swarm")
                        .out())
                .containsIgnoringWhitespaces("web gets 3 of 5");
    }

    @Test
    void theTemplatesMetadataIsShortOnlyInJson() throws IOException {
        String old = deployment("web", 1);
        String next = old.replace("sum: one", "sum: two");
        assertThat(rollout(old, next).out()).contains("spec.template.metadata.annotations.sum");
        assertThat(rollout(old, next, "--json")
                        .json()
                        .at("/targets/0/workloads/0/keys/0")
                        .asString())
                .isEqualTo("metadata.annotations.sum");
    }

    @Test
    void aNamespaceChoosesAmongNamesakes() throws IOException {
        String web = deployment("web", 1);
        String staging = web.replace("default", "staging");
        assertThat(rollout(web, staging, "--update=staging/web", "--orchestrator=kubernetes")
                        .out())
                .contains("of deployment-web");
        assertThat(rollout(web, staging, "--update=test/web").err())
                .containsIgnoringWhitespaces("deployment-web (staging/web)");
    }
}
