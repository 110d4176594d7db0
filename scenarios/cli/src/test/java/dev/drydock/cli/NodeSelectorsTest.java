package dev.drydock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods that ask for labels of nodes, in {@code place}, {@code lint} and {@code rollout}. */
class NodeSelectorsTest {
    @TempDir
    private Path folder;

    private String selecting(String selector) throws IOException {
        Path file = folder.resolve("shop.yaml");
        Files.writeString(file, """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: cart }
            spec:
              replicas: 3
              selector: { matchLabels: { app: cart } }
              template:
                metadata: { labels: { app: cart } }
                spec:
                  %s
                  containers:
                    - { name: cart, image: 'cart:1.4', resources: { requests: { cpu: 250m, memory: 128Mi } } }
            """.formatted(selector));
        return file.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodeSelector: { kubernetes.io/os: linux, kubernetes.io/arch: amd64 }",
                "nodeSelector: { beta.kubernetes.io/os: linux, beta.kubernetes.io/arch: amd64 }",
                "nodeSelector: { topology.kubernetes.io/zone: eu-west-1b, topology.kubernetes.io/region: eu-west-1 }",
                "topologySpreadConstraints: [ { maxSkew: 1, topologyKey: topology.kubernetes.io/zone,"
                        + " whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: cart } } } ]",
                "affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [ { topologyKey:"
                        + " topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: cart } } } ] } }",
                "affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [ {"
                        + " matchExpressions: [ { key: kubernetes.io/arch, operator: In, values: [ amd64, arm64 ] } ] } ]"
                        + " } } }"
            })
    void whatEveryNodeHasIsFound(String selector) throws IOException {
        String file = selecting(selector);
        for (String policy : new String[] {"kubernetes", "swarm"}) {
            Done placed = Done.drydock("place", file, "--policy", policy);
            assertThat(placed.err()).isEmpty();
            assertThat(placed.out()).containsPattern(policy + " +3 +0 ");
        }
        Done linted = Done.drydock("lint", file, "--machines", "3,4,8GiB");
        assertThat(linted.out()).doesNotContain("does-not-fit");
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(
            strings = {
                "disktype=ssd",
                "node.kubernetes.io/instance-type=m5.large",
                "eks.amazonaws.com/nodegroup=web",
                "cloud.google.com/gke-nodepool=pool-1",
                "kubernetes.azure.com/mode=user",
                "karpenter.sh/capacity-type=spot",
                "node-role.kubernetes.io/worker=",
                "kubernetes.io/os=windows"
            })
    void otherLabelsAreNamedAndCanBeGiven(String label) throws IOException {
        String value = label.substring(label.indexOf('=') + 1);
        String key = label.substring(0, label.indexOf('='));
        String file = selecting("nodeSelector: { " + key + ": '" + value + "' }");
        Done pending = Done.drydock("place", file);
        assertThat(pending.err()).isEmpty();
        assertThat(pending.out())
                .containsPattern("kubernetes +0 +3 ")
                .containsPattern("swarm +0 +3 ")
                .contains("No machine has the label " + key);
        assertThat(Done.drydock("lint", file, "--machines", "3,4,8GiB").out())
                .contains("does-not-fit")
                .contains("label the machines with " + key);

        String machines = "3,labels={" + key + "='" + value + "'}";
        Done placed = Done.drydock("place", file, "--machines", machines);
        assertThat(placed.err()).isEmpty();
        assertThat(placed.out()).containsPattern("kubernetes +3 +0 ").containsPattern("swarm +3 +0 ");
        assertThat(Done.drydock("lint", file, "--machines", machines).out()).doesNotContain("does-not-fit");
    }

    @Test
    void anUpdateSaysWhichLabelKeepsItFromEnding() throws IOException {
        String file = selecting("nodeSelector: { karpenter.sh/nodepool: general }");
        Done done = Done.drydock("rollout", file, "--update", "cart", "--trials", "1");
        assertThat(done.err()).isEmpty();
        assertThat(done.out().replaceAll("\\s+", " "))
                .contains("no machine has the label karpenter.sh/nodepool=general")
                .contains("With the label `karpenter.sh/nodepool=general` on all machines");
    }

    @Test
    void podsThatMustBeBesideOthersNeedThem() throws IOException {
        String file =
                selecting("affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [ { topologyKey:"
                        + " kubernetes.io/hostname, labelSelector: { matchLabels: { app: redis } } } ] } }");
        assertThat(Done.drydock("place", file, "--policy", "kubernetes").out().replaceAll("\\s+", " "))
                .contains("Not placed: cart. It must run beside pods with app=redis, but the files deploy none");
    }

    @Test
    void aLabelIsQuotedInCommands() throws IOException {
        String command = "kubectl label nodes --all 'tier=a;b c'";
        Path scenario = Files.writeString(folder.resolve("label.yaml"), """
            scenario: A label that needs quotes
            duration: 10s
            machines: { count: 2 }
            nodes:
              orchestrator: kubernetes
              containers: { web: { replicas: 2, constraints: [ "node.labels.tier==a;b c" ] } }
            measure: { trials: 1 }
            """);
        Done run = Done.drydock("run", scenario, "--no-report", "--out", folder.resolve("run"));
        Done linted = Done.drydock("lint", selecting("nodeSelector: { tier: 'a;b c' }"), "--machines", "3,4,8GiB");

        assertThat(run.out()).containsIgnoringWhitespaces(command);
        assertThat(linted.out()).containsIgnoringWhitespaces(command);
    }
}
