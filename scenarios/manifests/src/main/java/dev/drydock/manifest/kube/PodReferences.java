package dev.drydock.manifest.kube;

import dev.drydock.scenario.text.TextPosition;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists what the pods of a workload refer to by name and cannot do without. */
final class PodReferences {
    private final List<ToObject> objects = new ArrayList<>();
    private final List<UnknownPort> ports = new ArrayList<>();
    private final List<String> portNames = new ArrayList<>();
    private final Map<String, Name> forbiddenUsers = new LinkedHashMap<>();

    /** A name and its position, without the rest of its object. */
    record Name(String text, TextPosition place, String path) {
        static Optional<Name> under(YamlValue value, String... keys) {
            return Refusals.under(value, keys)
                    .flatMap(found -> found.text()
                            .filter(text -> !text.isEmpty() && !text.contains("{{") && !text.contains("$"))
                            .map(text -> new Name(text, found.place(), found.path())));
        }
    }

    /**
     * A reference to an object.
     *
     * @param container that needs it to start; empty if the pod needs it to be placed
     * @param keys that the object must have
     */
    record ToObject(String kind, Name name, String container, List<Name> keys) {}

    /** The port of a probe, which is not among the {@code known} names of its container. */
    record UnknownPort(String container, String probe, Name port, List<String> known) {}

    PodReferences(Manifest manifest) {
        YamlValue root = manifest.root().written().orElseThrow();
        (manifest.is("Pod") ? Refusals.under(root, "spec") : Refusals.under(root, "spec", "template", "spec"))
                .ifPresent(pod -> pod(pod, Refusals.elements(root, "spec", "volumeClaimTemplates")));
    }

    List<ToObject> objects() {
        return objects;
    }

    List<UnknownPort> ports() {
        return ports;
    }

    /** The users that containers may not run as, by container. */
    Map<String, Name> forbiddenUsers() {
        return forbiddenUsers;
    }

    /** The names of the ports of all containers. */
    List<String> portNames() {
        return portNames;
    }

    private void pod(YamlValue pod, List<YamlValue> claimTemplates) {
        add("ServiceAccount", Name.under(pod, "serviceAccountName").or(() -> Name.under(pod, "serviceAccount")));
        add("PriorityClass", Name.under(pod, "priorityClassName"));
        add("RuntimeClass", Name.under(pod, "runtimeClassName"));
        List<YamlValue> volumes = new ArrayList<>(Refusals.elements(pod, "volumes"));
        for (YamlValue claim : claimTemplates) {
            add("StorageClass", Name.under(claim, "spec", "storageClassName"));
            volumes.removeIf(replaced -> name(replaced).equals(Refusals.text(claim, "metadata", "name")));
        }
        for (YamlValue volume : volumes) {
            add("PersistentVolumeClaim", Name.under(volume, "persistentVolumeClaim", "claimName"));
            add("StorageClass", Name.under(volume, "ephemeral", "volumeClaimTemplate", "spec", "storageClassName"));
        }
        for (String key : List.of("initContainers", "containers")) {
            Refusals.elements(pod, key).forEach(container -> container(container, pod, volumes));
        }
    }

    private void add(String kind, Optional<Name> name) {
        name.ifPresent(found -> objects.add(new ToObject(kind, found, "", List.of())));
    }

    private void container(YamlValue container, YamlValue pod, List<YamlValue> volumes) {
        PodSecurity.forbiddenRoot(container, pod).ifPresent(user -> forbiddenUsers.put(name(container), user));
        portNames.addAll(names(container, "ports"));
        List<YamlValue> sources = new ArrayList<>(Refusals.elements(container, "envFrom"));
        Refusals.elements(container, "env")
                .forEach(variable -> variable.under("valueFrom").ifPresent(sources::add));
        // The kubelet skips volumes that no container mounts.
        List<String> mounted = names(container, "volumeMounts");
        for (YamlValue volume : volumes) {
            if (mounted.contains(name(volume))) {
                sources.add(volume);
                sources.addAll(Refusals.elements(volume, "projected", "sources"));
            }
        }
        sources.forEach(source -> source.entries().forEach((key, value) -> {
            switch (key) {
                case "configMap", "configMapRef", "configMapKeyRef" -> data("ConfigMap", value, name(container));
                case "secret", "secretRef", "secretKeyRef" -> data("Secret", value, name(container));
                default -> {}
            }
        }));
        for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
            unknownPort(container, probe).ifPresent(ports::add);
        }
    }

    private void data(String kind, YamlValue source, String container) {
        if (source.under("optional").flatMap(YamlScalars::canonical).orElse("").equals("true")) {
            return;
        }
        List<Name> keys = Stream.concat(Stream.of(source), Refusals.elements(source, "items").stream())
                .flatMap(item -> Name.under(item, "key").stream())
                .toList();
        Name.under(source, "name")
                .or(() -> Name.under(source, "secretName"))
                .ifPresent(name -> objects.add(new ToObject(kind, name, container, keys)));
    }

    /** Finds the port of a probe that the kubelet cannot resolve: it looks only at the probe's own container. */
    static Optional<UnknownPort> unknownPort(YamlValue container, String probe) {
        List<String> known = names(container, "ports");
        return Name.under(container, probe, "httpGet", "port")
                .or(() -> Name.under(container, probe, "tcpSocket", "port"))
                .filter(port -> YamlScalars.whole(port.text()).isEmpty() && !known.contains(port.text()))
                .map(port -> new UnknownPort(name(container), probe, port, known));
    }

    private static List<String> names(YamlValue container, String key) {
        return Refusals.elements(container, key).stream()
                .map(PodReferences::name)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static String name(YamlValue value) {
        return Refusals.text(value, "name");
    }
}
