package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.update;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code rollout}, {@code lint} and {@code place} say about volumes, quotas, limit ranges and ports that stop pods. */
class BlockedUpdatesTest {
    private static final String VOLUME = "volumes: [ { name: v, persistentVolumeClaim: { claimName: team } } ]";
    private static final String ONCE = object(
            "v1", "PersistentVolumeClaim", "accessModes: [ ReadWriteOnce ], resources: { requests: { storage: 1Gi } }");
    private static final String THREE = "replicas: 3\nstrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }";

    private ManifestFiles files;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        files = new ManifestFiles(folder);
    }

    @Test
    @Tag("simulation")
    void aVolumeOnOneMachineBlocksARollingUpdate() throws IOException {
        Path file = files.write("a.yaml", web("", VOLUME, "") + ONCE);
        assertThat(update(1, file))
                .contains("kubernetes unfinished", "Multi-Attach error", "strategy: Recreate")
                .doesNotContain("Warning");
        assertThat(said(1, "lint", file))
                .contains(
                        "update-cannot-proceed",
                        "ReadWriteOnce volume 'team'",
                        "instead: strategy: { type: Recreate }");
        assertThat(said(0, "lint", file, "--machines", "1,4,8GiB")).contains("no problems");
    }

    @Test
    void recreateCuresIt() throws IOException {
        Path file = files.write("a.yaml", web("strategy: { type: Recreate }", VOLUME, "") + ONCE);
        assertThat(update(file)).contains("web: updated");
        assertThat(said(0, "lint", file)).contains("no problems");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 1 | 1500m | priority: 0
            1 | 1 | 1500m | affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [ { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: db } } } ] } }
            1 | 6 | 1     | priority: 0
            0 | 6 | 1     | priorityClassName: system-cluster-critical
            """)
    void lintAgreesWithRolloutOnRoomForANewPod(int status, int others, String cpu, String rule) throws IOException {
        String db = web(
                        "replicas: " + others + "\nstrategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }",
                        "",
                        "resources: { requests: { cpu: " + cpu + " } }")
                .replace("web", "db");
        Path file =
                files.write("a.yaml", db + "\n---\n" + web("replicas: 2", rule, "resources: { requests: { cpu: 1 } }"));

        assertThat(said(status, "lint", file, "--machines", "2,4,8GiB").contains("update-cannot-proceed"))
                .isEqualTo(status == 1);
        said(status, "rollout", file, "--machines", "2,4,8GiB", "--update=web", "--trials=1", "--no-cure");
    }

    @Test
    void replicasCannotShareAVolumeAcrossMachines() throws IOException {
        Path file = files.write("a.yaml", web("replicas: 3", VOLUME, "resources: { requests: { cpu: 1 } }") + ONCE);
        assertThat(said(1, "lint", file))
                .contains("volume-shared", "all of its pods use the ReadWriteOnce volume 'team'");
        assertThat(said(1, "place", file, "--policy", "kubernetes"))
                .contains("kubernetes 1 2 ", "Only pods on one machine can use");
        assertThat(update(1, file)).contains("never all", "at most 2 of 3").doesNotContain(" 0 %", "try: ");
    }

    @Test
    void aQuotaBelowTheAutoscalersMaxIsNamed() throws IOException {
        String scaled = web("", "", "resources: { requests: { cpu: 100m } }")
                + object(
                        "autoscaling/v1",
                        "HorizontalPodAutoscaler",
                        "minReplicas: 2, maxReplicas: 10, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }");
        assertThat(said(0, "lint", files.write("a.yaml", scaled + object("v1", "ResourceQuota", "hard: { pods: 5 }"))))
                .contains("no room for the 10 replicas that its autoscaler may ask for");
        assertThat(said(0, "lint", files.write("a.yaml", scaled + object("v1", "ResourceQuota", "hard: { pods: 10 }"))))
                .doesNotContain("pods-refused");
    }

    @Test
    void aFullQuotaBlocksAnUpdate() throws IOException {
        Path file = files.write("a.yaml", web(THREE, "", "") + object("v1", "ResourceQuota", "hard: { pods: 3 }"));
        assertThat(update(1, file)).contains("kubernetes unfinished", "exceeded quota: team");
        assertThat(said(1, "lint", file))
                .contains("update-cannot-proceed", "used: pods=3, limited: pods=3")
                .doesNotContain("pods-refused");

        files.write("a.yaml", web(THREE, "", "") + object("v1", "ResourceQuota", "hard: { pods: 4 }"));
        assertThat(update(file)).contains("web: updated");
        assertThat(said(0, "lint", file)).contains("no problems");
    }

    @Test
    void aQuotaThatComesWithTheUpdateCountsTheOldPods() throws IOException {
        String old = web(THREE, "", "");
        assertThat(files.change(
                        1, old, old.replace("web:1", "web:2") + object("v1", "ResourceQuota", "hard: { pods: 3 }")))
                .contains("web unfinished", "used: pods=3");
    }

    @Test
    void replicasBeyondAQuotaAreNotCreated() throws IOException {
        Path file = files.write(
                "a.yaml",
                web("replicas: 5", "", "resources: { limits: { memory: 1Gi } }")
                        + object("v1", "ResourceQuota", "hard: { limits.memory: 3Gi }"));
        assertThat(said(1, "lint", file)).contains("pods-refused", "no room for 5 replicas");
        assertThat(said(1, "place", file, "--policy", "kubernetes,swarm"))
                .contains(
                        "kubernetes 3 2 ",
                        "swarm 5 0 ",
                        "Pending: web. The API server refuses its pods: exceeded quota: team",
                        "Under swarm, this ignores the ResourceQuota 'team'");
    }

    @Test
    void aLimitRangeGivesRequestsAndRejectsPods() throws IOException {
        String range = object("v1", "LimitRange", "limits: [ { type: Container, default: { cpu: 2 } } ]");
        assertThat(said(
                        1,
                        "place",
                        files.write("a.yaml", web("replicas: 9", "", "") + range),
                        "--policy",
                        "kubernetes"))
                .contains("kubernetes 6 3 ");
        assertThat(said(1, "lint", files.write("a.yaml", web("", "", "resources: { requests: { cpu: 3 } }") + range)))
                .contains("pods-refused", "the LimitRange 'team' sets a cpu limit of 2");
    }

    @Test
    void podSecurityRejectsPods() throws IOException {
        String namespace = "---\n{ apiVersion: v1, kind: Namespace, metadata: { name: default, labels: {"
                + " pod-security.kubernetes.io/enforce: LEVEL } } }\n";
        String baseline = namespace.replace("LEVEL", "baseline");
        String restricted = namespace.replace("LEVEL", "restricted");
        String careful = web(
                "",
                "securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }",
                "securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ ALL ] } }");

        assertThat(update(1, files.write("a.yaml", web("", "hostNetwork: yes", "") + baseline)))
                .contains("never all", "level baseline, which forbids hostNetwork");
        assertThat(said(1, "lint", files.write("a.yaml", web("", "", "") + restricted)))
                .contains("pods-refused", "requires allowPrivilegeEscalation: false");
        assertThat(said(0, "lint", files.write("a.yaml", web("", "", "") + baseline)))
                .contains("no problems");
        assertThat(said(0, "lint", files.write("a.yaml", careful + restricted))).contains("no problems");
    }

    @Test
    void podsThatAnUpdateLeavesAloneAreNamed() throws IOException {
        String partitioned =
                web("replicas: 3\nserviceName: a\nupdateStrategy: { rollingUpdate: { partition: 2 } }", "", "");
        assertThat(update(files.write("a.yaml", partitioned.replace("Deployment", "StatefulSet"))))
                .contains("leaves its pods with a number below 2");
        String other = web("", "", "").replace("{ name: web }", "{ name: web, namespace: prod }");
        assertThat(update(files.write("a.yaml", web("", "", "") + "---\n" + other)))
                .contains("web is the one in the namespace default; that in prod is called deployment-web");
    }

    @Test
    void onlyAWorkloadThatWasRenamedIsANamesake() throws IOException {
        String first = web("", "", "") + "---\n";
        String prefixed = web("", "", "").replace("{ name: web }", "{ name: prod-web, namespace: prod }");
        assertThat(update(files.write("a.yaml", first + prefixed))).doesNotContain("is the one in the namespace");

        String replicaSet = prefixed.replace("prod-web", "web").replace("Deployment", "ReplicaSet");
        assertThat(update(files.write("a.yaml", first + replicaSet))).contains("that in prod is called replicaset-web");
    }

    @Test
    void aChangedJobIsNamed() throws IOException {
        String old = web("", "", "")
                + object("batch/v1", "Job", "template: { spec: { containers: [ { name: j, image: j:1 } ] } }");
        assertThat(files.change(old, old.replace("j:1", "j:2"))).contains("the change of the Job 'team'");
        assertThat(files.change(old, old)).doesNotContain("Job");
    }

    @Test
    void initContainersReserveWhatTheyRequest() throws IOException {
        String init = "initContainers: [ { name: i, image: i:1, resources: { requests: { cpu: 3 } } } ]";
        assertThat(said(
                        1,
                        "place",
                        files.write("a.yaml", web("replicas: 4", init, "resources: { requests: { cpu: 1 } }")),
                        "--policy",
                        "kubernetes"))
                .contains("kubernetes 3 1 ");
    }

    @Test
    void aWorkloadOnEveryMachineCannotStartBesideItself() throws IOException {
        String stack = "services: { a: { image: a:1, ports: [ PORT ], deploy: { mode: global, update_config: { order:"
                + " start-first }, resources: { reservations: { cpus: '3' } } } } }";
        assertThat(said(
                        1,
                        "lint",
                        files.write("a.yaml", stack.replace("PORT", "{ target: 80, published: 80, mode: host }"))))
                .contains("update-cannot-proceed (error)", "occupies port 80");
        Path file = files.write("a.yaml", stack.replace("PORT", ""));
        assertThat(said(1, "lint", file, "--machines", "3,4,8GiB")).contains("not every machine can run it");
        assertThat(said(0, "lint", file, "--machines", "3,8,8GiB")).doesNotContain("update-cannot-proceed");

        String daemons = web(
                "updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }",
                "",
                "ports: [ { containerPort: 80, hostPort: 80 } ]");
        assertThat(said(1, "lint", files.write("a.yaml", daemons.replace("Deployment", "DaemonSet"))))
                .contains("occupies port 80");
    }

    @Test
    void aPausedDeploymentWaitsToBeResumed() throws IOException {
        assertThat(files.change(web("", "", ""), web("paused: yes", "", "").replace("web:1", "web:2")))
                .contains("web no restart", "until kubectl rollout resume deployment/web")
                .doesNotContain("deleted");
        assertThat(update(files.write("a.yaml", web("paused: true", "", ""))))
                .contains("This ignores 'paused' of web, which may block the update");
    }
}
