package dev.drydock.manifest.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Definition;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.files.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes restart replicas, for each command that deploys them. */
class ConsequencesTest {
    private static final String SERVICE = "services: { web: { image: web, %s } }";
    private static final String WORKLOAD = """
        apiVersion: apps/v1
        kind: %s
        metadata: { name: web }
        spec:
          %s
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec: { containers: [ { name: app, image: web, %s } ] }
        """;

    @TempDir
    private Path folder;

    private List<Definition> read(String name, String text, Target target) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        return Manifests.definitions(List.of(file), ImportOptions.DEFAULT.of(target));
    }

    private Consequence web(Target target, String before, String after) throws IOException {
        List<Consequence> all =
                Consequences.of(read("old.yml", before, target), read("new.yml", after, target), target);
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    /** The fields that docker/compose leaves out of a service's hash, and those that docker/cli puts into a task. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "user: '1' | user: '2' | REPLACED | REPLACED",
                "ports: ['80:80'] | ports: ['81:80'] | REPLACED | REPLACED",
                "depends_on: [a] | depends_on: [b] | UPDATED | UPDATED",
                "build: . | build: ./app | UPDATED | UPDATED",
                "profiles: [a] | profiles: [b] | UPDATED | UPDATED",
                "container_name: a | container_name: b | REPLACED | UPDATED",
                "labels: { a: b } | labels: { a: c } | REPLACED | REPLACED",
                "deploy: { replicas: 2 } | deploy: { replicas: 3 } | SCALED | SCALED",
                "deploy: { labels: { a: b } } | deploy: { labels: { a: c } } | REPLACED | UPDATED",
                "deploy: { update_config: { delay: 1s } } | deploy: { update_config: { delay: 2s } } | REPLACED |"
                        + " UPDATED",
                "deploy: { mode: replicated } | deploy: { mode: global } | REPLACED | REFUSED",
                "deploy: { placement: { constraints: [node.role==manager] } } | deploy: {} | REPLACED | MOVED",
                "deploy: { resources: { limits: { memory: 1G } } } | deploy: {} | REPLACED | REPLACED",
            })
    void composeAndSwarmDifferInWhatRestarts(String before, String after, DeployEffect compose, DeployEffect swarm)
            throws IOException {
        assertThat(web(Target.COMPOSE, SERVICE.formatted(before), SERVICE.formatted(after))
                        .effect())
                .isEqualTo(compose);
        assertThat(web(Target.SWARM, SERVICE.formatted(before), SERVICE.formatted(after))
                        .effect())
                .isEqualTo(swarm);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                "environment: [A=1] | environment: { A: 1 }",
                "command: run  fast | command: [run, fast]",
                "stop_grace_period: 90s | stop_grace_period: 1m30s",
                "deploy: { resources: { limits: { memory: 1G } } } | deploy: { resources: { limits: { memory: 1024M }"
                        + " } }",
                "healthcheck: { retries: 3 } | healthcheck: { retries: '3' }",
                "x-note: a | x-note: b",
            })
    void anotherSpellingChangesNothing(String before, String after) throws IOException {
        Consequence consequence = web(Target.SWARM, SERVICE.formatted(before), SERVICE.formatted(after));
        assertThat(consequence.effect()).isEqualTo(DeployEffect.UNCHANGED);
        assertThat(consequence.keys()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Deployment | replicas: 2 | replicas: 3 | SCALED | spec.replicas",
                "Deployment | minReadySeconds: 1 | minReadySeconds: 2 | UPDATED | spec.minReadySeconds",
                "StatefulSet | serviceName: a | serviceName: b | REFUSED | spec.serviceName",
                "StatefulSet | minReadySeconds: 1 | minReadySeconds: 2 | UPDATED | spec.minReadySeconds",
            })
    void kubernetesRestartsNothingForFieldsOutsideTheTemplate(
            String kind, String before, String after, DeployEffect effect, String key) throws IOException {
        Consequence consequence =
                web(Target.KUBERNETES, WORKLOAD.formatted(kind, before, ""), WORKLOAD.formatted(kind, after, ""));
        assertThat(consequence.effect()).isEqualTo(effect);
        assertThat(consequence.keys()).containsExactly(key);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "env: [ { name: A, value: b } ] | env: [ { name: A, value: c } ] | REPLACED",
                "resources: { limits: { cpu: 500m } } | resources: { limits: { cpu: '0.5' } } | UNCHANGED",
                "terminationMessagePath: /dev/termination-log |  | UNCHANGED",
                "readinessProbe: { exec: { command: [a] }, periodSeconds: 10 } | readinessProbe: { exec: { command:"
                        + " [a] } } | UNCHANGED",
            })
    void podsAreReplacedWhenTheirTemplateMeansSomethingElse(String before, String after, DeployEffect effect)
            throws IOException {
        String old = WORKLOAD.formatted("Deployment", "", before);
        String now = WORKLOAD.formatted("Deployment", "", after == null ? "" : after);
        assertThat(web(Target.KUBERNETES, old, now).effect()).isEqualTo(effect);
    }

    /** Results of such changes with an API server and controllers of Kubernetes 1.34.3. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "imagePullPolicy: Always | UNCHANGED",
                "imagePullPolicy: IfNotPresent | REPLACED",
                "ports: [] | UNCHANGED",
                "stdin: false, workingDir: '' | UNCHANGED",
                "securityContext: {} | REPLACED",
                "lifecycle: {} | REPLACED",
                "resources: {} | UNCHANGED",
            })
    void keysThatSayWhatIsUsualRestartNothing(String added, DeployEffect effect) throws IOException {
        String old = WORKLOAD.formatted("Deployment", "", "");
        String now = WORKLOAD.formatted("Deployment", "", added);
        assertThat(web(Target.KUBERNETES, old, now).effect()).isEqualTo(effect);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Deployment | env: [ { name: A }, { name: B } ] | env: [ { name: B }, { name: A } ] | REPLACED",
                "Deployment | env: [ { name: A, value: '' } ] | env: [ { name: A } ] | UNCHANGED",
                "Deployment | resources: { limits: { cpu: 1m } } | resources: { limits: { cpu: 0.0001 } } | UNCHANGED",
                "Deployment | resources: { limits: { memory: 128Mi } } | resources: { limits: { memory: 134217728 } } |"
                        + " UNCHANGED",
                "StatefulSet | resources: { limits: { memory: 128Mi } } | resources: { limits: { memory: 134217728 } }"
                        + " | REPLACED",
                "DaemonSet | resources: { limits: { memory: 128Mi } } | resources: { limits: { memory: 131072Ki } } |"
                        + " UNCHANGED",
            })
    void anotherOrderRestartsPodsAndAnotherSpellingSeldom(String kind, String before, String after, DeployEffect effect)
            throws IOException {
        String old = WORKLOAD.formatted(kind, "", before);
        assertThat(web(Target.KUBERNETES, old, WORKLOAD.formatted(kind, "", after))
                        .effect())
                .isEqualTo(effect);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Deployment | replicas: 1; minReadySeconds: 0; revisionHistoryLimit: 10; progressDeadlineSeconds: 600;"
                        + " paused: false | UNCHANGED",
                "Deployment | strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 25%, maxUnavailable: 25% } }"
                        + " | UNCHANGED",
                "Deployment | strategy: { type: Recreate } | UPDATED",
                "StatefulSet | podManagementPolicy: OrderedReady; updateStrategy: { rollingUpdate: { partition: 0 } } |"
                        + " UNCHANGED",
                "StatefulSet | podManagementPolicy: Parallel | REFUSED",
                "StatefulSet | updateStrategy: { type: OnDelete } | REFUSED",
                "DaemonSet | updateStrategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } | UNCHANGED",
                "DaemonSet | updateStrategy: { type: OnDelete } | UPDATED",
            })
    void defaultsWrittenDownChangeNothing(String kind, String added, DeployEffect effect) throws IOException {
        String old = WORKLOAD.formatted(kind, "", "");
        String now = WORKLOAD.formatted(kind, added.replace("; ", "\n  "), "");
        assertThat(web(Target.KUBERNETES, old, now).effect()).isEqualTo(effect);
    }

    @Test
    void podsThatWaitForSomeoneToDeleteThemAreNotReplaced() throws IOException {
        String old = WORKLOAD.formatted("StatefulSet", "updateStrategy: { type: OnDelete }", "");
        Consequence consequence = web(Target.KUBERNETES, old, old.replace("image: web", "image: web2"));
        assertThat(consequence.effect()).isEqualTo(DeployEffect.UPDATED);
        assertThat(consequence.keys()).containsExactly("containers[app].image");
        assertThat(consequence.note()).contains("until they are deleted");
    }

    @Test
    void workloadsComeAndGo() throws IOException {
        List<Consequence> all = Consequences.of(
                read("old.yml", "services: { a: { image: a }, b: { image: b } }", Target.SWARM),
                read("new.yml", "services: { c: { image: c }, b: { image: b } }", Target.SWARM),
                Target.SWARM);
        assertThat(all).extracting(Consequence::workload).containsExactly("c", "b", "a");
        assertThat(all)
                .extracting(Consequence::effect)
                .containsExactly(DeployEffect.CREATED, DeployEffect.UNCHANGED, DeployEffect.LEFT);
        assertThat(all.getLast().note()).isEqualTo("docker stack deploy --prune removes it");
    }
}
