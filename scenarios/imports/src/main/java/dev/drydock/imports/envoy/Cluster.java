package dev.drydock.imports.envoy;

import static dev.drydock.manifest.mesh.Upstream.CONNECTIONS;
import static dev.drydock.manifest.mesh.Upstream.OUTLIERS;

import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import dev.drydock.manifest.mesh.Field;
import dev.drydock.manifest.mesh.Upstream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reads the servers, the policy, the health rules and the limits of one cluster. */
record Cluster(Field cluster, Upstream to, DraftService service) {
    private static final int USUAL_LIMIT = 1024;

    void read(boolean isTcp) {
        servers();
        policy();
        checks(cluster.at("health_checks").first());
        outliers(cluster.at("outlier_detection"));
        to.rows("", cluster);
        Field limits = ofDefaultPriority(cluster.at("circuit_breakers.thresholds"));
        Field connections = limits.at("max_connections");
        if (isTcp) {
            Source guess = Source.guess("a connection for each request");
            service.settings().set(CONNECTIONS + ".maxRequests", "1", guess);
            to.set(CONNECTIONS + ".mode", "tcp-proxy", cluster);
            to.set("caller.limit.requests", connections.count(USUAL_LIMIT), connections);
            return;
        }
        to.rows("circuit_breakers.thresholds.", limits);
        to.rowsIfPresent("circuit_breakers.thresholds.retry_budget.", limits.at("retry_budget"));
        to.rows(
                "circuit_breakers.per_host_thresholds.",
                ofDefaultPriority(cluster.at("circuit_breakers.per_host_thresholds")));
        to.limits(limits.at("max_requests"), connections, limits.at("max_pending_requests"), !http2(), USUAL_LIMIT);
    }

    private Field ofDefaultPriority(Field thresholds) {
        Field found = cluster.absent();
        for (Field each : thresholds.each()) {
            found = found.or(
                    each.at("priority").word().matches("HIGH|1") ? each.settle().absent() : each);
        }
        return found;
    }

    private void servers() {
        List<Field> addresses = new ArrayList<>(cluster.at("hosts").each());
        addresses.forEach(host -> service.servers().add(new Settings()));
        for (Field group : cluster.at("load_assignment.endpoints").each()) {
            for (Field endpoint : group.at("lb_endpoints").each()) {
                Field status = endpoint.at("health_status");
                if (status.word().matches("UNHEALTHY|DRAINING|TIMEOUT")) {
                    to.gap(status, "one server fewer");
                    endpoint.settle();
                    continue;
                } else if (!status.word().matches("|HEALTHY|UNKNOWN")) {
                    to.gap(status, "a healthy server");
                }
                Settings server = new Settings();
                state(server, "weight", endpoint.at("load_balancing_weight"), 1);
                state(server, "priority", group.at("priority"), 0);
                service.servers().add(server);
                addresses.add(endpoint.at("endpoint.address"));
            }
        }
        to.rowsIfPresent("load_assignment.policy.", cluster.at("load_assignment.policy"));
        addresses.removeIf(
                each -> each.settle().at("socket_address.address").text().matches("[\\d.]*|[^:]*:.*|localhost"));
        Field type = cluster.at("type");
        if (!type.word().matches("|STATIC|STRICT_DNS|LOGICAL_DNS")) {
            to.gap(cluster.at("eds_cluster_config").or(type), "a fixed number of servers");
        } else if (addresses.size() == 1 && service.servers().size() == 1) {
            service.servers().clear();
            boolean isOne = type.word().equals("LOGICAL_DNS");
            String why = isOne ? "LOGICAL_DNS uses one address at a time" : "DNS decides how many";
            service.settings().set("servers.count", isOne ? "1" : "3", Source.guess(why));
        } else if (!addresses.isEmpty()) {
            to.gap(addresses.getFirst(), "one server for each DNS name");
        }
    }

    private static void state(Settings server, String key, Field field, int least) {
        if (field.count(least) < least) {
            throw field.error("must be at least " + least);
        } else if (field.count(least) > least) {
            server.set(key, String.valueOf(field.count(least)), Source.file(EnvoyFiles.place(field)));
        }
    }

