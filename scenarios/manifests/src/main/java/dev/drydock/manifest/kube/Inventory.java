package dev.drydock.manifest.kube;

import dev.drydock.manifest.KubeFacts.DataObject;
import dev.drydock.manifest.KubeFacts.Listed;
import dev.drydock.manifest.KubeFacts.ServiceAddress;
import dev.drydock.scenario.text.YamlValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The objects of the files, of any kind, with the little that references to them need. */
final class Inventory {
    private final List<Listed> objects = new ArrayList<>();
    private final Set<String> defined = new HashSet<>();
    private final Map<String, Set<String>> dataKeys = new HashMap<>();
    private final Map<String, DataObject> dataObjects = new LinkedHashMap<>();
    private final Map<String, String> classOfClaim = new HashMap<>();
    private final Map<String, ServiceAddress> services = new LinkedHashMap<>();
    private final Set<String> withoutNamespace = new HashSet<>();
    private final Set<String> withOtherPods = new HashSet<>();
    private final Set<String> withInjection = new HashSet<>();

    /** Adds an object; it replaces an earlier one with the same name. */
    void add(String file, String kind, String version, String namespace, YamlValue value) {
        String name = Refusals.text(value, "metadata", "name");
        boolean isChecked = Kinds.read(kind, version)
                .filter(read -> FieldTypes.of(read.type()).isPresent())
                .isPresent();
        objects.add(new Listed(file, kind + "/" + (name.isEmpty() ? "?" : name), isChecked));
        String key = key(kind, namespace, name);
        defined.add(key);
        if (Refusals.text(value, "metadata", "namespace").isEmpty()) {
            withoutNamespace.add(key);
        }
        if (Kinds.read(kind, version).isEmpty()
                && UnusedObjects.mayRunPods(version.substring(0, Math.max(0, version.indexOf('/'))), kind)) {
            withOtherPods.add(namespace);
        }
        Refusals.under(value, "spec", "template", "metadata")
                .or(() -> value.under("metadata"))
                .flatMap(UnusedObjects::injection)
                .ifPresent(any -> withInjection.add(kind.equals("Namespace") ? name : namespace));
        switch (version + " " + kind) {
            case "v1 ConfigMap", "v1 Secret" -> {
                dataKeys.put(key, dataKeys(value));
                boolean immutable =
                        value.under("immutable").flatMap(YamlScalars::canonical).equals(Optional.of("true"));
                dataObjects.put(
                        key,
                        new DataObject(
                                namespace,
                                kind + "/" + name,
                                immutable,
                                immutable ? hash(value, kind.equals("Secret")) : 0));
            }
            case "v1 PersistentVolumeClaim" -> classOfClaim.put(key, storageClass(value));
            // A claim binds to a volume of its class even if no object defines that class.
            case "v1 PersistentVolume" ->
                defined.add(key("StorageClass", "", Refusals.text(value, "spec", "storageClassName")));
            case "v1 Service" ->
                services.put(
                        key,
                        new ServiceAddress(
                                namespace,
                                name,
                                Refusals.text(value, "spec", "type"),
                                Refusals.text(value, "spec", "clusterIP"),
                                selector(value)));
            default -> {}
        }
    }

    private static Map<String, String> selector(YamlValue service) {
        Map<String, String> labels = new TreeMap<>();
        Refusals.under(service, "spec", "selector")
                .ifPresent(all -> all.entries().keySet().forEach(key -> labels.put(key, Refusals.text(all, key))));
        return labels;
    }

    /** Classes belong to no namespace. */
    private static String key(String kind, String namespace, String name) {
        return Manifest.key(kind, kind.endsWith("Class") ? "" : namespace, name);
    }

    private static Set<String> dataKeys(YamlValue value) {
        Set<String> keys = new TreeSet<>();
        if (!Refusals.text(value, "type").equals("kubernetes.io/service-account-token")) {
            for (String field : List.of("data", "stringData", "binaryData")) {
                value.under(field).ifPresent(data -> keys.addAll(data.entries().keySet()));
            }
        }
        return keys;
    }

    /** Hashes the values as the API server stores them: in no order, and with {@code stringData} encoded. */
    private static long hash(YamlValue object, boolean isSecret) {
        Map<String, String> values = new TreeMap<>();
        for (String field : List.of("data", "binaryData", "stringData")) {
            object.under(field)
                    .ifPresent(data -> data.entries().forEach((key, value) -> {
                        String text = value.text().orElse("");
                        values.put(
                                key,
                                field.equals("stringData")
                                        ? Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))
                                        : isSecret || field.equals("binaryData")
                                                ? text.replaceAll("[\r\n]", "")
                                                : text);
                    }));
        }
        long hash = 0;
        for (char each : values.toString().toCharArray()) {
            hash = hash * 1_000_003 + each;
        }
        return hash;
    }

    /** Returns the class that must provide the volume of a claim; an empty text for none, or the default one. */
    static String storageClass(YamlValue claim) {
        return Refusals.text(claim, "spec", "volumeName").isEmpty()
                ? Refusals.text(claim, "spec", "storageClassName")
                : "";
    }

    /** Like the other method, by the name of the claim. */
    String storageClass(String namespace, String claim) {
        return classOfClaim.getOrDefault(key("PersistentVolumeClaim", namespace, claim), "");
    }

    /** False if {@code kubectl apply --namespace} decides where the object goes. */
    boolean statesNamespace(Manifest manifest) {
        return !withoutNamespace.contains(manifest.key());
    }

    /** True if objects that are not simulated may run pods in a namespace. */
    boolean mayHaveOtherPods(String namespace) {
        return withOtherPods.contains(namespace);
    }

    /** True if a webhook adds containers to pods in a namespace. */
    boolean injectsContainers(String namespace) {
        return withInjection.contains(namespace);
    }

    boolean has(String kind, String namespace, String name) {
        return defined.contains(key(kind, namespace, name));
    }

    /** Returns the keys of a ConfigMap or Secret; none if it is not in the files, or left for a controller to fill. */
    Set<String> keys(String kind, String namespace, String name) {
        return dataKeys.getOrDefault(key(kind, namespace, name), Set.of());
    }

    List<Listed> objects() {
        return objects;
    }

    List<ServiceAddress> services() {
        return List.copyOf(services.values());
    }

    List<DataObject> data() {
        return List.copyOf(dataObjects.values());
    }
}
