package dev.drydock.scenario.proxy;

import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.Unit;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a proxy's table cannot say about retries and health: one directive sets several keys, or works only with another.
 * {@code AdvisedLinesTest} checks these rules against the readers of {@code import}.
 */
abstract class ProxyRules {
    static final String POLICY = "balancer.policy";
    static final String RETRIES = "caller.retries.";
    static final String HEALTH = "balancer.health.";
    static final String ACTIVE = HEALTH + "active.";
    static final String OUTLIERS = HEALTH + "outliers.";
    static final long SECOND = 1_000_000_000;

    /** The settings of a service, by their paths. */
    final Map<String, String> values;

    ProxyRules(Map<String, String> values) {
        this.values = values;
    }

    /** Changes the values into those that the proxy would have with the lines for the changed keys. */
    abstract void complete(Set<String> changed, Map<String, String> before);

    /**
     * Returns lines for some of the changed keys, and leaves in the set those that are for the table. The keys of a block that
     * cannot work here are replaced by its path, such as {@link #OUTLIERS}.
     */
    abstract List<String> take(Set<String> changed);

    /** Returns false if the proxy refuses a method for these servers. */
    boolean allows(Method method, ServiceSpec service) {
        return true;
    }

    /** Returns true if the lines allow for a directive that the import has listed. Any other may defeat them. */
    boolean covers(String directive) {
        return false;
    }

    /** Returns a line as this service needs it. */
    String spelled(String line) {
        return line;
    }

    /** Returns the outcomes that are retried. No proxy retries a request that found no server. */
    final List<String> retried() {
        return Stream.of("failed", "rejected", "timed-out")
                .filter(outcome -> !values.getOrDefault(RETRIES + "most", "0").equals("0")
                        && values.get(RETRIES + "on").contains(outcome))
                .toList();
    }

    final boolean has(String block) {
        return any(values.keySet(), block);
    }

    static boolean any(Set<String> keys, String block) {
        return keys.stream().anyMatch(key -> key.startsWith(block));
    }

    final long number(String key) {
        return Long.parseLong(values.get(key));
    }

    final long nanos(String key) {
        return Unit.SECONDS.nanos(values.get(key)).orElse(Long.MAX_VALUE);
    }

    final void time(String key, long nanos) {
        values.put(key, Quantity.DURATION.print(nanos));
    }
}
