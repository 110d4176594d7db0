package dev.drydock.manifest.kube;

import static dev.drydock.manifest.kube.Manifests.accepted;
import static dev.drydock.manifest.kube.Manifests.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Omission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No field or kind is dropped in silence: another value changes what is simulated, or the field is reported as not simulated,
 * or it is listed here with the reason. The fields are those of {@link FieldTypes}, so a new one is covered at once.
 */
class EveryFieldTest {
    /** Fields that are marked as used although the value that this test gives them changes nothing, by reason. */
    private static final Map<String, String> SILENT = Map.of(
            "identifies the object or reports its state",
            "ObjectMeta\\..*|\\w+\\.(apiVersion|kind|status)|V2CrossVersionObjectReference.name",
            "says how a probe asks, and every probe gets the container's answer",
            "(GRPC|HTTPGet|TCPSocket)Action\\..*|HTTPHeader\\..*",
            "says how a port is reached",
            "ContainerPort.name|ServicePort.(name|protocol|targetPort)|ServiceSpec.type",
            "says how a volume is mounted",
            "Volume.name|PersistentVolumeClaimVolumeSource.readOnly",
            "counts only with certain values, which other tests have",
            "Container.imagePullPolicy|PersistentVolumeClaimSpec.(accessModes|storageClassName|volumeName)|PodSpec.priorityClassName|ServiceSpec.selector|V2MetricSpec.type",
            "counts only together with another field, as in other tests",
            "ContainerPort.(containerPort|hostIP)|PodSpec.hostNetwork|PodAffinityTerm.topologyKey|WeightedPodAffinityTerm.weight|PodDisruptionBudgetSpec.maxUnavailable|ScopedResourceSelectorRequirement.(operator|values)");

    private static final Map<String, Object> LABELS = Map.of("app", "web");
    private static final Map<String, Object> TEMPLATE = Map.of(
            "metadata",
            Map.of("labels", LABELS),
            "spec",
            Map.of("containers", List.of(Map.of("name", "web", "image", "web:1"))));
    private static final Map<String, Object> WORKLOAD =
            Map.of("selector", Map.of("matchLabels", LABELS), "template", TEMPLATE);

    /** The spec of a valid object of each kind whose fields are checked. */
    private static final Map<String, Map<String, Object>> SPECS = new TreeMap<>(Map.ofEntries(
            Map.entry("Deployment", WORKLOAD),
            Map.entry("StatefulSet", WORKLOAD),
            Map.entry("DaemonSet", WORKLOAD),
            Map.entry("ReplicaSet", WORKLOAD),
            Map.entry("ReplicationController", Map.of("template", TEMPLATE)),
            Map.entry("Service", Map.of("selector", LABELS)),
            Map.entry(
                    "HorizontalPodAutoscaler",
                    Map.of("maxReplicas", 9, "scaleTargetRef", Map.of("kind", "Deployment", "name", "web"))),
            Map.entry("PodDisruptionBudget", Map.of("minAvailable", 1, "selector", Map.of())),
            Map.entry("Node", Map.of()),
            Map.entry("LimitRange", Map.of("limits", List.of(Map.of("type", "Container")))),
            Map.entry("ResourceQuota", Map.of("hard", Map.of("pods", 9))),
            Map.entry("PersistentVolumeClaim", Map.of("accessModes", List.of("ReadWriteOnce")))));

    private final Set<String> visited = new HashSet<>();
    private final Set<String> silent = new TreeSet<>();

    @Test
    @Tag("simulation")
    void everyFieldIsUsedOrReported() {
        SPECS.keySet()
                .forEach(kind -> visit(kind, Kinds.named(kind).orElseThrow().type(), List.of()));
        assertThat(visited).contains("PodSpec", "Container", "LimitRangeItem", "V2MetricSpec");
        assertThat(silent)
                .filteredOn(field -> SILENT.values().stream().noneMatch(field::matches))
                .isEmpty();
        assertThat(SILENT.values()).allMatch(fields -> silent.stream().anyMatch(field -> field.matches(fields)));
    }

    /** A key on the way to a field, with the type of its value. */
    private record Step(String key, String type) {
        String element() {
            return type.replaceAll("[\\[\\]]", "");
        }
    }

    private void visit(String kind, String type, List<Step> above) {
        if (!visited.add(type)) {
            return;
        }
        FieldTypes.of(type).orElseThrow().forEach((key, field) -> {
            List<Step> path = new ArrayList<>(above);
            path.add(new Step(key, field.type()));
            Imported one = read(kind, path, 0);
            String at = kind + "/tested."
                    + String.join(".", path.stream().map(Step::key).toList()) + ".";
            boolean reported = one.findings().stream()
                    .anyMatch(each -> each.kind() == Finding.Kind.IGNORED
                            && each.path().contains(".")
                            && at.startsWith(each.path().replace("[0]", "") + "."));
            if (reported) {
                return;
            }
            if (FieldTypes.of(path.getLast().element()).isPresent()) {
                visit(kind, path.getLast().element(), path);
            } else if (outcome(one).equals(outcome(read(kind, path, 1)))) {
                silent.add(type + "." + key);
            }
        });
    }

    private static List<Object> outcome(Imported imported) {
        return List.of(
                imported.workloads(),
                imported.machines(),
                imported.routes(),
                imported.omissions(),
                imported.errors().stream().map(Finding::text).toList());
    }

