package dev.drydock.scenario.form;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names under which operators know the settings of proxies and client libraries, and how a service has them. */
final class ProxyNames {
    /** One line for each key of a service: its path with an example, perhaps a hint, and then its other names. */
    private static final String TABLE = """
            balancer.maxconn: 5 | for each server; caller.limit is for all together | maxconn
            balancer.maxconn: 5 | and queueTimeout: 0s beside it, as nginx has no queue | max_conns
            balancer.queueTimeout: 5s | | timeout queue, queueTimeout
            balancer.hashPreserveAffinity: maxconn | | hash-preserve-affinity
            balancer.policy: nginx-least-conn | | least_conn
            balancer.policy.envoy-least-request.choiceCount: 2 | | least_request_lb_config, choice_count
            balancer.policy.envoy-least-request.activeRequestBias: 1.0 | | active_request_bias
            balancer.policy.ring-hash.minimumRingSize: 1024 | | ring_hash_lb_config, minimum_ring_size
            balancer.policy.maglev.tableSize: 65537 | | maglev_lb_config, table_size
            servers.groups: [{ count: 2, weight: 3 }, { count: 4 }] | one group for each weight | load_balancing_weight
            balancer.policy.bounded-ring-hash.balanceFactor: 1.25 | a factor, not percent | hash-balance-factor
            balancer.policy.random-subsetting.size: 20 | | subset_size
            balancer.policy.deterministic-aperture.size: 12 | | minDeterministicAperture
            balancer.health.active.interval: 2s | | health_checks
            balancer.health: { active: { interval: 2s, unhealthyThreshold: 3, healthyThreshold: 2, errorsCount: true }, panic: { threshold: 0% } } | these are HAProxy's inter, fall and rise; it has no panic mode | inter, fall, rise, httpchk, option httpchk
            balancer.health: { active: { interval: 2s }, panic: { threshold: 0% } } | nginx has no panic mode | health_check
            balancer.health.active.errorsCount: true | | retriable_statuses
            balancer.health.active.timeout: 1s | | timeout check
            balancer.health: { outliers: { consecutiveErrors: 1, baseEjectionTime: 10s, maxEjectionTime: 10s, interval: 1s, maxEjectionShare: 100% }, panic: { threshold: 0% } } | both ejection times are fail_timeout; nginx also counts failures that are not in a row; for max_fails=0, leave out health | max_fails, fail_timeout
            balancer.health: { active: { interval: 2s }, outliers: { consecutiveErrors: 10, maxEjectionShare: 100% }, panic: { threshold: 0% } } | for on-error mark-down; HAProxy has no panic mode | error-limit
            balancer.health.outliers.consecutiveErrors: 5 | for Istio without minHealthPercent, also set health.panic.threshold to 0% | outlier_detection, consecutive_5xx, consecutive5xxErrors, consecutive_gateway_failure, consecutiveGatewayErrors
            balancer.health: { outliers: { consecutiveErrors: 7, baseEjectionTime: 1s, maxEjectionTime: 1m, interval: 1s, maxEjectionShare: 100% }, panic: { threshold: 0% } } | only roughly: Linkerd doubles the time, and tests a server with one request | failure-accrual, max-failures, min-penalty, max-penalty
            balancer.health.outliers.maxEjectionShare: 50% | | max_ejection_percent
            balancer.health.outliers.baseEjectionTime: 30s | | base_ejection_time
            balancer.health.outliers.alwaysEjectOne: true | | always_eject_one_host
            balancer.health.outliers.successRate.factor: 1.9 | a factor, not thousandths | success_rate_stdev_factor
            balancer.health.outliers.failurePercentage.threshold: 85% | | failure_percentage_threshold
            balancer.health.panic.threshold: 50% | | healthy_panic_threshold, minHealthPercent
            balancer.health.panic.failTraffic: true | | fail_traffic_on_panic
            balancer.health.slowStart.window: 30s | | slow_start, round_robin_lb_config, slow_start_config, slow_start_window, warmupDurationSecs
            balancer.health.slowStart.minimumWeight: 10% | | min_weight_percent
            balancer.connections.size: 10 | with mode: http-proxy, for each server | max_connections
            balancer.connections.maxRequests: 1000 | | keepalive_requests, max_requests_per_connection, max-reuse
            balancer.connections.idleTimeout: 60s | for the proxy; that of a server is servers.keepAliveTimeout | keepalive_timeout, pool-purge-delay
            balancer.connections.maxAge: 1h | | keepalive_time, max_connection_duration, max_connection_age
            balancer.connections: { protocol: http1, maxIdle: 8 } | | pool-max-conn
            balancer.connections.streams: 100 | | max_concurrent_streams
            balancer.connections.connectTimeout: 5s | | timeout connect, proxy_connect_timeout, connect_timeout
            servers.overprovisioning: 1.4 | a factor, not percent | overprovisioning_factor
            caller.timeout: 1s | | timeout server, proxy_read_timeout, per_try_timeout
            caller.deadline: 5s | which also ends the attempt under way | proxy_next_upstream_timeout
            caller.limit.requests: 1024 | connections.maxRequests is the number of requests in a connection's life | max_requests, http2MaxRequests
            caller.limit: { requests: 100, queue: 1024 } | | circuit_breakers, max_pending_requests, http1MaxPendingRequests
            caller.limit: { requests: 100, queue: 1024 } | for all servers together; a server's own queue in HAProxy is not modelled | maxqueue
            caller.retries.on: [failed, timed-out] | list only the outcomes that you retry | proxy_next_upstream, retry_on, retryableStatusCodes
            caller.retries.most: 2 | | num_retries, retry_policy
            caller.retries.most: 2 | the first attempt does not count | proxy_next_upstream_tries, maxAttempts
            caller.retries.elsewhere: true | | redispatch, option redispatch, retry_host_predicate
            caller.retries.atOnce: 3 | for Envoy's limit on retries at a time; most limits those of one request | max_retries
            caller.retries.backoff.base: 25ms | | retry_back_off, base_interval, initialBackoff
            caller.retries.budget.underWay.share: 20% | | retry_budget, budget_percent
            caller.retries.budget.tokens.share: 20% | | retryRatio, percentCanRetry
            caller.retries.budget.throttling.tokens: 10 | | retryThrottling, maxTokens
            caller.hedge.after: 10ms | | hedgingPolicy, hedgingDelay, hedge_on_per_try_timeout
            caller.breaker.failureRate: 50% | | failureRateThreshold
            caller.breaker.calls: 100 | | slidingWindowSize
            caller.breaker.minimum: 100 | | minimumNumberOfCalls
            caller.breaker.wait: 60s | | waitDurationInOpenState
            caller.breaker.probes: 10 | | permittedNumberOfCallsInHalfOpenState
            """;

