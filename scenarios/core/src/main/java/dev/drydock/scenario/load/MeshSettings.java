package dev.drydock.scenario.load;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.KubeFacts.Meshed;
import dev.drydock.manifest.files.Manifests;
import dev.drydock.manifest.mesh.Upstream;
import dev.drydock.scenario.text.YamlValue;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives services the keys that Istio's objects set for their containers, where the scenario leaves them out. */
final class MeshSettings {
    private MeshSettings() {}

    static void fill(YamlValue root) {
        List<YamlValue> services = root.under("services").stream()
                .flatMap(all -> all.entries().values().stream())
                .filter(service -> at(service, "servers.containers").isPresent())
                .filter(service -> service.under("proxy")
                        .flatMap(YamlValue::text)
                        .orElse("istio")
                        .equals("istio"))
                .filter(service -> at(service, Upstream.POLICY)
                        .filter(policy -> policy.inline().matches("[{ \"']*(kafka|rabbitmq|grpc-java)\\b.*"))
                        .isEmpty())
                .toList();
        at(root, "nodes.kubernetes")
                .filter(files -> !services.isEmpty())
                .map(MeshSettings::read)
                .ifPresent(mesh -> {
                    for (YamlValue service : services) {
                        at(service, "servers.containers")
                                .flatMap(YamlValue::text)
                                .map(mesh::get)
                                .ifPresent(own -> fill(service, own));
                    }
                });
    }

    /** Leaves errors to the key that names the files. */
    private static Map<String, Meshed> read(YamlValue files) {
        try {
            List<Path> names = (files.isList() ? files.elements().stream() : Stream.of(files))
                    .flatMap(name -> name.text().stream())
                    .map(Path::of)
                    .toList();
            return names.isEmpty()
                    ? Map.of()
                    : Manifests.read(names, ImportOptions.DEFAULT, files.files())
                            .facts()
                            .mesh();
        } catch (InvalidPathException e) {
            return Map.of();
        }
    }

    private static void fill(YamlValue service, Meshed mesh) {
        // Connections rule out maxconn and most live runs, so defaults alone do not add them.
        boolean hasPool = at(service, Upstream.CONNECTIONS).isPresent();
        boolean connects = hasPool
                || (mesh.statesConnections() && at(service, "balancer.maxconn").isEmpty());
        if (hasPool
                && (!mesh.statesConnections()
                        || at(service, Upstream.CONNECTIONS + ".streams").isPresent())) {
            // The scenario has chosen gRPC if it names no protocol.
            service.putIfAbsent(Upstream.CONNECTIONS + ".protocol", "grpc");
        }
        mesh.settings().forEach((key, yaml) -> {
            boolean fits = !key.startsWith(Upstream.CONNECTIONS) || connects;
            if (fits
                    && !choosesOther(service, Upstream.POLICY, key)
                    && !choosesOther(service, Upstream.RETRIES + ".budget", key)) {
                service.putIfAbsent(key, yaml);
            }
        });
    }

    /** Returns true if a key is an option of another alternative than the scenario's. */
    private static boolean choosesOther(YamlValue service, String choice, String key) {
        return key.startsWith(choice + ".")
                && at(service, choice).isPresent()
                && at(service, key.substring(0, key.lastIndexOf('.'))).isEmpty();
    }

    private static Optional<YamlValue> at(YamlValue map, String path) {
        String[] steps = path.split("\\.", 2);
        return map.under(steps[0]).flatMap(below -> steps.length == 1 ? Optional.of(below) : at(below, steps[1]));
    }
}
