package dev.drydock.scenario.keys;

import dev.drydock.scenario.library.GrpcLibrary;
import dev.drydock.scenario.library.GrpcOptions;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.library.MissingLibrary;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Unclear;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A file with a whole service config, which only gRPC judges.
 *
 * @param name as in the scenario
 * @param at the value that names it, for warnings
 */
record ServiceConfigFile(String name, String text, YamlValue at) {
    private static final String POLICIES = "loadBalancingConfig";
    private static final String OLD_POLICY = "loadBalancingPolicy";

    /**
     * Returns the options with the policies of this file. Without the library they are not checked, and cannot be run.
     *
     * @throws IllegalArgumentException if gRPC rejects the file
     */
    GrpcOptions applyTo(GrpcOptions others, GrpcProvider provider) {
        GrpcLibrary library;
        try {
            library = provider.library(others);
        } catch (MissingLibrary missing) {
            return options(yaml(), others);
        }
        Map<String, Object> config = isJson() ? json(library) : yaml();
        GrpcOptions options = options(config, others);
        Optional<String> rejection = library.rejection(config);
        if (rejection.isPresent()) {
            // If the policy is at fault, this throws with advice.
            library.read(options);
            throw new IllegalArgumentException(
                    "grpc-java " + library.version() + " rejects the service config " + name + ": " + rejection.get());
        }
        return options;
    }

    private boolean isJson() {
        return name.matches("(?i).*\\.json") || (text.strip().startsWith("{") && !name.matches("(?i).*\\.ya?ml"));
    }

    private Map<String, Object> json(GrpcLibrary library) {
        Object parsed;
        try {
            parsed = library.json(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "grpc-java " + library.version() + " rejects the JSON of " + name + ": " + e.getMessage()
                            + "; write strict JSON, without comments or trailing commas",
                    e);
        }
        if (parsed instanceof Map<?, ?> map) {
            return object(map);
        }
        throw new IllegalArgumentException("the service config " + name + " must be a JSON object, not "
                + (parsed instanceof List ? "a list" : "a single value") + ": write {\"" + POLICIES + "\": [...]}");
    }

    private static Map<String, Object> object(Map<?, ?> json) {
        Map<String, Object> map = new LinkedHashMap<>();
        json.forEach((key, value) -> map.put((String) key, plain(value)));
        return map;
    }

    /** Makes whole numbers what they are in YAML, so that the resolved scenario has 3 and not 3.0. */
    private static Object plain(Object json) {
        if (json instanceof Map<?, ?> map) {
            return object(map);
        } else if (json instanceof List<?> list) {
            return list.stream().map(ServiceConfigFile::plain).toList();
        } else if (json instanceof Double number && number == number.intValue()) {
            return number.longValue();
        }
        return json;
    }

    private Map<String, Object> yaml() {
        try {
            // JSON may be indented with tabs, YAML may not.
            Document document = new ScenarioText(name, text.strip().startsWith("{") ? text.replace('\t', ' ') : text)
                    .unmodelled(List.of());
            Map<String, Object> config = ServiceConfigForms.object(document.root(), 0);
            document.complain();
            return config;
        } catch (Mistakes e) {
            throw new IllegalArgumentException(unusable(e), e);
        }
    }

    static String unusable(Mistakes mistakes) {
        return "cannot use the service config: " + mistakes.all().getFirst().headline();
    }

    /** Takes the policies where gRPC looks for them, and warns about the rest. It skips what gRPC will reject. */
    private GrpcOptions options(Map<String, Object> config, GrpcOptions others) {
        List<Map<String, Object>> policies = new ArrayList<>();
        for (Object each : config.get(POLICIES) instanceof List<?> list ? list : List.of()) {
            if (each instanceof Map<?, ?> map
                    && map.size() == 1
                    && map.values().iterator().next() instanceof Map) {
                policies.add(object(map));
            }
        }
        if (policies.isEmpty() && config.get(OLD_POLICY) instanceof String policy) {
            policies.add(Map.of(policy.toLowerCase(Locale.ROOT), Map.of()));
        }
        List<String> unused = config.keySet().stream()
                .filter(key -> !key.equals(POLICIES) && !key.equals(OLD_POLICY))
                .toList();
        if (policies.isEmpty()) {
            at.note(ServiceConfigForms.noPolicy(Nearest.to(POLICIES, unused)
                    .map(near -> "write " + POLICIES + " in place of " + near + " in " + name)
                    .orElse("to use another, list it under " + POLICIES + " in " + name)));
        }
        if (!unused.isEmpty()) {
            at.note(new Unclear(
                    "is read only for its balancing policy, so " + String.join(" and ", unused) + " in " + name
                            + (unused.size() == 1 ? " has" : " have") + " no effect",
                    "set time-outs and retries in the service's caller, and health checks in balancer.health"));
        }
        return new GrpcOptions(policies, others.version(), others.keyHeader());
    }
}
