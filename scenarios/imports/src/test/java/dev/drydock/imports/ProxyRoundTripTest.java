package dev.drydock.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.balance.proxy.Directive;
import dev.drydock.balance.proxy.Method;
import dev.drydock.balance.proxy.Proxy;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each line that Drydock can advise gives its setting when it is imported. */
@Tag("simulation")
class ProxyRoundTripTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    @TempDir
    Path folder;

    static Stream<Arguments> methods() {
        return Stream.of(Proxy.values())
                .flatMap(proxy -> proxy.table().methods().stream()
                        .filter(row -> row.match() == Method.Match.SAME
                                && row.equals(
                                        proxy.table().methodFor(row.policy()).orElseThrow()))
                        // Its factor selects it, and is among the directives.
                        .filter(row -> !row.policy().equals("bounded-ring-hash"))
                        .map(row -> Arguments.of(proxy, row.line(), row.policy())));
    }

    static Stream<Arguments> directives() {
        return Stream.of(Proxy.values())
                .flatMap(proxy -> proxy.table().directives().stream()
                        .filter(row ->
                                row.equals(proxy.table().directiveFor(row.key()).orElseThrow()))
                        .flatMap(row -> row.line(unusual(row)).stream()
                                .map(line -> Arguments.of(proxy, line, row.key(), unusual(row)))));
    }

    /** Returns a value that is not the default. */
    private static String unusual(Directive row) {
        return switch (row.unit()) {
            case COUNT, LIMIT, TRIES, REUSES -> row.key().endsWith("Size") ? "101" : "7";
            case MILLIS, SECONDS, WHOLE_SECONDS, DURATION -> row.key().endsWith("maxEjectionTime") ? "47s" : "7s";
            case PERCENT, RATIO -> "37%";
            case NUMBER, HUNDREDTHS, THOUSANDTHS -> "1.7";
            case FLAG -> String.valueOf(row.example().equals("false"));
            case AFFINITY -> "maxconn";
            case OTHER -> row.example();
        };
    }

    @ParameterizedTest
    @MethodSource("methods")
    void aMethodGivesItsPolicy(Proxy proxy, String line, String policy) throws IOException {
        assertThat(imported(proxy, line, "")
                        .services()
                        .getFirst()
                        .balancer()
                        .policy()
                        .provider()
                        .name())
                .isEqualTo(policy);
    }

    @ParameterizedTest
    @MethodSource("directives")
    void aDirectiveGivesItsValue(Proxy proxy, String line, String key, String value) throws IOException {
        String policy =
                key.contains("hashPreserve") ? "ring-hash" : key.replaceFirst("balancer.policy.([^.]+).*", "$1");
        Object at = ScenarioKeys.form(PROTOCOLS)
                .print(imported(
                        proxy,
                        line,
                        proxy.table().methodFor(policy).map(Method::line).orElse("")));
        for (String step : ("services.api." + key).split("\\.", -1)) {
            at = at instanceof Map<?, ?> map ? map.get(step) : null;
        }

        assertThat(String.valueOf(at)).isEqualTo(value);
    }

    private Scenario imported(Proxy proxy, String line, String method) throws IOException {
        Path file = Files.writeString(
                folder.resolve("proxy.yaml"),
                switch (proxy) {
                    case HAPROXY -> haproxy(method + " + " + line);
                    case NGINX -> nginx(line.replace("KEY", "$uri"));
                    case ENVOY -> envoy(line, method);
                    case ISTIO -> istio(with(line, "connectionPool: { ", "tcp: { maxConnections: 5 }"));
                });
        if (proxy != Proxy.ISTIO) {
            return Importer.read(List.of(file), ImportChoices.NONE).scenario();
        }
        Path mesh = Files.writeString(folder.resolve("mesh.yaml"), """
                scenario: A mesh
                machines: { count: 2 }
                nodes: { orchestrator: kubernetes, kubernetes: proxy.yaml }
                services: { api: { traffic: { arrivals: { poisson: 5/s } }, servers: { containers: api } } }
                """);
        return ScenarioRun.of(ScenarioText.read(mesh), List.of(), PROTOCOLS)
                .loaded()
                .scenario();
    }

    private static String haproxy(String lines) {
        return """
                backend api
                  mode http
                  default-server check %s
                  %s
                  server a 127.0.0.1:9001
                  server b 127.0.0.1:9002
                """.formatted(
                        lines.matches(".*(queue|affinity).*") ? "maxconn 50" : "",
                        lines.replace(" + ", "\n  ")
                                .replace("server ...", "default-server")
                                .replace("timeout check", "option httpchk\n  timeout check"));
    }

    private static String nginx(String line) {
        boolean ofServers = line.startsWith("server");
        boolean ofLocation = line.startsWith("proxy_");
        return """
                http {
                  proxy_next_upstream error timeout http_500;
                  upstream api { %s %s keepalive 9; }
                  server { location / { proxy_pass http://api; proxy_http_version 1.1; proxy_set_header Connection ""; %s } }
                }
                """.formatted(
                        ofServers || ofLocation ? "" : line,
                        (ofServers ? line : "server ...;")
                                .replace("...", "127.0.0.1:9001")
                                .repeat(9),
                        ofLocation ? line : "");
    }

    private static String envoy(String line, String method) {
        String route = with(
                line.startsWith("route:") ? line : "route: { }",
                "route: { ",
                "cluster: api",
                "hash_policy: [{ header: { header_name: k } }]");
        String cluster = line.startsWith("route:")
                ? ""
                : with(
                        line,
                        "health_checks: [{ ",
                        "interval: 1s",
                        "timeout: 1s",
                        "unhealthy_threshold: 2",
                        "healthy_threshold: 2",
                        "http_health_check: { path: / }");
        route = with(with(route, "route: { ", "retry_policy: { }"), "retry_policy: { ", "retry_on: 5xx");
        String server = "{ endpoint: { address: { socket_address: { address: 127.0.0.1, port_value: 9001 } } } }";
        cluster = with(
                "{ name: api, " + (method.isEmpty() ? "" : method + ", ") + cluster + " }",
                "name: api, ",
                "load_assignment: { }",
                "outlier_detection: { }");
        return """
                static_resources:
                  listeners:
                    - filter_chains:
                        - filters:
                            - name: envoy.filters.network.http_connection_manager
                              typed_config: { route_config: { virtual_hosts: [{ domains: ["*"], routes: [{ match: { prefix: / }, %s }] }] } }
                  clusters: [%s]
                """.formatted(
                        with(route, "retry_back_off: { ", "base_interval: 1s"),
                        with(
                                cluster,
                                "load_assignment: { ",
                                "endpoints: [{ lb_endpoints: [%s, %<s] }, { priority: 1, lb_endpoints: [%<s] }]"
                                        .formatted(server)));
    }

    private static String istio(String line) {
        boolean ofRoute = line.matches("(timeout|retries):.*");
        return """
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: api }
                spec:
                  replicas: 2
                  selector: { matchLabels: { app: api } }
                  template: { metadata: { labels: { app: api } }, spec: { containers: [{ name: api, image: api }] } }
                ---
                apiVersion: networking.istio.io/v1
                kind: DestinationRule
                metadata: { name: api }
                spec: { host: api, trafficPolicy: { %s } }
                ---
                apiVersion: networking.istio.io/v1
                kind: VirtualService
                metadata: { name: api }
                spec: { hosts: [api], http: [{ route: [{ destination: { host: api } }], %s }] }
                """.formatted(
                ofRoute
                        ? ""
                        : with(with(line, "warmup: { ", "duration: 9s"), "consistentHash: { ", "httpHeaderName: k"),
                ofRoute ? with(line, "retries: { ", "attempts: 2") : "");
    }

    /** Adds to a map the entries that the user's file would already have, unless the text sets them. */
    private static String with(String text, String map, String... entries) {
        for (String entry : entries) {
            text = text.contains(" " + entry.substring(0, entry.indexOf(' ')))
                    ? text
                    : text.replace(map, map + entry + ", ");
        }
        return text;
    }
}