    private static Imported read(String kind, List<Step> path, int variant) {
        Map<String, Object> object = Map.of(
                "apiVersion",
                Kinds.named(kind).orElseThrow().version(),
                "kind",
                kind,
                "metadata",
                Map.of("name", "tested"),
                "spec",
                SPECS.get(kind));
        return Manifests.read(
                deployment("", "volumes: [ { name: v, persistentVolumeClaim: { claimName: tested } } ]", "") + "---\n"
                        + flow(with(object, path, variant)));
    }

    private static Object with(Object base, List<Step> path, int variant) {
        Map<Object, Object> map = new TreeMap<>(base instanceof Map<?, ?> given ? given : Map.of());
        Step step = path.getFirst();
        Object below = map.get(step.key()) instanceof List<?> list ? list.getFirst() : map.get(step.key());
        Object value =
                path.size() == 1 ? sample(step.element(), variant) : with(below, path.subList(1, path.size()), variant);
        map.put(step.key(), step.type().startsWith("[") ? List.of(value) : value);
        return map;
    }

    private static Object sample(String type, int variant) {
        if (type.startsWith("{")) {
            return Map.of("cpu", sample(type.substring(1, type.length() - 1), variant));
        }
        return switch (type) {
            case "whole", "number", "quantity", "intOrText" -> 2 + variant;
            case "truth" -> variant == 0;
            case "text" -> variant == 0 ? "a" : "b";
            default -> Map.of();
        };
    }

    private static String flow(Object value) {
        return value.toString().replace("=", ": ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "apps", "batch", "autoscaling", "policy"})
    void everyBuiltInKindIsReadOrKnownToBeHarmless(String group) {
        String harmless =
                "Binding|ComponentStatus|ConfigMap|ControllerRevision|Endpoints|Event|Eviction|PodSecurityPolicy|PodTemplate|Scale|Secret|ServiceAccount";
        assertThat(Kinds.builtIn(group).orElseThrow())
                .allMatch(kind -> Kinds.named(kind).isPresent() || kind.matches(harmless + "|Job|CronJob|Namespace"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        example.org/v1           | NeverSeen             | spec: {}                                 | PODS
        monitoring.coreos.com/v1 | Prometheus            | spec: { replicas: 2 }                    | PODS
        argoproj.io/v1alpha1     | Rollout               | spec: {}                                 | PODS
        serving.knative.dev/v1   | Service               | spec: {}                                 | PODS
        autoscaling.k8s.io/v1    | VerticalPodAutoscaler | spec: {}                                 | PODS
        autoscaling.k8s.io/v1    | VerticalPodAutoscaler | spec: { updatePolicy: { updateMode: 'Off' } } |
        networking.istio.io/v1   | VirtualService        | spec: {}                                 | REQUESTS
        monitoring.coreos.com/v1 | ServiceMonitor        | spec: {}                                 |
        cert-manager.io/v1       | Certificate           | spec: {}                                 |
        batch/v1                 | Job                   | spec: { template: { spec: { containers: [ { resources: {} } ] } } } |
        batch/v1                 | Job                   | spec: { template: { spec: { containers: [ { resources: { limits: { cpu: 1 } } } ] } } } | ROOM
        v1                       | Namespace             | spec: {}                                 |
        admissionregistration.k8s.io/v1 | MutatingWebhookConfiguration | webhooks: [ { rules: [ { apiGroups: [ '' ], resources: [ pods ] } ] } ] | PODS
        admissionregistration.k8s.io/v1 | MutatingWebhookConfiguration | webhooks: [ { rules: [ { apiGroups: [ a.io ], resources: [ '*' ] } ] } ] |
        """)
    void otherKindsMatterUnlessTheyAreKnownNotTo(String version, String kind, String rest, Concern concern) {
        Imported imported =
                accepted("{ apiVersion: " + version + ", kind: " + kind + ", metadata: { name: a }, " + rest + " }");
        assertThat(imported.omissions().stream().map(Omission::concern))
                .isEqualTo(Stream.ofNullable(concern).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodeName: m1",
                "schedulerName: volcano",
                "runtimeClassName: kata",
                "schedulingGates: [ { name: a } ]",
                "volumes: [ { name: v, gcePersistentDisk: { pdName: a } } ]"
            })
    void fieldsThatDecideWherePodsRunAreNamed(String field) {
        assertThat(accepted(deployment("", field, "")).omissions())
                .isNotEmpty()
                .allMatch(each ->
                        each.concern() == Concern.PODS && each.workload().equals("web"));
    }

    @Test
    void injectedContainersAreNamed() {
        String annotated = deployment("", "", "")
                .replace("metadata: { labels:", "metadata: { annotations: { linkerd.io/inject: enabled }, labels:");
        assertThat(accepted(annotated).omissions()).extracting(Omission::what).containsExactly("'linkerd.io/inject'");
        assertThat(accepted(annotated.replace("enabled", "disabled")).omissions())
                .isEmpty();
    }

    @Test
    void whatEveryManifestHasStaysQuiet() {
        assertThat(accepted(deployment("paused: no\nrevisionHistoryLimit: 3", """
            schedulerName: default-scheduler
            serviceAccountName: default
            securityContext: { runAsUser: 1000 }
            volumes: [ { name: v, configMap: { name: a, optional: true } } ]
            """, """
            args: [ a ]
            env: [ { name: A, value: b } ]
            volumeMounts: [ { name: v, mountPath: /v } ]
            """))
                        .omissions())
                .isEmpty();
    }
}
