package dev.drydock.manifest.kube;

import static dev.drydock.manifest.kube.Manifests.accepted;
import static dev.drydock.manifest.kube.Manifests.deployment;
import static dev.drydock.manifest.kube.Manifests.terms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.KubeFacts.BrokenReference;
import dev.drydock.manifest.KubeFacts.Harm;
import dev.drydock.manifest.Omissions;
import dev.drydock.sim.orchestration.KubeTerms.Defect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReferencesTest {
    private static final String OBJECTS = """
        ---
        apiVersion: v1
        kind: List
        items:
        - { apiVersion: v1, kind: ConfigMap, metadata: { name: c }, binaryData: { k: YQ== } }
        - { apiVersion: v1, kind: Secret, metadata: { name: s }, stringData: { k: a } }
        - { apiVersion: v1, kind: Secret, metadata: { name: empty } }
        - { apiVersion: v1, kind: ServiceAccount, metadata: { name: here } }
        - { apiVersion: v1, kind: ServiceAccount, metadata: { name: there, namespace: other } }
        - { apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: { name: r, namespace: other } }
        - { apiVersion: v1, kind: PersistentVolume, metadata: { name: v }, spec: { storageClassName: manual } }
        - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: a }, spec: { storageClassName: manual } }
        - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: b }, spec: { storageClassName: fast } }
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        serviceAccountName: here | |
        serviceAccountName: default | |
        serviceAccount: there | the ServiceAccount 'there' |
        priorityClassName: gold | the PriorityClass 'gold' |
        priorityClassName: system-node-critical | |
        runtimeClassName: r | |
        runtimeClassName: x | the RuntimeClass 'x' |
        volumes: [{name: v, persistentVolumeClaim: {claimName: a}}] | |
        volumes: [{name: v, persistentVolumeClaim: {claimName: b}}] | the StorageClass 'fast' |
        volumes: [{name: v, persistentVolumeClaim: {claimName: x}}] | the PersistentVolumeClaim 'x' |
        volumes: [{name: v, configMap: {name: c, items: [{key: k, path: p}]}}] | |
        volumes: [{name: v, configMap: {name: c, items: [{key: x, path: p}]}}] | | the ConfigMap 'c' has no key 'x'
        volumes: [{name: v, configMap: {name: c, optional: yes, items: [{key: x, path: p}]}}] | |
        volumes: [{name: unmounted, configMap: {name: c, items: [{key: x, path: p}]}}] | |
        volumes: [{name: v, secret: {secretName: empty, items: [{key: x, path: p}]}}] | the key 'x' in the Secret 'empty' |
        volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: x, path: p}]}}]}}] | | the Secret 's' has no key 'x'
        initContainers: [{name: i, image: i, env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: x}}}]}] | | the Secret 's' has no key 'x'
        """)
    void aReferenceIsResolvedAssumedOrBroken(String pod, String assumed, String defect) {
        Imported imported = accepted(deployment("", pod, """
            volumeMounts: [ { name: v, mountPath: /v } ]
            ports: [ { name: http, containerPort: 80 } ]
            startupProbe: { httpGet: { port: http } }
            """) + OBJECTS);
        assertThat(Defect.in(terms(imported)).map(Defect::reason).orElse(null)).isEqualTo(defect);
        assertThat(Omissions.about(Concern.UPDATE).in(imported.omissions()).stream()
                        .filter(sentence -> sentence.startsWith("This assumes"))
                        .findFirst()
                        .orElse(null))
                .isEqualTo(assumed == null ? null : "This assumes that the cluster has " + assumed + ".");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        policy/v1 | PodDisruptionBudget | shop | selector: {matchLabels: {app: web}} |
        policy/v1 | PodDisruptionBudget | default | selector: {matchLabels: {app: web}} | NO_EFFECT
        policy/v1 | PodDisruptionBudget | | selector: {matchLabels: {app: web}} | UNKNOWN
        policy/v1 | PodDisruptionBudget | shop | selector: {matchLabels: {app: db}} | UNKNOWN
        policy/v1 | PodDisruptionBudget | argo | selector: {matchLabels: {app: web}} |
        v1 | Service | shop | selector: {app: web}, ports: [{port: 80, targetPort: http}] |
        v1 | Service | shop | selector: {app: web}, ports: [{port: 80, targetPort: 81}] |
        v1 | Service | shop | selector: {app: web}, ports: [{port: 80, targetPort: htttp}] | NO_EFFECT
        v1 | Service | other | selector: {app: web}, ports: [{port: 80}] | NO_EFFECT
        v1 | Service | other | selector: {app: web}, type: ExternalName, externalName: a.example |
        autoscaling/v2 | HorizontalPodAutoscaler | other | maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web} | NO_EFFECT
        autoscaling/v2 | HorizontalPodAutoscaler | shop | maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: db} | UNKNOWN
        autoscaling/v2 | HorizontalPodAutoscaler | argo | maxReplicas: 2, scaleTargetRef: {kind: Rollout, name: r} |
        """)
    void referencesToWorkloadsAreOnlyWrongIfNothingElseCanMatch(
            String version, String kind, String namespace, String spec, Harm harm) {
        String web = deployment("", "", "ports: [ { name: http, containerPort: 80 } ]")
                .replace("{ name: web }", "{ name: web, namespace: shop }");
        Imported imported = accepted(
                web + """
            ---
            { apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: { name: r, namespace: argo } }
            ---
            { apiVersion: %s, kind: %s, metadata: { name: a%s }, spec: { %s } }
            """.formatted(version, kind, namespace == null ? "" : ", namespace: " + namespace, spec));
        assertThat(imported.facts().broken().stream()
                        .map(BrokenReference::harm)
                        .findFirst()
                        .orElse(null))
                .isEqualTo(harm);
    }
}
