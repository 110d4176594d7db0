package dev.drydock.scenario.form;

import java.util.Locale;
import java.util.Optional;

/** Maps the balancing methods of Envoy, nginx and HAProxy to Drydock's policies. */
public final class ProxyPolicies {
    private static final String ROUND_ROBIN = "weighted-round-robin";

    private ProxyPolicies() {}

    /**
     * Returns the end of an error about an unknown policy, if a proxy has that name for a policy that is spelt quite
     * differently here. The nearest name would then be another algorithm.
     */
    public static Optional<String> question(String name) {
        // In lower case, round_robin is gRPC's, which has no weights.
        if (name.matches("ROUND_ROBIN|roundrobin|static-rr")) {
            return Optional.of("; did you mean '" + ROUND_ROBIN + "'? Unlike 'round-robin', it uses weights, as "
                    + (name.equals("ROUND_ROBIN") ? "Envoy" : "HAProxy") + " does");
        }
        return name.matches("LEAST_REQUEST|RING_HASH|leastconn|least_conn|random[ (].*|ip_hash")
                ? ofEnvoy(name).or(() -> ofOthers(name)).map(policy -> "; did you mean '" + policy + "'?")
                : Optional.empty();
    }

    /** Translates a value of Envoy's {@code lb_policy}. */
    static Optional<String> ofEnvoy(String value) {
        return Optional.ofNullable(
                switch (value.toUpperCase(Locale.ROOT).replace('-', '_')) {
                    case "ROUND_ROBIN" -> ROUND_ROBIN;
                    case "LEAST_REQUEST" -> "envoy-least-request";
                    case "RANDOM" -> "random";
                    case "RING_HASH" -> "{ ring-hash: { minimumRingSize: 1024 } }";
                    case "MAGLEV" -> "maglev";
                    default -> null;
                });
    }

    /** Translates a value of HAProxy's {@code balance}, or a directive of nginx; a plain {@code random} is HAProxy's. */
    static Optional<String> ofOthers(String value) {
        if (value.matches("random\\(\\d{1,4}\\)")) {
            return Optional.of("{ haproxy-random: { draws: " + value.replaceAll("\\D", "") + " } }");
        }
        return Optional.ofNullable(
                switch (value.startsWith("random two") ? "random two" : value.split("[ (]", -1)[0]) {
                    case "roundrobin", "static-rr" -> ROUND_ROBIN;
                    case "leastconn" -> "haproxy-leastconn";
                    case "least_conn" -> "nginx-least-conn";
                    case "random" -> "haproxy-random";
                    case "random two" -> "two-choices";
                    case "source", "uri", "url_param", "hdr", "hash", "ip_hash" -> "ring-hash";
                    default -> null;
                });
    }

    /** Returns what to write for {@code lb_policy} or {@code balance} with this value. */
    static String advice(boolean envoy, String value) {
        return (envoy ? ofEnvoy(value) : ofOthers(value))
                .map(policy -> "write balancer: { policy: " + policy + " }"
                        + (policy.equals("ring-hash") ? " (it always hashes consistently, by traffic.keys)" : ""))
                .orElse("write balancer: { policy: NAME } ("
                        + (value.isEmpty() ? "" : "no policy is known for '" + value + "'; ")
                        + "drydock list policies has all)");
    }
}
