package dev.drydock.scenario.proxy;

import dev.drydock.balance.proxy.Method;
import dev.drydock.engine.balance.Priorities;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** nginx counts an error answer towards {@code max_fails} only if it retries it. Otherwise a check stands in for that count. */
final class NginxRules extends ProxyRules {
    private static final String ERRORS = OUTLIERS + "consecutiveErrors";
    private static final String TIMEOUT = "caller.timeout";
    private static final long USUAL_FAIL_SECONDS = 10;

    private final int servers;

    private final boolean stream;

    /** True if the file has a time limit for retries, which the scenario lacks. */
    private final boolean limited;

    /** The module that passes requests on, such as {@code grpc}; empty if it is unknown, or there are several. */
    private final String module;

    /** @param listed the names of the directives that the import has approximated */
    NginxRules(Map<String, String> values, int servers, List<String> listed) {
        super(values);
        this.servers = servers;
        this.stream = listed.contains("stream");
        this.limited = listed.stream().anyMatch(name -> name.endsWith("_next_upstream_timeout"));
        List<String> modules = listed.stream()
                .filter(name -> name.matches("[a-z]+_(pass|next_upstream)"))
                .map(name -> name.substring(0, name.indexOf('_')))
                .distinct()
                .toList();
        // A list that was cut short ends with the number of the others.
        boolean unknown =
                modules.size() > 1 || listed.stream().anyMatch(name -> name.matches("\\d+ others|memcached_pass"));
        this.module = unknown ? "" : modules.isEmpty() ? "proxy" : modules.getFirst();
    }

    @Override
    void complete(Set<String> changed, Map<String, String> before) {
        if (any(changed, OUTLIERS) && has(OUTLIERS)) {
            if (retried().isEmpty()) {
                values.put(RETRIES + "most", "100");
                values.put(RETRIES + "on", "[rejected, timed-out]");
            }
            values.put(RETRIES + "on", values.get(RETRIES + "on").replace("[", "[failed, "));
        }
        boolean touched = any(changed, RETRIES) || any(changed, HEALTH);
        if (touched && !retried().isEmpty()) {
            values.put(RETRIES + "on", stream ? "[rejected]" : retried().toString());
            values.put(RETRIES + "most", "" + Math.min(number(RETRIES + "most"), servers - 1));
        }
        if (touched && (has(ACTIVE) || has(OUTLIERS))) {
            marking(has(OUTLIERS) || any(before.keySet(), ACTIVE) ? failSeconds() : USUAL_FAIL_SECONDS);
        }
        if ((touched || changed.contains(TIMEOUT)) && has(ACTIVE)) {
            time(ACTIVE + "timeout", values.containsKey(TIMEOUT) ? nanos(TIMEOUT) / 2 : 30 * SECOND);
        }
    }

    private void marking(long seconds) {
        String errors = values.getOrDefault(ERRORS, "1");
        values.keySet().removeIf(key -> key.startsWith(ACTIVE) || key.startsWith(OUTLIERS));
        if (retried().contains("failed")) {
            values.put(ERRORS, errors);
            time(OUTLIERS + "baseEjectionTime", seconds * SECOND);
            time(OUTLIERS + "maxEjectionTime", seconds * SECOND);
        } else if (servers > 1) {
            values.put(ACTIVE + "deep", "false");
            values.put(ACTIVE + "unhealthyThreshold", "1");
            values.put(ACTIVE + "healthyThreshold", "" + (seconds / 2 + 1));
        }
    }

    private long failSeconds() {
        return Math.max(
                1,
                has(OUTLIERS)
                        ? nanos(OUTLIERS + "baseEjectionTime") / SECOND
                        : 2 * (number(ACTIVE + "healthyThreshold") - 1));
    }

    @Override
    List<String> take(Set<String> changed) {
        List<String> lines = new ArrayList<>();
        List<String> on = retried();
        if (module.isEmpty() && changed.removeIf(key -> key.startsWith("caller."))) {
            changed.add("caller.");
        }
        if ((stream || module.isEmpty()) && changed.removeIf(key -> key.startsWith("balancer.connections."))) {
            changed.add("balancer.connections.");
        }
        if (limited && (any(changed, RETRIES) || changed.contains(TIMEOUT))) {
            lines.add("proxy_next_upstream_timeout 0;");
            changed.add(RETRIES + "on");
        }
        // By default, nginx would eject for what now counts as a failure.
        if ((any(changed, RETRIES) || changed.contains(TIMEOUT)) && servers > 1 && !has(ACTIVE) && !has(OUTLIERS)) {
            lines.add("server ... max_fails=0;");
        }
        if (on.isEmpty() && changed.removeIf(key -> key.startsWith(RETRIES))) {
            lines.add("proxy_next_upstream off;");
        } else if (stream && on.equals(List.of("rejected")) && changed.remove(RETRIES + "on")) {
            lines.add("proxy_next_upstream on;");
        } else if (!stream && changed.remove(RETRIES + "on")) {
            lines.add("proxy_next_upstream" + (on.contains("rejected") ? " error" : "")
                    + (on.contains("timed-out") ? " timeout" : "")
                    + (on.contains("failed") ? " http_500" : "")
                    + (module.equals("grpc") && !on.equals(List.of("rejected")) ? " non_idempotent;" : ";"));
        }
        changed.removeIf(key -> key.matches(".*\\.(elsewhere|checkUnejects)") && "true".equals(values.get(key)));
        if (has(OUTLIERS) && !on.contains("failed") && changed.removeIf(key -> key.startsWith(OUTLIERS))) {
            changed.add(OUTLIERS);
        } else if (has(OUTLIERS) && nanos(OUTLIERS + "maxEjectionTime") <= nanos(OUTLIERS + "baseEjectionTime")) {
            changed.remove(OUTLIERS + "maxEjectionTime");
        } else if ("false".equals(values.get(ACTIVE + "deep")) && !has(OUTLIERS)) {
            if (changed.contains(ACTIVE + "deep")) {
                lines.add("server ... max_fails=1;");
            }
            if (changed.contains(ACTIVE + "healthyThreshold")) {
                lines.add("server ... fail_timeout=" + failSeconds() + "s;");
                changed.removeIf(key -> key.startsWith(ACTIVE) || key.startsWith(OUTLIERS));
            }
            changed.removeIf(key -> key.equals(ACTIVE + "timeout") && changed.contains(TIMEOUT));
        }
        return lines;
    }

    @Override
    boolean allows(Method method, ServiceSpec service) {
        return !method.name().matches("random.*|.*hash")
                || !service.servers().priorities().levels().contains(Priorities.BACKUP);
    }

    @Override
    boolean covers(String directive) {
        return directive.matches(
                "max_fails|stream|worker_(connections|processes)|(ip_)?hash|[a-z]+_(pass|next_upstream)");
    }

    @Override
    String spelled(String line) {
        return stream ? line.replace("read_", "") : line.replace("proxy_", module + "_");
    }
}
