package dev.drydock.manifest.lint;

import static dev.drydock.manifest.lint.Lints.machines;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules that place the replicas on machines with 2 cores and 4 GiB. */
class MachineRulesTest {
    private static final String APART =
            "affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [ { topologyKey: %s,"
                    + " labelSelector: { matchLabels: { app: web } } } ] } }";

    @TempDir
    private Path folder;

    private Lints lints;

    @BeforeEach
    void files() {
        lints = new Lints(folder);
    }

    private static String manifest(String kind, String spec, String pod, String container) {
        return """
            apiVersion: apps/v1
            kind: %s
            metadata: { name: web }
            spec:
              %s
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web } }
                spec:
                  %s
                  containers: [ { name: main, image: app:1, %s } ]
            """.formatted(kind, spec, pod, container);
    }

    private static String service(String deploy, String more) {
        return "services:\n  web:\n    image: app:1\n    deploy: { " + deploy + " }\n    " + more + "\n";
    }

    @Test
    void doesNotFit() {
        String requests = "resources: { requests: { memory: 2Gi } }";
        lints.finds(
                new DoesNotFit(),
                manifest("Deployment", "replicas: 5", "", requests),
                machines(2, 0),
                5,
                "1 of 5 replicas stay pending on 2 machines: 0/2 nodes are available: 2 Insufficient memory");
        lints.passes(new DoesNotFit(), manifest("Deployment", "replicas: 4", "", requests), machines(2, 0));
        lints.passes(new DoesNotFit(), manifest("Deployment", "replicas: 5", "", requests));
    }

    @Test
    void aGlobalServiceNeedsRoomToo() {
        lints.finds(
                new DoesNotFit(),
                service("mode: global, resources: { reservations: { cpus: '50' } }", ""),
                machines(2, 0),
                4,
                "2 of 2 replicas stay pending on 2 machines: insufficient resources on 2 nodes; it needs more CPU");
        assertThat(lints.lint(
                                new DoesNotFit(),
                                manifest("DaemonSet", "", "", "resources: { requests: { cpu: 3 } }"),
                                machines(2, 0))
                        .toString())
                .contains("2 machines: 2 Insufficient cpu")
                .doesNotContain("NodeAffinity");
    }

    @Test
    void smallerRequestsAreAdvisedOnlyIfTheyWouldHelp() {
        String requests = "resources: { requests: { cpu: 3 } }";
        String reserved = "resources: { reservations: { cpus: '3' } }, ";
        assertAdvice(manifest("Deployment", "replicas: 1", "", requests), "smaller requests");
        assertAdvice(manifest("Deployment", "replicas: 221", "", "args: []"), "more machines");
        assertAdvice(
                manifest("DaemonSet", "", "nodeSelector: { kubernetes.io/hostname: m2 }", requests),
                "smaller requests");
        assertAdvice(
                manifest(
                        "Deployment",
                        "replicas: 3",
                        APART.formatted("kubernetes.io/hostname"),
                        requests.replace('3', '2')),
                "looser rules");
        assertAdvice(
                service(reserved + "mode: global, placement: { constraints: [node.hostname == m2] }", ""),
                "smaller requests");
        assertAdvice(service(reserved + "placement: { constraints: [node.id == abc] }", ""), "smaller requests");
        assertAdvice(service(reserved + "placement: { constraints: [node.role == nobody] }", ""), "looser rules");
    }

    private void assertAdvice(String file, String advice) {
        assertThat(lints.lint(new DoesNotFit(), file, machines(2, 0)).getFirst().instead())
                .as(file)
                .contains(advice);
    }

    @Test
    void whatTheMachinesDoNotSayIsNoError() {
        lints.finds(
                new DoesNotFit(),
                service("placement: { constraints: [node.id == abc, node.labels.disk == ssd] }", ""),
                machines(2, 0),
                4,
                "it needs 'node.labels.disk == ssd'");
        lints.passes(new DoesNotFit(), service("placement: { constraints: [node.id == abc] }", ""), machines(2, 0));
    }

    @Test
    void allRulesOfTheSchedulersCount() {
        lints.finds(
                new UpdateCannotProceed(),
                manifest(
                        "Deployment",
                        "replicas: 110\n  strategy: { rollingUpdate: { maxUnavailable: 0 } }",
                        "",
                        "args: []"),
                machines(1, 0),
                6,
                "Too many pods):");
        lints.finds(
                new UpdateCannotProceed(),
                service(
                        "update_config: { order: start-first }, placement: { constraints: [node.role == manager], max_replicas_per_node: 1 }",
                        ""),
                machines(2, 0),
                4,
                "max replicas per node");
    }

    @Test
    void whatKeepsReplicasAway() {
        lints.finds(
                new DoesNotFit(),
                manifest("Deployment", "replicas: 3", APART.formatted("kubernetes.io/hostname"), "args: []"),
                machines(2, 0),
                5,
                "2 node(s) didn't match pod anti-affinity rules");
        lints.passes(
                new DoesNotFit(),
                manifest("Deployment", "replicas: 3", APART.formatted("kubernetes.io/hostname"), "args: []"),
                machines(3, 0));
        lints.finds(
                new DoesNotFit(),
                manifest("Deployment", "replicas: 2", "nodeSelector: { disk: ssd }", "args: []"),
                machines(2, 0),
                5,
                "2 node(s) didn't match Pod's node affinity/selector");
        lints.finds(
                new DoesNotFit(),
                manifest("Deployment", "replicas: 3", "", "ports: [ { containerPort: 80, hostPort: 80 } ]"),
                machines(2, 0),
                5,
                "didn't have free ports");
        lints.passes(
                new DoesNotFit(),
                manifest("DaemonSet", "minReadySeconds: 0", "", "ports: [ { containerPort: 80, hostPort: 80 } ]"),
                machines(2, 0));
    }

