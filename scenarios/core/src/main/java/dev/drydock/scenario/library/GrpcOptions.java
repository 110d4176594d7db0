package dev.drydock.scenario.library;

import dev.drydock.scenario.text.YamlPrinter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of the policy {@code grpc-java}.
 *
 * @param loadBalancingConfig one map for each policy, from its name to its settings as JSON values; must not be
 *     modified. An empty list means {@link #USUAL_POLICY}
 * @param version of grpc-java in the local Maven repository
 * @param keyHeader the header that carries the key of each request
 */
public record GrpcOptions(
        List<Map<String, Object>> loadBalancingConfig, Optional<String> version, Optional<String> keyHeader) {
    /** The policy that gRPC takes without a service config. */
    public static final String USUAL_POLICY = "pick_first";

    public static final String RING_HASH = "ring_hash_experimental";

    public static final GrpcOptions DEFAULTS = new GrpcOptions(List.of(), Optional.empty(), Optional.empty());

    public GrpcOptions {
        loadBalancingConfig = loadBalancingConfig.isEmpty()
                ? List.of(Map.of(USUAL_POLICY, Map.of()))
                : List.copyOf(loadBalancingConfig);
        if (version.filter(text -> !text.matches("\\d+\\.\\d+\\.\\d+(-\\w+)?")).isPresent()) {
            throw new IllegalArgumentException("version must have three numbers, such as 1.76.0, not " + version.get());
        }
        if (keyHeader
                .filter(text -> !text.matches("[\\w.-]+") || text.matches("(?i).*-bin"))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "keyHeader must be the name of a header with text, such as x-user, not '" + keyHeader.get() + "'");
        }
    }

    @Override
    public String toString() {
        return version.map(text -> text + " ").orElse("") + YamlPrinter.flow(loadBalancingConfig);
    }
}
