package dev.drydock.cli.place;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code drydock place} says which policies break the rules of the files. */
class HardRulesTest {
    private static final String APART = "affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution:"
            + " [ { topologyKey: %s, labelSelector: { matchLabels: { app: cache } } } ] } }";

    @TempDir
    private Path folder;

    private Path cache(int replicas, String pod, String container) throws IOException {
        return Files.writeString(folder.resolve("cache.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: cache }
                spec:
                  replicas: %d
                  selector: { matchLabels: { app: cache } }
                  template:
                    metadata: { labels: { app: cache } }
                    spec:
                      %s
                      containers: [ { name: c, image: c, resources: { requests: { cpu: 200m } }%s } ]
                """.formatted(replicas, pod, container));
    }

    private static String place(Path file, String machines, String policies) {
        return Done.drydock("place", file, "--machines", machines, "--policy", policies)
                .out()
                .replaceAll("\\s+", " ");
    }

    @Test
    void policiesThatIgnoreAntiAffinityAreSetApartAndNotRecommended() throws IOException {
        Path file = cache(4, APART.formatted("kubernetes.io/hostname"), "");
        assertThat(place(file, "3", "kubernetes,swarm,best-fit,spread"))
                .contains("all would fit on 4 machines", "didn't match pod anti-affinity rules")
                .containsSubsequence(
                        " swarm 3 1 ", "These 2 policies ignore the required anti-affinity of cache", " best-fit 4 0 ")
                .doesNotContain("All fit under");
        assertThat(place(file, "3", "best-fit")).contains("But best-fit ignores the required anti-affinity of cache");
    }

    @Test
    void swarmKeepsReplicasApartOnlyByHost() throws IOException {
        assertThat(place(cache(2, APART.formatted("topology.kubernetes.io/zone"), ""), "3", "swarm"))
                .contains("But swarm ignores the required anti-affinity of cache");
    }

    @Test
    void rulesThatForbidNothingAreNotMentioned() throws IOException {
        String port = ", ports: [ { containerPort: 80, hostPort: 80 } ]";
        assertThat(place(cache(2, "", port), "3", "best-fit")).contains("ignores the host ports of cache");
        assertThat(place(cache(1, "nodeSelector: { kubernetes.io/os: linux }", port), "3", "best-fit"))
                .contains("The container fits")
                .doesNotContain("ignore");
    }

    @Test
    void kubernetesHasNoLimitOfTwoReplicasPerMachine() throws IOException {
        Path file = Files.writeString(folder.resolve("stack.yaml"), """
                services:
                  api:
                    image: a
                    deploy: { replicas: 5, placement: { max_replicas_per_node: 2 }, resources: { reservations: { cpus: '0.1' } } }
                """);
        assertThat(Done.drydock("place", file, "--policy", "swarm,kubernetes,first-fit", "--json")
                        .json()
                        .findValues("ignores"))
                .hasSize(2)
                .allMatch(rules -> rules.get(0).asString().equals("max_replicas_per_node of api"));
    }

    @Test
    void swarmIsMeasuredByWhatItReserves() throws IOException {
        Path file = cache(4, "resources: { requests: { cpu: 3 } }", "");
        assertThat(place(file, "3", "kubernetes,swarm"))
                .containsSubsequence(
                        " kubernetes 3 1 3 4 4 ",
                        "swarm ignores requests beyond the first container of cache",
                        " swarm 4 0 3 1 1 ");
    }

    @Test
    void warningsStandBetweenTheAnswerAndTheTables() throws IOException {
        assertThat(place(cache(2, "schedulerName: other", ""), "3", "kubernetes,best-fit"))
                .containsSubsequence("Both containers fit", "Warning: This ignores 'schedulerName'", "policy placed");
    }
}
