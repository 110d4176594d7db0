package dev.drydock.scenario.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** In HAProxy, a server that was marked down returns by its checks, and a plain check only opens a connection. */
final class HaproxyRules extends ProxyRules {
    private static final String INTERVAL = ACTIVE + "interval";
    private static final String TIMEOUT = ACTIVE + "timeout";
    private static final String DEEP = ACTIVE + "deep";
    private static final long NEVER = 3600 * SECOND;

    private final boolean tcp;

    /** @param listed the names of the directives that the import has approximated */
    HaproxyRules(Map<String, String> values, List<String> listed) {
        super(values);
        this.tcp = listed.contains("mode");
    }

    @Override
    void complete(Set<String> changed, Map<String, String> before) {
        if (any(changed, RETRIES) && !retried().isEmpty()) {
            values.put(RETRIES + "on", tcp ? "[rejected]" : retried().toString());
        }
        if (needsRing(changed)) {
            values.put(POLICY, "ring-hash");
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
        return any(changed, "caller.")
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
        List<String> lines = new ArrayList<>();
        List<String> on = retried();
        if (on.isEmpty() && changed.removeIf(key -> key.startsWith(RETRIES))) {
            lines.add("retries 0");
        } else if (needsRing(changed) && changed.removeIf(key -> key.startsWith(RETRIES))) {
            changed.add(RETRIES);
        } else if (changed.remove(RETRIES + "on")) {
            String some = (on.contains("rejected") ? " conn-failure" : "")
                    + (on.contains("timed-out") ? " response-timeout" : "")
                    + (on.contains("failed") ? " empty-response 500" : "");
            lines.add("retry-on" + (on.size() == 3 ? " all-retryable-errors" : some));
            lines.add("option redispatch");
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
}