    private void policy() {
        Field typed = cluster.at("load_balancing_policy.policies").first().at("typed_extension_config.typed_config");
        Field named = cluster.at("lb_policy");
        String method = typed.isPresent()
                ? typed.at("@type").word().replaceFirst("^.*POLICIES\\.(\\w+).*", "$1")
                : named.isPresent() ? named.word() : "ROUND_ROBIN";
        String block = method.toLowerCase(Locale.ROOT).replace('.', '_') + "_lb_config";
        Field options = typed.or(cluster.at(block));
        to.rows(block + ".", options);
        if (method.equals("LEAST_REQUEST")
                && options.at("selection_method").word().equals("FULL_SCAN")) {
            to.set(Upstream.POLICY + ".envoy-least-request.selectionMethod", "full-scan", options);
        }
        to.policy(method, typed.or(named));
        if (options.at("slow_start_config.slow_start_window").isPresent()) {
            to.rows("round_robin_lb_config.slow_start_config.", options.at("slow_start_config"));
        }
        for (String path : List.of("common_lb_config", "common_lb_config.zone_aware_lb_config")) {
            to.rowsIfPresent(path + ".", cluster.at(path));
        }
    }

    private void checks(Field check) {
        if (!check.isPresent()) {
            return;
        }
        to.rows("health_checks.", check);
        for (String name : List.of("timeout", "interval", "unhealthy_threshold", "healthy_threshold")) {
            if (check.at(name).text().matches("|0s?")) {
                throw check.at(name).error("of a health check must be given, and be above 0");
            }
        }
        Field tcp = check.at("tcp_health_check").settle();
        Field statuses = check.at("http_health_check").settle().at("retriable_statuses");
        check.at("grpc_health_check").settle();
        to.set("balancer.health.active.deep", !tcp.isPresent(), tcp);
        to.set("balancer.health.active.errorsCount", statuses.isPresent(), statuses);
        Field expected = check.at("http_health_check.expected_statuses");
        if (expected.each().stream().anyMatch(range -> range.at("end").count(0) > 500)) {
            to.gap(expected, "checks that fail on every error");
        }
    }

    private void outliers(Field rules) {
        if (!rules.isPresent()) {
            return;
        }
        to.rows("outlier_detection.", rules);
        if (!isEnforced(rules.at("enforcing_consecutive_5xx"), 100)) {
            to.set(OUTLIERS + ".consecutiveErrors", 0, rules);
        }
        if (!isEnforced(rules.at("enforcing_success_rate"), 100)) {
            to.remove(OUTLIERS + ".successRate");
        }
        if (!isEnforced(rules.at("enforcing_failure_percentage"), 0)) {
            to.remove(OUTLIERS + ".failurePercentage");
        }
        Field gateway = rules.at("consecutive_gateway_failure");
        Field share = rules.at("enforcing_consecutive_gateway_failure");
        to.gatewayErrors(isEnforced(share, 0) ? gateway.count(5) : 0, gateway.or(share));
    }

    private boolean isEnforced(Field percent, int usual) {
        if (percent.count(usual) % 100 != 0) {
            to.gap(percent, "100 %");
        }
        return percent.count(usual) > 0;
    }

    /** Reads the options of HTTP, and returns true for HTTP/2. */
    private boolean http2() {
        Field options = cluster.at("typed_extension_protocol_options").parts().stream()
                .findFirst()
                .orElse(cluster);
        Field http2 = options.at("explicit_http_config").or(options).at("http2_protocol_options");
        to.rows("common_http_protocol_options.", options.at("common_http_protocol_options"));
        to.gap(options.at("auto_config").or(options.at("use_downstream_protocol_config")), "HTTP/1.1");
        if (http2.isPresent()) {
            to.set(CONNECTIONS + ".protocol", "http2", http2);
            to.rows("http2_protocol_options.", http2);
            to.rows("http2_protocol_options.connection_keepalive.", http2.at("connection_keepalive"));
        }
        return http2.isPresent();
    }
}
