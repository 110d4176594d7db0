package dev.drydock.manifest.kube;

import static dev.drydock.manifest.kube.Manifests.accepted;
import static dev.drydock.manifest.kube.Manifests.deployment;
import static dev.drydock.manifest.kube.Manifests.only;
import static dev.drydock.manifest.kube.Manifests.read;
import static dev.drydock.manifest.kube.Manifests.terms;
import static dev.drydock.manifest.kube.Manifests.told;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.drydock.manifest.Finding.Kind;
import dev.drydock.manifest.Imported;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubernetesManifestsTest {

    @Test
    void hostPortsHaveAddressAndProtocolAndThoseOfSidecarsCount() {
        Imported imported = read("""
            apiVersion: v1
            kind: Pod
            metadata: { name: dns }
            spec:
              initContainers:
                - { name: first, image: a, ports: [ { containerPort: 1, hostPort: 1 } ] }
                - { name: side, image: a, restartPolicy: Always, ports: [ { containerPort: 2, hostPort: 2 } ] }
              containers:
                - name: dns
                  image: coredns
                  ports:
                    - { containerPort: 53, hostPort: 53, protocol: UDP }
                    - { containerPort: 53, hostPort: 53, hostIP: 0.0.0.0 }
                    - { containerPort: 80, hostPort: 80, hostIP: 10.0.0.7 }
                    - { containerPort: 99 }
            """);
        assertThat(imported.workloads().get(0).kube().orElseThrow().ports())
                .hasToString("2/tcp, 53/tcp, 53/udp, 10.0.0.7:80/tcp");
    }

    @Test
    void aDeploymentAndItsService() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/manifests/kubernetes.yml")) {
            Imported imported = accepted(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            WorkloadSpec web = only(imported);
            assertThat(web.name()).isEqualTo("my-web-app");
            assertThat(web.replicas()).isEqualTo(3);
            assertThat(web.containers().get(0).image().name()).isEqualTo("my-web-app:latest");
            assertThat(imported.routes())
                    .containsExactly(new Imported.Route("my-web-app", List.of("my-web-app"), List.of(80)));
            assertThat(imported.findings()).isEmpty();
        }
    }

    @Test
    void whatIsNotSaidHasKubernetesDefaults() {
        KubeTerms terms = terms(accepted(deployment("", "", "")));
        assertThat(terms).isEqualTo(KubeTerms.DEFAULT);
    }

    @Test
    void everyKindOfWorkload() {
        Imported imported = accepted("""
            # nothing yet
            ---
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: db }
            spec:
              serviceName: db
              replicas: 3
              podManagementPolicy: Parallel
              updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 2 } }
              selector: { matchLabels: { app: db } }
              template:
                metadata: { labels: { app: db } }
                spec: { containers: [ { name: db, image: etcd } ], terminationGracePeriodSeconds: 5 }
            --- # and one on each node
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: { name: logs }
            spec:
              selector: { matchLabels: { app: logs } }
              template:
                metadata: { labels: { app: logs } }
                spec: { containers: [ { name: logs, image: fluentd } ], hostNetwork: true }
            ---
            { "apiVersion": "v1", "kind": "List", "items": [
              { "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "one" },
                "spec": { "containers": [ { "name": "c", "image": "busybox",
                  "ports": [ { "containerPort": 80, "hostPort": 8080 } ] } ] } },
              { "apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": { "name": "rs" },
                "spec": { "replicas": 2, "selector": { "matchLabels": { "app": "rs" } },
                  "template": { "metadata": { "labels": { "app": "rs" } },
                    "spec": { "containers": [ { "name": "c", "image": "busybox" } ] } } } } ] }
            """);
        assertThat(imported.workloads())
                .extracting(WorkloadSpec::name, WorkloadSpec::kind, WorkloadSpec::replicas)
                .containsExactly(
                        tuple("db", WorkloadSpec.Kind.STATEFUL, 3),
                        tuple("logs", WorkloadSpec.Kind.GLOBAL, 1),
                        tuple("one", WorkloadSpec.Kind.SINGLE, 1),
                        tuple("rs", WorkloadSpec.Kind.REPLICATED, 2));
        KubeTerms db = imported.workloads().get(0).kube().orElseThrow();
        assertThat(db.parallel()).isTrue();
        assertThat(db.rollout().partition()).isEqualTo(2);
        assertThat(db.rollout().maxUnavailable()).isEqualTo(IntOrPercent.of(1));
        assertThat(db.graceNanos()).isEqualTo(5_000_000_000L);
        assertThat(imported.workloads().get(2).kube().orElseThrow().hostPorts()).containsExactly(8080);
        assertThat(told(imported, Kind.IGNORED))
                .containsExactly("8:3 StatefulSet/db.spec.serviceName: 'serviceName' is not simulated");
    }

    @Test
    void jsonObjectsOneAfterTheOther() {
        Imported imported = accepted("""
            { "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "a{" },
              "spec": { "containers": [ { "name": "c", "image": "busy\\"}box" } ] } }
            { "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "b" },
              "spec": { "containers": [ { "name": "c", "image": "busybox", "tty": true } ] } }
            """);
        assertThat(imported.workloads()).extracting(WorkloadSpec::name).containsExactly("a{", "b");
        assertThat(told(imported, Kind.IGNORED))
                .containsExactly("4:64 Pod/b.spec.containers[0].tty: 'tty' is not simulated");
    }

    @Test
    void kindsThatNoModelUsesAreTold() {
        Imported imported = accepted("""
            apiVersion: batch/v1
            kind: CronJob
            metadata: { name: nightly }
            ---
            apiVersion: cert-manager.io/v1
            kind: Certificate
            metadata: { name: web }
            spec: { anything: [ { goes: here } ] }
            """);
        assertThat(told(imported, Kind.IGNORED))
                .containsExactly(
                        "2:1 CronJob/nightly: objects of kind CronJob are not simulated",
                        "6:1 Certificate/web: objects of kind Certificate of cert-manager.io/v1 are not simulated");
    }

    @Test
    void aServiceThatChoosesNothingIsAWarning() {
        Imported imported = accepted("""
            apiVersion: v1
            kind: Service
            metadata: { name: web }
            spec: { selector: { app: wbe }, ports: [ { port: 80 } ] }
            """);
        assertThat(told(imported, Kind.WARNING))
                .containsExactly(
                        "4:19 Service/web.spec.selector: the Service 'web' finds no pod with app=wbe in the namespace 'default'");
        assertThat(imported.routes()).containsExactly(new Imported.Route("web", List.of(), List.of(80)));
    }

    @Test
    void objectsOfSeveralFilesBelongTogether() {
        Imported imported = KubernetesManifests.read(
                List.of(new ScenarioText("service.yaml", """
                    apiVersion: v1
                    kind: Service
                    metadata: { name: front }
                    spec: { selector: { app: web }, ports: [ { port: 80 } ] }
                    """), new ScenarioText("web.yaml", deployment("", "", ""))),
                false);
        assertThat(imported.findings()).isEmpty();
        assertThat(imported.routes().get(0).workloads()).containsExactly("web");
    }

    @Test
    void anOlderVersionIsReadAsTheCurrentOne() {
        Imported imported = accepted("""
            apiVersion: extensions/v1beta1
            kind: Deployment
            metadata: { name: old }
            spec:
              template:
                metadata: { labels: { app: old } }
                spec: { containers: [ { name: c, image: busybox } ] }
            """);
        assertThat(only(imported).name()).isEqualTo("old");
        assertThat(told(imported, Kind.WARNING))
                .containsExactly(
                        "1:1 Deployment/old.apiVersion: Kubernetes 1.16 removed Deployment from extensions/v1beta1: write"
                                + " apps/v1 (kubectl apply rejects it)");
    }

    @Test
    void anObjectThatIsThereTwiceCountsAsItsLaterOne() {
        Imported imported = read(deployment("replicas: 2", "", "") + "---\n" + deployment("replicas: 5", "", ""));
        assertThat(only(imported).replicas()).isEqualTo(5);
        assertThat(told(imported, Kind.WARNING)).hasSize(1);
    }

    @Test
    void workloadsOfOneNameAreToldApart() {
        Imported imported = accepted(deployment("", "", "") + "---\n"
                + deployment("", "", "").replace("{ name: web }", "{ name: web, namespace: test }"));
        assertThat(imported.workloads()).extracting(WorkloadSpec::name).containsExactly("web", "deployment-web");
    }

    @Test
    void mergedMapsAreRead() {
        WorkloadSpec web = only(accepted("""
            apiVersion: v1
            kind: Pod
            metadata: { name: web }
            spec:
              containers:
                - &base { name: a, image: nginx, resources: { requests: { cpu: 1 } } }
                - { <<: *base, name: b }
            """));
        assertThat(web.containers()).extracting(each -> each.name()).containsExactly("a", "b");
        assertThat(web.requests().cpuMillis()).isEqualTo(2000);
    }

    @Test
    void aPodMayBeRestartedOnlyAfterFailures() {
        var imported = accepted("""
            apiVersion: v1
            kind: Pod
            metadata: { name: once }
            spec: { restartPolicy: OnFailure, containers: [ { name: once, image: batch } ] }
            """);
        assertThat(only(imported).containers().getFirst().restart().mode()).isEqualTo(RestartPolicy.Mode.ON_FAILURE);
        assertThat(told(imported, Kind.IGNORED)).isEmpty();
    }

    @Test
    void aStatefulSetReplacesOnePodAtATime() {
        var imported = accepted("""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: db }
            spec:
              selector: { matchLabels: { app: db } }
              updateStrategy: { rollingUpdate: { maxUnavailable: 3 } }
              template: { metadata: { labels: { app: db } }, spec: { containers: [ { name: db, image: db } ] } }
            """);
        assertThat(told(imported, Kind.IGNORED)).singleElement().asString().contains("one pod at a time");
    }

    @Test
    void podsThatHelmRunsAsTestsAreNoWorkloads() {
        Imported imported = accepted("""
            apiVersion: v1
            kind: Pod
            metadata: { name: try, annotations: { helm.sh/hook: test } }
            spec: { restartPolicy: Never, containers: [ { name: wget, image: busybox } ] }
            """);
        assertThat(imported.workloads()).isEmpty();
        assertThat(told(imported, Kind.IGNORED))
                .containsExactly("1:1 Pod/try: Helm runs this pod as a hook (test), not as part of the release");
    }
}