    private static final Pattern ONE_VALUE = Pattern.compile("[^,]* (\\w+): [\\w.%]+[ }]*");

    private static final String UNKNOWN = "unknown key; in a service, ";

    private ProxyNames() {}

    /**
     * One key of a service.
     *
     * @param example what to write in the service's map
     */
    record Entry(String example, String hint, List<String> names) {
        /**
         * Returns what to write for a setting; if its value cannot be carried over, the advice says that it is an example.
         *
         * @param siblings the settings of the same map, whose values also go into the example so that all advice agrees
         */
        String advice(String name, GivenValue given, Map<String, GivenValue> siblings) {
            Map<String, String> values = new LinkedHashMap<>();
            siblings.forEach((sibling, its) -> entry(sibling)
                    .ifPresent(other -> other.values(sibling, its).forEach((key, value) -> {
                        if (other.parentOf(key).equals(parentOf(key))) {
                            values.put(key, value);
                        }
                    })));
            Map<String, String> own = values(name, given);
            values.putAll(own);
            String text = example;
            for (Map.Entry<String, String> value : values.entrySet()) {
                text = setting(value.getKey())
                        .matcher(text)
                        .replaceFirst(" " + value.getKey() + ": " + value.getValue());
            }
            return (own.isEmpty() && !name.equals("least_conn") ? "write, for example, " : "write ")
                    + text
                    + (hint.isEmpty() ? "" : " (" + hint + ")");
        }

        /** Returns the keys of the example that a setting decides, with their values; none if it cannot be carried over. */
        private Map<String, String> values(String name, GivenValue given) {
            Map<String, String> values = new LinkedHashMap<>();
            Matcher only = ONE_VALUE.matcher(example);
            String keys = only.matches() ? only.group(1) : keysOf(plain(name));
            // In a proxy, 0 switches these off.
            if (given.text().equals("0")
                    && keys.matches("maxconn|consecutiveErrors|weight|queue|.*Time|.*Threshold|interval")) {
                return values;
            }
            for (String key : keys.split(" ", -1)) {
                Matcher old = setting(key).matcher(example);
                if (old.find()) {
                    converted(name, given, old.group(1)).ifPresent(value -> values.put(key, value));
                }
            }
            return values;
        }

        /** Returns the name of the map that has this key in the example; empty if there is none. */
        private String parentOf(String key) {
            Matcher map = Pattern.compile("(\\w+): \\[?\\{[^{}]* " + key + ": ").matcher(example);
            return map.find() ? map.group(1) : "";
        }

        private static Pattern setting(String key) {
            return Pattern.compile(" " + key + ": ([\\w.%]+)");
        }
    }

