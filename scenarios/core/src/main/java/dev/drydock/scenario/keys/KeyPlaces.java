package dev.drydock.scenario.keys;

import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The paths that a short key may leave out, the likeliest first, whether or not the file has these blocks. Causes and
 * remedies name keys in this way, and {@code --set} accepts them.
 */
public final class KeyPlaces {
    private KeyPlaces() {}

    /** Returns those of a group with this protocol. */
    public static List<String> ofGroup(String protocol) {
        return List.of("nodes." + protocol, "nodes.group");
    }

    /** Returns those of a service. */
    public static List<String> ofService(YamlValue service) {
        return List.of(service.path(), service.path() + ".balancer", service.path() + ".caller");
    }

    /** Returns those of the options of a service's policy and registry. They come after {@link #ofService}. */
    public static List<String> ofOptions(YamlValue service, String policy) {
        List<String> all = new ArrayList<>(List.of(service.path() + ".balancer.policy." + policy));
        service.below("balancer.discovery").ifPresent(discovery -> {
            discovery
                    .entries()
                    .values()
                    .forEach(registry -> all.addAll(List.of(registry.path(), registry.path() + ".dns_config")));
            all.add(discovery.path());
        });
        return all;
    }

    /** Returns those of a queue. */
    public static List<String> ofQueue(YamlValue queue) {
        return Stream.concat(
                        Stream.of(queue),
                        Stream.of("rabbitmq", "kafka", "consumers").flatMap(part -> queue.under(part).stream()))
                .map(YamlValue::path)
                .toList();
    }

    /** Returns those of a workload. */
    public static List<String> ofWorkload(String name) {
        return List.of("nodes.containers." + name, "nodes.containers." + name + ".probes");
    }
}
