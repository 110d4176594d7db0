package dev.drydock.scenario.proxy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Each of Envoy's retry conditions includes the narrower ones, and new retries come with a back-off and a circuit breaker. */
final class EnvoyRules extends ProxyRules {
    private static final String ELSEWHERE =
            "retry_host_predicate: [{ name: envoy.retry_host_predicates.previous_hosts, typed_config: { '@type':"
                    + " type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate } }],"
                    + " host_selection_retry_max_attempts: 5";

    EnvoyRules(Map<String, String> values) {
        super(values);
    }

    @Override
    void complete(Set<String> changed, Map<String, String> before) {
        if (changed.contains(RETRIES + "on") && !retried().isEmpty()) {
            values.put(RETRIES + "on", widened().toString());
        }
        if (has(RETRIES) && !any(before.keySet(), RETRIES)) {
            values.putIfAbsent(RETRIES + "backoff.base", "25ms");
            values.putIfAbsent(RETRIES + "backoff.most", "250ms");
            if (!has(RETRIES + "budget")) {
                values.putIfAbsent(RETRIES + "atOnce", "3");
            }
        }
    }

    private List<String> widened() {
        return retried().contains("failed")
                ? List.of("failed", "rejected", "timed-out")
                : retried().contains("timed-out") ? List.of("rejected", "timed-out") : List.of("rejected");
    }

    @Override
    List<String> take(Set<String> changed) {
        List<String> fields = new ArrayList<>();
        if (retried().isEmpty() && changed.removeIf(key -> key.startsWith(RETRIES))) {
            fields.add("num_retries: 0");
        } else if (retried().equals(widened()) && changed.remove(RETRIES + "on")) {
            fields.add("retry_on: "
                    + List.of("connect-failure", "gateway-error", "5xx")
                            .get(retried().size() - 1));
        }
        if (changed.remove(RETRIES + "elsewhere")) {
            fields.add(values.get(RETRIES + "elsewhere").equals("true") ? ELSEWHERE : "retry_host_predicate: []");
        }
        changed.removeIf(
                key -> (key + "=" + values.get(key)).matches(RETRIES + "backoff.(factor=2(\\.0)?|jitter=full)"));
        return fields.stream()
                .map(field -> "route: { retry_policy: { " + field + " } }")
                .toList();
    }

    @Override
    String spelled(String line) {
        return line.replace("@type", "\"@type\"");
    }
}