    /** Returns the value of a setting in the unit of an example; empty if it is of another kind. */
    private static Optional<String> converted(String name, GivenValue given, String example) {
        String text = given.text();
        if (example.equals("maxconn")) {
            return Optional.of(text).filter(word -> word.matches("always|maxconn"));
        }
        if (example.endsWith("%") && text.matches(GivenValue.NUMBER + "%")) {
            return Optional.of(text);
        }
        if (text.matches(GivenValue.NUMBER) && (example.endsWith("%") || example.contains("."))) {
            int places = switch (plain(name)) {
                case "retryratio", "percentcanretry" -> 2;
                case "hashbalancefactor", "overprovisioningfactor" -> -2;
                case "successratestdevfactor" -> -3;
                default -> 0;
            };
            return Optional.of(new BigDecimal(text)
                            .movePointRight(places)
                            .stripTrailingZeros()
                            .toPlainString()
                    + (example.endsWith("%") ? "%" : ""));
        }
        if (plain(name).matches("proxynextupstreamtries|maxattempts")) {
            return text.matches("[1-9]\\d{0,8}")
                    ? Optional.of(Integer.toString(Integer.parseInt(text) - 1))
                    : Optional.empty();
        }
        return given.as(example, unitOf(name));
    }

    /** Returns what a bare number means as a time: milliseconds in HAProxy, seconds in nginx. */
    private static long unitOf(String name) {
        if (name.equals("slowstart") || plain(name).matches("inter|timeout.+|poolpurgedelay")) {
            return GivenValue.MILLISECONDS;
        }
        return plain(name).matches("proxy.+|keepalivetime.*|failtimeout|slowstart|m..penalty|.+secs")
                ? GivenValue.SECONDS
                : GivenValue.NO_UNIT;
    }

    /** Returns the keys that take the value of a setting, where its example has several. */
    private static String keysOf(String name) {
        return switch (name) {
            case "maxfails", "errorlimit", "maxfailures" -> "consecutiveErrors";
            case "failtimeout" -> "baseEjectionTime maxEjectionTime";
            case "minpenalty" -> "baseEjectionTime";
            case "maxpenalty" -> "maxEjectionTime";
            case "inter" -> "interval";
            case "fall" -> "unhealthyThreshold";
            case "rise" -> "healthyThreshold";
            case "loadbalancingweight" -> "weight";
            case "poolmaxconn" -> "maxIdle";
            case "maxpendingrequests", "http1maxpendingrequests", "maxqueue" -> "queue";
            default -> "";
        };
    }

    /** Returns the advice for a number at this path, if it is nginx's {@code keepalive}; ours is a map about pings. */
    static Optional<String> keepalive(String path, GivenValue given) {
        return path.startsWith("services.")
                        && path.endsWith(".keepalive")
                        && given.text().matches("\\d+")
                ? Optional.of("for nginx's keepalive, write balancer: { connections: { protocol: http1, maxIdle: "
                        + given.text() + " } } (maxIdle is for each server; nginx counts all servers together)")
                : Optional.empty();
    }

    static List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (String line : TABLE.strip().split("\n", -1)) {
            String[] cells = line.split("\\|", -1);
            entries.add(new Entry(
                    nested(cells[0].strip()),
                    cells[1].strip(),
                    List.of(cells[2].strip().split(", ", -1))));
        }
        return entries;
    }

    /** Turns {@code a.b: 1} into <code>a: { b: 1 }</code>. */
    private static String nested(String setting) {
        int dot = setting.indexOf('.');
        return dot < 0 || dot > setting.indexOf(':')
                ? setting
                : setting.substring(0, dot) + ": { " + nested(setting.substring(dot + 1)) + " }";
    }

    /** Returns the error about an unknown key of the map at this path, if it is one of these names, in any spelling. */
    static Optional<String> error(String path, String key, GivenValue given, Map<String, GivenValue> siblings) {
        if (!(path.isEmpty() || (path.startsWith("services.") && !path.contains(".discovery")))) {
            return Optional.empty();
        }
        if (plain(key).matches("lbpolicy|balance")) {
            return Optional.of(UNKNOWN + ProxyPolicies.advice(plain(key).equals("lbpolicy"), given.text()));
        }
        return entry(key).map(entry -> {
            List<String> parts = adviceOnParts(given).toList();
            return UNKNOWN + (parts.isEmpty() ? entry.advice(key, given, siblings) : String.join("; ", parts));
        });
    }

    /** Translates the known settings inside a block, such as {@code outlier_detection}. */
    private static Stream<String> adviceOnParts(GivenValue block) {
        return block.parts().entrySet().stream()
                .flatMap(part -> part.getValue().text().isEmpty()
                        ? adviceOnParts(part.getValue())
                        : entry(part.getKey()).stream()
                                .map(entry -> "for " + part.getKey() + " "
                                        + entry.advice(part.getKey(), part.getValue(), block.parts())));
    }

    private static Optional<Entry> entry(String key) {
        return entries().stream()
                .filter(entry ->
                        entry.names().stream().anyMatch(name -> plain(name).equals(plain(key))))
                .findFirst();
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "").replace(" ", "");
    }
}
