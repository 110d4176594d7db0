package dev.drydock.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code drydock rollout} says why replicas are missing, and only while they are. */
class MissingReplicasTest {
    private static final String PROBE = ", readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }";
    private static final String SURGE = "{ rollingUpdate: { maxUnavailable: 0 } }";
    private static final String WHOLE = "all replicas stay available";

    @TempDir
    private Path folder;

    private String rollout(String file, String... options) throws IOException {
        Path path = Files.writeString(folder.resolve("api.yaml"), file);
        Stream<Object> usual = Stream.of("rollout", path, "--update", "api", "--trials", 1, "--for", "5m");
        Done done = Done.drydock(Stream.concat(usual, Stream.of(options)).toArray());
        return (done.out() + done.err()).replaceAll("\\s+", " ");
    }

    private static String manifest(String strategy, String probe) {
        return """
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: api }
                spec:
                  replicas: 8
                  strategy: %s
                  selector: { matchLabels: { app: api } }
                  template:
                    metadata: { labels: { app: api } }
                    spec: { containers: [ { name: api, image: api%s } ] }
                """.formatted(strategy, probe);
    }

    @Test
    void eachCauseInAManifestIsNamedOnlyWhileItIsThere() throws IOException {
        assertThat(rollout(manifest("{}", PROBE)))
                .startsWith("Update of api The update of api takes ")
                .containsOnlyOnce("maxUnavailable (25%) lets 2 of 8 stop before a new one is ready. Add --cure")
                .doesNotContain("readinessProbe");
        assertThat(rollout(manifest(SURGE, ""), "--orchestrator", "kubernetes"))
                .contains("missing because without a readinessProbe")
                .doesNotContain("maxUnavailable");
        assertThat(rollout(manifest("{ type: Recreate }", PROBE))).contains("missing because the strategy Recreate");
        assertThat(rollout(manifest(SURGE, PROBE))).contains("75 %", "missing because without a preStop hook");
        assertThat(rollout(manifest(SURGE, PROBE), "--now=preStop: 5s"))
                .contains(WHOLE)
                .doesNotContain("because");
    }

    @Test
    void aStackIsAnsweredInItsOwnKeys() throws IOException {
        String stack = "services: { api: { image: a, healthcheck: { test: [CMD, a], interval: 1s },"
                + " deploy: { replicas: 6, update_config: { parallelism: 3, order: %s } } } }";
        assertThat(rollout(stack.formatted("stop-first")))
                .contains(
                        "Under swarm and kubernetes, replicas are missing because update_config.order is stop-first, which stops 3 at a time",
                        "docker compose has no rolling update")
                .doesNotContain("healthcheck", "maxUnavailable");
        assertThat(rollout(stack.formatted("start-first"), "--orchestrator", "swarm,kubernetes"))
                .contains(WHOLE)
                .doesNotContain("because");
    }

    @Test
    void aFailedUpdateHasOneClockAndOneReason() throws IOException {
        assertThat(rollout(
                        manifest("{}", ""),
                        "--orchestrator",
                        "kubernetes",
                        "--with",
                        "exits: { after: 1s }",
                        "--no-cure"))
                .contains(" kubernetes unfinished ", "120.000 s update api", "update api at 120 s")
                .containsOnlyOnce("keeps crashing")
                .doesNotContain("missing because");
    }

    @Test
    void anErrorNamesItsOptionAndAdvisesOnce() throws IOException {
        Path path = Files.writeString(folder.resolve("api.yaml"), manifest(SURGE, PROBE));
        assertThat(Done.drydock("rollout", path, "--update", "api", "--for", "0s")
                        .err())
                .startsWith("--for 0s: ");
        assertThat(Done.drydock("rollout", path, "--update", "api", "--for", "1–2m")
                        .err())
                .contains("1..2m")
                .doesNotContain("typographic");
        for (String setting : List.of("duration=1m…2m", "expect=[p99(write) < 1–2m]")) {
            assertThat(Done.drydock("rollout", path, "--update", "api", "--set", setting)
                            .err())
                    .contains("..2m")
                    .doesNotContain("typographic", "single character");
        }
    }
}
