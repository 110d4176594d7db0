package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What place and lint say about pods that claims, a nodeName or taints hold back. */
class PendingPodsTest {
    private static final String CLAIM = "accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } }";
    private static final String NODE = """
        ---
        { apiVersion: v1, kind: Node, metadata: { name: %s }, spec: { taints: [%s] },
          status: { allocatable: { cpu: %d, memory: 8Gi, pods: 110 } } }
        """;

    @TempDir
    Path folder;

    private Path database(String pod, String others) throws IOException {
        return new ManifestFiles(folder)
                .write(
                        "a.yaml",
                        """
            { apiVersion: apps/v1, kind: StatefulSet, metadata: { name: db }, spec: { replicas: 3, serviceName: db,
              selector: { matchLabels: { app: db } }, volumeClaimTemplates: [{ metadata: { name: data }, spec: { %s } }],
              template: { metadata: { labels: { app: db } },
                spec: { containers: [{ name: db, image: 'db:1', resources: { requests: { cpu: 1 } } }], %s } } } }
            """.formatted(CLAIM, pod)
                                + NODE.formatted("large", "", 8)
                                + NODE.formatted("small", "{ key: a, effect: NoSchedule }", 2)
                                + others);
    }

    private static String place(int status, Path file) {
        return said(status, "place", file, "--policy", "kubernetes");
    }

    @Test
    void claimTemplatesCountAgainstAQuota() throws IOException {
        Path file = database("", object("v1", "ResourceQuota", "hard: { requests.storage: 25Gi }"));
        assertThat(place(1, file)).contains("1 of 3", "used: requests.storage=20Gi");
        assertThat(said(1, "lint", file)).contains("pods-refused", "requests.storage=30Gi");
    }

    @Test
    void claimsOfTheFilesCountOnce() throws IOException {
        String quota = object("v1", "ResourceQuota", "hard: { persistentvolumeclaims: 3 }");
        String claim = object("v1", "PersistentVolumeClaim", CLAIM);
        assertThat(place(1, database("", quota + claim))).contains("1 of 3", "used: persistentvolumeclaims=3");
        assertThat(place(0, database("", quota + claim.replace("team", "data-db-0"))))
                .contains("All 3");
    }

    @Test
    void aNodeNameHoldsDespiteTaintsIfTheNodeIsInTheFiles() throws IOException {
        assertThat(place(1, database("nodeName: small", ""))).contains("1 of 3", "Empty: large", "add --explain");
        assertThat(said(0, "place", database("nodeName: large", ""), "--policy", "swarm"))
                .contains("Empty: small");
        assertThat(place(0, database("nodeName: other", ""))).contains("ignores 'nodeName'");
    }

    @Test
    void smallerRequestsAreOnlyAdvisedIfTheyHelp() throws IOException {
        assertThat(said(1, "lint", database("nodeName: small", ""))).contains("smaller requests");
        assertThat(said(1, "lint", database("nodeSelector: { kubernetes.io/hostname: small }", "")))
                .contains("does-not-fit")
                .doesNotContain("smaller requests");
    }
}
