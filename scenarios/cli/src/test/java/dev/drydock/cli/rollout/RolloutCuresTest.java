package dev.drydock.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The cures of {@code drydock rollout} work both as the printed command and as an edit of the files. */
class RolloutCuresTest {
    private static final String MANIFEST = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: api }
            spec:
              replicas: 3
              selector: { matchLabels: { app: api } }
              template:
                metadata: { labels: { app: api } }
                spec: { containers: [ { name: api, image: api, %s } ] }
            """;
    private static final String FULL = MANIFEST.formatted("resources: { requests: { cpu: 3 } }");
    private static final String STACK = "services: { api: { image: a, healthcheck: { test: [CMD, a], interval: 7s },"
            + " deploy: { replicas: 3, update_config: { delay: 3s, order: start-first } } } }";

    @TempDir
    private Path folder;

    private Done rollout(String file, Object... options) throws IOException {
        Path path = Files.writeString(folder.resolve("api.yaml"), file);
        return Done.drydock(Stream.concat(Stream.of("rollout", path, "--trials", 2), Stream.of(options))
                .toArray());
    }

    private static String text(Done done) {
        return done.out().replaceAll("\\s+", " ");
    }

    /** Returns the best cure of a failed update, after running its command with another seed. */
    private static JsonNode cure(Done done) {
        assertThat(done.status()).as(done.err()).isOne();
        JsonNode cure = new JsonMapper().readTree(done.out()).findPath("cures").required(0);
        Done cured = Done.drydock(Pattern.compile("'[^']*'|\\S+")
                .matcher(cure.get("command").asString() + " --seed 77")
                .results()
                .skip(1)
                .map(word -> word.group().replace("'", ""))
                .toArray());
        assertThat(cured.status()).as(cured.err() + cured.out()).isZero();
        return cure;
    }

    private static String words(Done done) {
        return cure(done).get("text").asString();
    }

    private static String found(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theTableShowsTheMeanThatACureQuotesAndTheWorstTrial() throws IOException {
        Path file = Files.writeString(
                folder.resolve("api.yaml"), FULL + "  strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }");
        assertThat(text(Done.drydock("rollout", file, "--update=api", "--for=4m")))
                .containsPattern("[456]\\d(\\.\\d)? % \\(worst 33.3 %\\)");
    }

    @Test
    @Tag("simulation")
    void aSurgeWithoutRoomIsCuredByASettingBeforeMoreMachines() throws IOException {
        String strategy = found("rollingUpdate: \\{.*?}", words(rollout(FULL, "--update=api", "--json")));
        assertThat(rollout(FULL + "  strategy: { " + strategy + " }", "--update=api")
                        .status())
                .isZero();
        assertThat(text(rollout(FULL, "--update=api", "--cure")))
                .containsSubsequence(
                        "Failed: ",
                        strategy,
                        "the run passed. However",
                        " fell from 100 % to ",
                        "drydock rollout ",
                        "With 4 machines");
        assertThat(text(rollout(FULL, "--update=api", "--no-cure")))
                .contains("Failed: ")
                .doesNotContain("With ", "try:");
    }

    @Test
    @Tag("simulation")
    void aSlowStartGetsTimeInTheKeysOfEachKindOfFile() throws IOException {
        Object[] slow = {"--update=api", "--with=ready: 70s", "--json"};
        String liveness = "livenessProbe: { tcpSocket: { port: 80 } }";
        String threshold = found("failureThreshold: \\d+", words(rollout(MANIFEST.formatted(liveness), slow)));
        String probed = MANIFEST.formatted(liveness + ", startupProbe: { tcpSocket: { port: 80 }, " + threshold + " }");
        assertThat(rollout(probed, slow).status()).isZero();

        JsonNode cure = cure(rollout(STACK, slow));
        assertThat(cure.get("set").toString()).contains("interval: 7s");
        assertThat(cure.get("text").asString()).doesNotContain("interval");
        String period = found("start_period: \\w+", cure.get("text").asString());
        assertThat(rollout(STACK.replace("7s", "7s, " + period), slow).status()).isZero();
    }

    @Test
    @Tag("simulation")
    void aMissedDeadlineAndALowMemoryLimitAreRaised() throws IOException {
        String late =
                MANIFEST.formatted("readinessProbe: { tcpSocket: { port: 80 } }") + "  progressDeadlineSeconds: 20";
        assertThat(words(rollout(late, "--update=api", "--with=ready: 45s", "--json")))
                .containsPattern("`progressDeadlineSeconds: \\d+`,");
        String small = MANIFEST.formatted("resources: { limits: { memory: 256Mi } }");
        assertThat(words(rollout(small, "--update=api", "--with=uses: 400MiB", "--json")))
                .containsPattern("`resources.limits.memory: \\d+Mi`,");
    }

    @Test
    void changedFilesAreCuredInTheNewOnes() throws IOException {
        String old = STACK.replace("replicas: 3", "replicas: 3, placement: { max_replicas_per_node: 1 }");
        Path deployed = Files.writeString(folder.resolve("old.yaml"), old);
        JsonNode cure = cure(rollout(old.replace("image: a", "image: b"), "--from", deployed, "--json"));
        assertThat(cure.get("text").asString()).startsWith("With `update_config.order: stop-first`, ");
        assertThat(cure.get("set").toString()).contains("nodes.changes[0].with.", "delay: 3s");
    }

    @Test
    void nothingHidesAVersionThatCrashes() throws IOException {
        assertThat(text(rollout(STACK, "--update=api", "--with=exits: { after: 1s }", "--for=4m")))
                .contains(
                        "No cure was found", "Tried: `healthcheck.start_period`, `update_config.order`, more machines")
                .doesNotContain("--set");
    }

    @Test
    void missingReplicasAreCuredOnRequest() throws IOException {
        String stack = "services: { api: { image: a, deploy: { replicas: 2 } } }";
        Done done = rollout(stack, "--update=api", "--now=ready: 20s", "--cure");
        assertThat(done.status()).isZero();
        assertThat(text(done)).contains("With a `healthcheck` and `update_config.order: start-first`, ", "to 100 %");
    }

    @Test
    void settingsAreCheckedAndSaved() throws IOException {
        Path saved = folder.resolve("saved.yaml");
        rollout(FULL, "--update=api", "--set=machines.count=4", "--scenario", saved);
        assertThat(saved).content().contains("machines: { count: 4,");
        assertThat(rollout(FULL, "--update=api", "--set=machines.cont=4").err())
                .contains("--set machines.cont=4", "'count'");
        assertThat(rollout(FULL, "--update=api", "--cure", "--no-cure").status())
                .isEqualTo(2);
    }
}
