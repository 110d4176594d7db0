package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.update;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All commands take the same Nodes, order of pods, volumes and warnings from manifests. */
class OneReadingTest {
    private static final String NODES = node("a", 4) + node("b", 4);
    private static final String APART =
            "affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [ { labelSelector: { matchLabels: { app: web } }, topologyKey: kubernetes.io/hostname } ] } }";
    private static final String DISK = object(
            "v1",
            "PersistentVolume",
            "capacity: { storage: 1Gi }, accessModes: [ ReadWriteOnce ], local: { path: /data }, nodeAffinity: { required: { nodeSelectorTerms: [ { matchExpressions: [ { key: kubernetes.io/hostname, operator: In, values: [ a ] } ] } ] } }");
    private static final String VOLUME = DISK
            + object(
                    "v1",
                    "PersistentVolumeClaim",
                    "volumeName: team, accessModes: [ ReadWriteOnce ], resources: { requests: { storage: 1Gi } }");
    private static final String MOUNT = "volumes: [ { name: d, persistentVolumeClaim: { claimName: team } } ]";

    private ManifestFiles files;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        files = new ManifestFiles(folder);
    }

    private static String node(String name, int cores) {
        return """
            ---
            apiVersion: v1
            kind: Node
            metadata: { name: %1$s, labels: { kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: z%1$s } }
            status: { allocatable: { cpu: '%2$s', memory: 16Gi, pods: '110' } }
            """.formatted(name, cores);
    }

    private static String pods(String name, int replicas, double cores, String pod) {
        return "---\n"
                + web("replicas: " + replicas, pod, "resources: { requests: { cpu: " + cores + " } }")
                        .replace("web", name);
    }

    private String place(int status, String text) throws IOException {
        return said(status, "place", files.write("a.yaml", text), "--policy", "kubernetes", "--json");
    }

    private String lint(String text) throws IOException {
        return Done.drydock("lint", files.write("a.yaml", text), "--json").out();
    }

    private String run(int status, String text, String machines) throws IOException {
        files.write("a.yaml", text);
        Path scenario = files.write(
                "s.yaml",
                "{ scenario: s, duration: 8m, machines: { " + machines
                        + " }, nodes: { kubernetes: a.yaml, orchestrator: kubernetes } }");
        return said(
                status,
                "run",
                scenario,
                "--trials",
                "1",
                "--no-report",
                "--no-cure",
                "--out",
                files.folder().resolve("run" + status));
    }

    @Test
    void anUpdateIsStuckOnTheNodesOfItsFiles() throws IOException {
        String text = NODES + pods("web", 2, 1, APART);
        assertThat(update(1, files.write("a.yaml", text))).contains("0/2 nodes");
        assertThat(files.change(1, text, text.replace("web:1", "web:2"))).contains("0/2 nodes");
    }

    @Test
    void faultsAloneKeepTheNodes() throws IOException {
        String text = NODES + node("c", 4) + pods("web", 6, 1, "");
        assertThat(run(0, text, "faults: [ { at: 1m, crash: c } ]"))
                .contains("66.7")
                .doesNotContain("ignores");
        assertThat(run(2, text, "faults: [ { at: 1m, crash: m1 } ]")).contains("there is no machine 'm1'");
    }

    @Test
    void otherMachinesReplaceTheNodesWithAWarning() throws IOException {
        assertThat(run(0, NODES + pods("web", 3, 1, APART), "count: 3")).contains("ignores the Nodes in the files");
    }

    @Test
    void podsArriveInTheOrderOfTheFiles() throws IOException {
        String small = pods("web", 2, 1.5, "");
        String large = pods("db", 1, 3, "");
        assertThat(place(1, NODES + small + large))
                .contains("(db) fits nowhere", "depends on luck", "\"fittingOrder\" : [ \"db\", \"web\" ]");
        assertThat(lint(NODES + small + large)).contains("does-not-fit", "depends on luck");
        assertThat(place(0, NODES + large + small)).contains("\"luck\"");
        assertThat(lint(NODES + large + small)).doesNotContain("does-not-fit");
    }

    @Test
    void distantWorkloadsDoNotRaceButTheirOrderIsNamed() throws IOException {
        String between = String.join(
                "",
                Stream.of("c", "d", "e", "f", "g", "h", "i")
                        .map(name -> pods(name, 1, 0, ""))
                        .toList());
        String small = pods("web", 2, 1.5, "");
        String large = pods("db", 1, 3, "");
        assertThat(place(1, NODES + small + between + large))
                .contains("All pods can fit if the workloads are applied in another order.");
        assertThat(place(0, NODES + large + between + small)).contains("in another order, pods of db may stay pending");
    }

    @Test
    void luckIsNotNamedIfAllTriesAgree() throws IOException {
        assertThat(place(0, NODES + pods("web", 2, 1, "") + pods("db", 1, 1, "")))
                .doesNotContain("luck", "order");
        assertThat(place(1, NODES + pods("web", 2, 1, "") + pods("db", 1, 5, "")))
                .doesNotContain("luck", "order");
    }

    @Test
    void aVolumeTiesItsPodsToItsNodes() throws IOException {
        String db = VOLUME + pods("db", 1, 2, MOUNT);
        String tight = node("a", 1) + node("b", 4);
        assertThat(place(1, tight + db)).contains("1 node(s) didn't match PersistentVolume's node affinity");
        assertThat(lint(tight + db)).contains("1 node(s) didn't match PersistentVolume's node affinity");
        assertThat(place(1, tight + db.replace("volumeName: team,", ""))).contains("has no volumeName");
        assertThat(place(0, NODES + db)).doesNotContain("This ignores");
        assertThat(place(0, db)).contains("This ignores the node affinity of the volume 'team' of db");
    }

    @Test
    void eachPodOfAStatefulSetNeedsAFreeVolumeThatIsLargeEnough() throws IOException {
        String set = web(
                                "replicas: 1\nserviceName: web\nvolumeClaimTemplates: [ { metadata: { name: d }, spec: { storageClassName: disk, accessModes: [ ReadWriteOnce ], resources: { requests: { storage: 500Mi } } } } ]",
                                "",
                                "")
                        .replace("Deployment", "StatefulSet")
                + NODES + DISK.replace("local:", "storageClassName: disk, local:")
                + "---\n{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: disk }, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer }";
        assertThat(place(0, set)).contains("\"machine\" : \"a\"", "\"warnings\" : [ ]");
        assertThat(place(1, set.replace("replicas: 1", "replicas: 2")))
                .contains("web-1: 0/2", "didn't find available persistent volumes");
        place(1, set.replace("500Mi", "2Gi"));
        // The new pod gets the volume of the old one.
        update(0, files.write("a.yaml", set));
    }

    @Test
    void aPlacementDoesNotWaitButNamesAPause() throws IOException {
        place(
                0,
                web("replicas: 2\nserviceName: web\nminReadySeconds: 300", "", "")
                        .replace("Deployment", "StatefulSet"));
        assertThat(place(0, web("paused: true", "", ""))).contains("created paused gets none");
    }

    @Test
    void aNodeHasItsZoneOnlyUnderItsOwnLabel() throws IOException {
        String text = NODES + pods("web", 1, 1, "nodeSelector: { LABEL/zone: za }");
        place(0, text.replace("LABEL", "topology.kubernetes.io"));
        assertThat(place(1, text.replace("LABEL", "failure-domain.beta.kubernetes.io")))
                .contains("2 node(s) didn't match");
    }

    @Test
    void theWarningsOfTheReaderStandBesideEveryAnswer() throws IOException {
        String text = NODES
                + pods("web", 1, 1, "nodeSelector: { kubernetes.io/os: linux }")
                + object("v1", "Service", "selector: { app: web }, ports: [ { port: 80 }, { port: 81 } ]");
        for (String answer : List.of(
                place(0, text),
                update(files.write("a.yaml", text)),
                files.change(text, text.replace(", { port: 81 }", "").replace("web:1", "web:2")),
                run(0, text, ""))) {
            assertThat(answer)
                    .contains(
                            "a Node lacks the label kubernetes.io/os",
                            "the errors in Service/team, which may make kubectl apply fail");
        }
    }
}
