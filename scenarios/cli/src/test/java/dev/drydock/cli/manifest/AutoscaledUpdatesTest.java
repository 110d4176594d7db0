package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.update;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How many replicas run under an autoscaler, and what {@code kubectl apply} does to them. */
class AutoscaledUpdatesTest {
    private static final String SURGE =
            "\nminReadySeconds: 5\nstrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }";
    private static final String BOUNDS =
            "scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, minReplicas: 5, maxReplicas: 10";

    private ManifestFiles files;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        files = new ManifestFiles(folder);
    }

    private static String fixed(String replicas) {
        return web(replicas + SURGE, "", "resources: { requests: { cpu: 500m } }");
    }

    private static String scaled(String replicas) {
        return fixed(replicas) + object("autoscaling/v2", "HorizontalPodAutoscaler", BOUNDS);
    }

    private static String rebuilt(String manifest) {
        return manifest.replace("web:1", "web:2");
    }

    @Test
    void withoutReplicasTheMinimumRuns() throws IOException {
        Path file = files.write("a.yaml", scaled(""));
        assertThat(update(file)).contains(" 100 % ", "web-1 from 5 to 4").doesNotContain("Warning");
        assertThat(said(0, "place", file, "--policy", "kubernetes")).contains("kubernetes 5 0 ");
        assertThat(files.change(scaled(""), rebuilt(scaled(""))))
                .contains(" 100 % ")
                .doesNotContain("resets");
    }

    @Test
    void theMinimumHoldsEvenIfNoMetricIsSimulated() throws IOException {
        String queue =
                ", metrics: [ { type: External, external: { metric: { name: queue }, target: { type: Value, value: 9 }"
                        + " } } ]";
        Path file =
                files.write("a.yaml", fixed("") + object("autoscaling/v2", "HorizontalPodAutoscaler", BOUNDS + queue));
        assertThat(said(0, "place", file, "--policy", "kubernetes"))
                .contains("kubernetes 5 0 ")
                .doesNotContain("Warning");
    }

    @Test
    void applyResetsTheReplicas() throws IOException {
        String old = scaled("replicas: 1");
        assertThat(files.change(old, rebuilt(old)))
                .contains(
                        "from 5 to 1, which ends 4 at once",
                        "scaled down replica set web-1 from 5 to 1",
                        "autoscaled from 1 to 5")
                .doesNotContain(" 100 % ");
        assertThat(files.change(old, old)).contains("web scaled", "from 5 to 1");
        assertThat(update(files.write("a.yaml", old)))
                .contains(" 100 % ", "kubectl apply would also reset its replicas from 5 to 1");
        assertThat(said(1, "lint", files.write("a.yaml", old))).contains("the file sets 1 replica ");
    }

    /** The autoscaler acts every 15 s, and new pods are ready within a few. */
    @Test
    void theResetIsWhyReplicasAreMissing() throws IOException {
        String old = scaled("replicas: 2");
        assertThat(files.change(old, rebuilt(old)))
                .contains("missing because kubectl apply resets them from 5 to 2, below minReplicas (5)")
                .containsPattern(" 40 % (1\\d|[6-9])\\.\\d+ s ")
                .doesNotContain("maxUnavailable");
        assertThat(files.change(scaled("replicas: 6"), rebuilt(scaled(""))))
                .contains("missing because kubectl apply resets them from 6 to 1");
    }

    @Test
    void theResetIsWhyRequestsFail(@TempDir Path folder) throws IOException {
        files.write("old.yaml", scaled("replicas: 1"));
        files.write("new.yaml", rebuilt(scaled("replicas: 1")));
        Path scenario = files.write("apply.yaml", """
                scenario: a test
                duration: 60s
                machines: { count: 4, cpu: 8 }
                nodes:
                  kubernetes: old.yaml
                  orchestrator: kubernetes
                  containers: { web: { start: 10s } }
                  changes: [ { at: 20s, update: web, to: new.yaml } ]
                services:
                  api:
                    traffic: { arrivals: { constant: 20/s } }
                    work: 100ms
                    servers: { containers: web }
                    caller: { timeout: 1s }
                answer: errors
                """);

        assertThat(said(0, "run", scenario, "--trials", "1", "--out", folder.resolve("run"), "--no-report"))
                .contains("in the queue for `api` after `kubectl apply` reset the replicas from 5 to 1");
    }

    @Test
    void removingTheKeyResetsThemOnce() throws IOException {
        assertThat(files.change(scaled("replicas: 6"), scaled("")))
                .contains("from 6 to 1, once, because the key is removed, which ends 5 at once", "from 1 to 5")
                .doesNotContain("Nothing is restarted.");
    }

    @Test
    void aNewAutoscalerTakesOver() throws IOException {
        assertThat(files.change(fixed("replicas: 5"), rebuilt(scaled(""))))
                .contains("web-1 from 5 to 1", "autoscaled from 1 to 5", "0 of 1");
    }

    @Test
    void removingTheAutoscalerLeavesTheReplicas() throws IOException {
        assertThat(files.change(scaled(""), rebuilt(fixed(""))))
                .contains("web-2 from 4 to 5")
                .doesNotContain("from 5 to 1");
    }

    @Test
    void scalingHasNumbers() throws IOException {
        assertThat(files.change(fixed("replicas: 3"), fixed("replicas: 2")))
                .contains("web scaled spec.replicas: from 3 to 2 replicas");
    }
}
