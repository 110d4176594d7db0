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
import java.util.stream.Stream;

/** Gives services the keys that Istio's objects set for their containers, where the scenario leaves them out. */
final class MeshSettings {
    private MeshSettings() {}

    static void fill(YamlValue root) {
        List<YamlValue> services = root.under("services").stream()
                .flatMap(all -> all.entries().values().stream())
                .filter(service -> service.below("servers.containers").isPresent())
                .filter(service -> service.under("proxy")
                        .flatMap(YamlValue::text)
                        .orElse("istio")
                        .equals("istio"))
                .filter(service -> service.below(Upstream.POLICY)
                        .filter(policy -> policy.inline().matches("[{ \"']*(kafka|rabbitmq|grpc-java)\\b.*"))
                        .isEmpty())
                .toList();
        root.below("nodes.kubernetes")
                .filter(files -> !services.isEmpty())
                .map(MeshSettings::read)
                .ifPresent(mesh -> {
                    for (YamlValue service : services) {
                        service.below("servers.containers")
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
        boolean hasPool = service.below(Upstream.CONNECTIONS).isPresent();
        boolean connects = hasPool
                || (mesh.statesConnections()
                        && service.below("balancer.maxconn").isEmpty());
        if (hasPool
                && (!mesh.statesConnections()
                        || service.below(Upstream.CONNECTIONS + ".streams").isPresent())) {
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
                && service.below(choice).isPresent()
                && service.below(key.substring(0, key.lastIndexOf('.'))).isEmpty();
    }
}
