package dev.drydock.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Drains in the model, and what {@code --live} refuses before it starts Kubernetes. */
class KubeRolloutTest {
    @TempDir
    private Path folder;

    private Done rollout(int minAvailable, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("web.yaml"), """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web }
            spec:
              replicas: 4
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web } }
                spec: { containers: [ { name: main, image: "app:1", resources: { requests: { cpu: 1 } } } ] }
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: { name: web }
            spec: { selector: { matchLabels: { app: web } }, minAvailable: %s }
            """.formatted(minAvailable));
        return Done.drydock(Stream.concat(Stream.of("rollout", file.toString(), "--trials=2"), Stream.of(options))
                .toArray());
    }

    @Test
    void aBudgetLetsOnePodLeaveAtATime() throws IOException {
        Done done = rollout(3, "--drain=m1", "--machines=2", "--now=start: 7s", "--json");
        assertThat(done.status()).isZero();
        JsonNode course = done.json().at("/model/0");
        assertThat(course.at("/workloads/0/toEvict").asInt()).isEqualTo(2);
        assertThat(course.at("/workloads/0/fewestReady").asInt()).isEqualTo(3);
        assertThat(course.path("nanos").asLong() / 1e9).isBetween(10.0, 12.0);
    }

    @Test
    void aDrainFailsIfPodsCannotLeaveOrComeBack() throws IOException {
        Done stuck = rollout(4, "--drain=m1");
        assertThat(stuck.status()).isOne();
        assertThat(stuck.out()).contains("disruption budget").endsWith("Failed: the drain of m1 is stuck.\n");
        Done full = rollout(0, "--drain=m1", "--machines=2,cpu=2");
        assertThat(full.status()).isOne();
        assertThat(full.out())
                .containsIgnoringWhitespaces(
                        "evicted but not back", "Insufficient cpu", "leaves web with 2 of 4 pods ready");
    }

    @Test
    void trialsThatDrainAnEmptyMachineAreExplained() throws IOException {
        assertThat(rollout(4, "--drain=m1", "--machines=12").out()).contains("In 2 trials, m1 had no pods to evict");
        assertThat(rollout(3, "--drain=m1").out()).doesNotContain("no pods to evict");
    }

    @Test
    void aDrainThatOutlastsTheTrialIsUndecided() throws IOException {
        assertThat(rollout(3, "--drain=m1", "--machines=2", "--for=123s").out()).contains("Undecided: the drain");
    }

    @Test
    void aSlowDrainGetsLongerTrials() throws IOException {
        // After 30 minutes, the last of 4 pods is still starting, and the last of 5 has not left.
        for (int pods : new int[] {8, 10}) {
            assertThat(rollout(pods - 1, "--drain=m1", "--machines=2,cpu=16", "--now=start: 9m, replicas: " + pods)
                            .status())
                    .isZero();
        }
        assertThat(rollout(3, "--drain=m1", "--now=preStop: 40m, grace: 1h").status())
                .isZero();
    }

    @Test
    void aDrainFailsLikeItsScenarioIfPodsAreNeverReady() throws IOException {
        assertThat(rollout(0, "--drain=m1", "--now=ready: 40m").status()).isZero();
        Done done = rollout(0, "--drain=m1", "--now=ready: 1h");
        assertThat(done.status()).isOne();
        assertThat(done.out()).contains("web never had all replicas");
    }

    @Test
    void manifestsAreUpdatedOnlyUnderKubernetesUnlessAsked() throws IOException {
        assertThat(rollout(3, "--update=web", "--for=3m").out())
                .contains("The update of web takes")
                .doesNotContain("swarm");
    }

    @Test
    void aBrokenExpectationFailsAnUpdate() throws IOException {
        assertThat(rollout(3, "--update=web", "--for=3m", "--no-cure", "--set=expect=[web.rollout < 1ms]")
                        .status())
                .isOne();
    }

    @Test
    void wrongOptionsAreNamed() throws IOException {
        assertThat(rollout(3, "--drain=m9").err()).contains("--drain m9: there is no machine 'm9'");
        assertThat(rollout(3, "--drain=m1", "--update=web").err()).contains("remove --update");
        assertThat(rollout(3, "--drain=m1", "--orchestrator=swarm").err()).contains("--drain needs Kubernetes");
        assertThat(rollout(3, "--update=web", "--live", "--with=cpu: 2").err())
                .containsIgnoringWhitespaces("write the other keys into the manifest");
    }
}
