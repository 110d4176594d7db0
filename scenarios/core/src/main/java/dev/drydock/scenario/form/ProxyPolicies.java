package dev.drydock.scenario.form;

import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.Proxy;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which policy to write for a balancing method of a proxy. */
public final class ProxyPolicies {
    private ProxyPolicies() {}

    /**
     * Returns the end of an error about an unknown policy, if a proxy has that name for a policy that is spelt quite
     * differently here. The nearest name would then be another algorithm.
     */
    public static Optional<String> question(String name) {
        return policy(name, Proxy.values())
                .or(() -> Optional.of("least-outstanding")
                        .filter(any -> name.toLowerCase(Locale.ROOT).matches("least[-_]?(connection|request)s?")))
                .map(policy -> "; did you mean '" + policy + "'?"
                        + (policy.equals("weighted-round-robin")
                                ? " Unlike 'round-robin', it uses weights, as proxies do"
                                : ""));
    }

    /** Translates a method with its arguments. The longest name counts, and of equal ones that of the first proxy. */
    static Optional<String> policy(String value, Proxy... proxies) {
        if (value.matches("random\\(\\d{1,4}\\)")) {
            return Optional.of("{ haproxy-random: { draws: " + value.replaceAll("\\D", "") + " } }");
        }
        return Stream.of(proxies)
                .flatMap(proxy -> proxy.table().methods().stream())
                .filter(method -> (value.replace('(', ' ') + " ").startsWith(method.name() + " "))
                .reduce((first, next) -> next.name().length() > first.name().length() ? next : first)
                .map(Method::policy)
                .map(policy -> value.equals("RING_HASH") ? "{ " + policy + ": { minimumRingSize: 1024 } }" : policy);
    }

    /** Returns what to write for a key, in lower case and without separators, if it chooses a proxy's method. */
    static Optional<String> advice(String key, String value) {
        if (!key.matches("lbpolicy|balance|leastconn")) {
            return Optional.empty();
        }
        Optional<String> found = key.equals("lbpolicy")
                ? policy(value.toUpperCase(Locale.ROOT).replace('-', '_'), Proxy.ENVOY)
                : policy(key.equals("balance") ? value : "least_conn", Proxy.HAPROXY, Proxy.NGINX);
        return Optional.of(found.map(policy -> "write balancer: { policy: " + policy + " }"
                        + (policy.equals("ring-hash") ? " (it always hashes consistently, by traffic.keys)" : ""))
                .orElse("write balancer: { policy: NAME } ("
                        + (value.isEmpty() ? "" : "no policy is known for '" + value + "'; ")
                        + "drydock list policies has all)"));
    }
}
