package dev.drydock.scenario.proxy;

import dev.drydock.balance.proxy.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** In HAProxy, a server that was marked down returns by its checks, and a plain check only opens a connection. */
final class HaproxyRules extends ProxyRules {
    private static final String INTERVAL = ACTIVE + "interval";
    private static final String TIMEOUT = ACTIVE + "timeout";
    private static final String DEEP = ACTIVE + "deep";
    private static final String COUNT = "servers.count";
    private static final String LIMIT = "caller.limit.";
    private static final String REUSE = "balancer.connections.maxRequests";
    private static final long NEVER = 3600 * SECOND;

    private final boolean tcp;
    private final boolean limited;

    /** @param listed the names of the directives that the import has approximated */
    HaproxyRules(Map<String, String> values, int servers, List<String> listed) {
        super(values);
        this.tcp = listed.contains("mode");
        this.limited = listed.contains("maxconn");
        values.put(COUNT, "" + servers);
    }

    @Override
    void complete(Set<String> changed, Map<String, String> before) {
        if (any(changed, RETRIES) && !retried().isEmpty()) {
            values.put(RETRIES + "on", tcp ? "[rejected]" : retried().toString());
        }
        // The import has a pause only for new connections to the only server.
        if ("1".equals(before.get(COUNT))
                && (changed.contains(COUNT)
                        || (changed.contains(RETRIES + "on") && !retried().equals(List.of("rejected"))))) {
            values.keySet().removeIf(key -> key.startsWith(RETRIES + "backoff"));
        }
        if (limited && any(changed, LIMIT) && values.containsKey(LIMIT + "requests")) {
            values.put(LIMIT + "queue", values.get(LIMIT + "requests"));
        }
        if (needsRing(changed)) {
            values.put(POLICY, "ring-hash");
        }
        // With hashing, only the last retry goes elsewhere, and it avoids only the server before it.
        if ((any(changed, "caller.") || changed.contains(COUNT) || changed.contains(POLICY))
                && !retried().isEmpty()
                && values.getOrDefault(POLICY, "").contains("ring-hash")) {
            values.put(RETRIES + "most", "1");
        }
        if (!any(changed, HEALTH) || !has(HEALTH)) {
            return;
        }
        values.putIfAbsent(INTERVAL, "2s");
        values.putIfAbsent(ACTIVE + "healthyThreshold", "2");
        values.putIfAbsent(DEEP, "false");
        if (values.get(DEEP).equals("false")) {
            values.put(TIMEOUT, before.getOrDefault(TIMEOUT, "1h"));
        } else if (nanos(TIMEOUT) == NEVER || values.get(TIMEOUT).equals(before.get(INTERVAL))) {
            values.put(TIMEOUT, values.get(INTERVAL));
        }
        if (has(OUTLIERS)) {
            values.put(OUTLIERS + "interval", values.get(INTERVAL));
            time(OUTLIERS + "baseEjectionTime", downNanos());
            time(OUTLIERS + "maxEjectionTime", downNanos());
            values.put(OUTLIERS + "checkUnejects", "false");
        }
        if (any(changed, HEALTH + "slowStart")) {
            values.replace(HEALTH + "slowStart.minimumWeight", "1%");
        }
    }

    /** Maglev stands in for map-based hashing, which sends a retry to the same server. */
    private boolean needsRing(Set<String> changed) {
        return (any(changed, "caller.") || changed.contains(COUNT))
                && !retried().isEmpty()
                && values.getOrDefault(POLICY, "").contains("maglev");
    }

    @Override
    boolean covers(String directive) {
        return directive.matches("balance|check|mode|retries");
    }

    private long downNanos() {
        return Math.max(1_000_000, (number(ACTIVE + "healthyThreshold") - 1) * nanos(INTERVAL));
    }

    @Override
    List<String> take(Set<String> changed) {
        List<String> lines = overriding(changed);
        List<String> on = retried();
        // With one server or leastconn, the import has retries even if the file lacks this option.
        if ((changed.remove(COUNT) || changed.contains(POLICY) || any(changed, RETRIES)) && !on.isEmpty()) {
            lines.add("option redispatch");
        }
        if (on.isEmpty() && changed.removeIf(key -> key.startsWith(RETRIES))) {
            lines.add("retries 0");
        } else if (needsRing(changed) && changed.removeIf(key -> key.startsWith(RETRIES))) {
            changed.add(RETRIES);
        } else if (changed.remove(RETRIES + "on")) {
            String some = (on.contains("rejected") ? " conn-failure" : "")
                    + (on.contains("timed-out") ? " response-timeout" : "")
                    + (on.contains("failed") ? " empty-response 500" : "");
            lines.add("retry-on" + (on.size() == 3 ? " all-retryable-errors" : some));
        }
        if ("false".equals(values.get(DEEP)) && nanos(TIMEOUT) == NEVER && changed.contains(INTERVAL)) {
            changed.removeAll(List.of(DEEP, TIMEOUT));
        }
        if (has(OUTLIERS) && tcp && changed.removeIf(key -> key.startsWith(OUTLIERS))) {
            changed.add(OUTLIERS);
        } else if (has(OUTLIERS) && has(ACTIVE) && nanos(OUTLIERS + "baseEjectionTime") == downNanos()) {
            changed.removeIf(key -> key.matches(OUTLIERS + "(interval|.*EjectionTime)"));
        }
        changed.removeIf(key -> (key + "=" + values.get(key)).matches(".*(minimumWeight=1%|aggression=1(\\.0)?)"));
        return lines;
    }

    /** Returns lines for the directives that decide a key in place of the one in the table. */
    private List<String> overriding(Set<String> changed) {
        List<String> lines = new ArrayList<>();
        if (tcp && changed.contains("caller.timeout")) {
            lines.add(Optional.ofNullable(values.get("caller.timeout"))
                    .flatMap(Unit.MILLIS::write)
                    .map(time -> "timeout tunnel " + time)
                    .orElse("# remove timeout tunnel"));
        }
        if (tcp && changed.remove(REUSE)) {
            changed.add(REUSE + ".");
        } else if (changed.contains(REUSE) && !"1".equals(values.get(REUSE))) {
            lines.addAll(List.of("# remove option httpclose", "# remove option http-server-close"));
        }
        // The same policy stands for static-rr, which has no slow start.
        if (any(changed, HEALTH + "slowStart") && "weighted-round-robin".equals(values.get(POLICY))) {
            changed.add(POLICY);
        }
        String most = values.getOrDefault(LIMIT + "requests", "");
        if (limited
                && most.equals(values.getOrDefault(LIMIT + "queue", ""))
                && changed.removeAll(List.of(LIMIT + "requests", LIMIT + "queue"))) {
            lines.add((most.isEmpty() ? "# remove maxconn" : "maxconn " + most + " #")
                    + " wherever global, defaults or the frontend has it");
        }
        return lines;
    }
}