    @Test
    void reservationsOfAStack() {
        String reserved = "replicas: %s, resources: { reservations: { cpus: '1.5' } }";
        lints.finds(
                new DoesNotFit(),
                service(reserved.formatted(3), ""),
                machines(2, 0),
                4,
                "insufficient resources on 2 nodes");
        lints.passes(new DoesNotFit(), service(reserved.formatted(2), ""), machines(2, 0));
        String most = "replicas: %s, placement: { max_replicas_per_node: 1 }";
        lints.finds(new DoesNotFit(), service(most.formatted(3), ""), machines(2, 0), 4, "max replicas per node");
        lints.passes(new DoesNotFit(), service(most.formatted(2), ""), machines(2, 0));
    }

    @Test
    void anAutoscalerThatWantsMoreThanThereIs() {
        String scaled = manifest("Deployment", "minReadySeconds: 0", "", "resources: { requests: { cpu: 1 } }") + """
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: { name: web }
            spec: { scaleTargetRef: { kind: Deployment, name: web }, minReplicas: 1, maxReplicas: %s }
            """;
        lints.finds(new DoesNotFit(), scaled.formatted(5), machines(2, 0), 16, "1 stay pending");
        lints.passes(new DoesNotFit(), scaled.formatted(4), machines(2, 0));
    }

    @Test
    void anUpdateThatWaitsForAPlace() {
        String rolling = "replicas: %s\n  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: %s } }";
        String full = "resources: { requests: { cpu: 1 } }";
        lints.finds(
                new UpdateCannotProceed(),
                manifest("Deployment", rolling.formatted(4, 0), "", full),
                machines(2, 0),
                6,
                "2 Insufficient cpu");
        lints.passes(
                new UpdateCannotProceed(), manifest("Deployment", rolling.formatted(3, 0), "", full), machines(2, 0));
        lints.passes(
                new UpdateCannotProceed(), manifest("Deployment", rolling.formatted(4, 1), "", full), machines(2, 0));
        lints.finds(
                new UpdateCannotProceed(),
                manifest("Deployment", rolling.formatted(2, 0), APART.formatted("kubernetes.io/hostname"), "args: []"),
                machines(2, 0),
                6,
                "anti-affinity");
    }

    @Test
    void aStartFirstUpdateThatWaitsForAPlace() {
        String most = "replicas: 2, placement: { max_replicas_per_node: 1 }, update_config: { order: %s }";
        lints.finds(
                new UpdateCannotProceed(),
                service(most.formatted("start-first"), ""),
                machines(2, 0),
                4,
                "max replicas per node");
        lints.passes(new UpdateCannotProceed(), service(most.formatted("start-first"), ""), machines(3, 0));
        lints.passes(new UpdateCannotProceed(), service(most.formatted("stop-first"), ""), machines(2, 0));
        String port = "ports: [ { target: 80, published: 80, mode: %s } ]";
        lints.finds(
                new UpdateCannotProceed(),
                service("replicas: 2, update_config: { order: start-first }", port.formatted("host")),
                4,
                "occupies port 80");
        lints.passes(
                new UpdateCannotProceed(),
                service("replicas: 2, update_config: { order: start-first }", port.formatted("ingress")));
    }

    @Test
    void aMajorityInOneOfTheZonesThereAre() {
        String spread = "topologySpreadConstraints: [ { maxSkew: 1, topologyKey: topology.kubernetes.io/zone,"
                + " whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } } ]";
        String three = etcd(3, spread);
        lints.finds(new QuorumInOneZone(), three, machines(4, 2), 9, "2 of its 3 members would be in zone");
        lints.passes(new QuorumInOneZone(), three, machines(3, 3));
        String anywhere = etcd(3, "");
        lints.finds(new QuorumInOneZone(), anywhere, machines(6, 3), 9, "nothing keeps its 3 members");
        lints.passes(new QuorumInOneZone(), anywhere, machines(3, 3));
        lints.finds(new QuorumInOneZone(), anywhere, 9, "on one machine or in one zone");
        lints.passes(new QuorumInOneZone(), anywhere.replace("etcd:3.5", "nginx:1.27"));
        lints.passes(new QuorumInOneZone(), etcd(3, APART.formatted("kubernetes.io/hostname")));
    }

    private static String etcd(int replicas, String pod) {
        return manifest("StatefulSet", "replicas: " + replicas, pod, "args: []").replace("app:1", "coreos/etcd:3.5");
    }

    @Test
    void noFileIsWithoutARule() {
        assertThat(Linter.rules())
                .extracting(LintRule::name)
                .doesNotHaveDuplicates()
                .hasSizeGreaterThan(15);
        assertThat(Linter.rules()).allSatisfy(rule -> {
            assertThat(rule.advice()).endsWith(".");
            assertThat(rule.source()).isNotBlank();
        });
    }
}
