package dev.drydock.imports.envoy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.imports.ImportChoices;
import dev.drydock.imports.Importer;
import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.DraftText;
import dev.drydock.imports.draft.ImportReader;
import dev.drydock.imports.draft.InputFile;
import dev.drydock.imports.draft.Source;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnvoyReaderTest {
    private static final String FILE = """
            static_resources:
              listeners:
                - filter_chains:
                    - filters:
                        - name: envoy.filters.network.http_connection_manager
                          typed_config:
                            tracing: { provider: { typed_config: { collector_cluster: zipkin } } }
                            #manager
                            route_config:
                              virtual_hosts:
                                - domains: [SECRET]
                                  #host
                                  routes:
                                    #before
                                    - match: { prefix: / }
                                      route:
                                        cluster: api
                                        #route
              clusters:
                - name: zipkin
                - name: api
                  #cluster
                  load_assignment:
                    endpoints:
                      - lb_endpoints: [{ endpoint: { address: { pipe: { path: SECRET } } }, load_balancing_weight: 3 }]
                      - { priority: 1, lb_endpoints: [{ endpoint: { address: { socket_address: { address: 127.0.0.1 } } } }] }
            """;

    private static final String USUAL = FILE.replace(
                    "#host", "retry_policy: { retry_on: '5xx,reset', num_retries: 2, per_try_timeout: 0.5s }")
            .replace("#route", "timeout: 2s")
            .replace(
                    "#cluster",
                    String.join(
                            "\n      ",
                            "connect_timeout: 0.25s",
                            "lb_policy: LEAST_REQUEST",
                            "circuit_breakers: { thresholds: [{ max_requests: 200, max_pending_requests: 50 }] }",
                            "outlier_detection: { consecutive_5xx: 7, max_ejection_percent: 50 }",
                            "health_checks: [{ timeout: 1s, interval: 5s, unhealthy_threshold: 2, healthy_threshold: 2 }]"));

    @TempDir
    Path folder;

    private Path write(String text) throws IOException {
        return Files.writeString(folder.resolve("envoy.yaml"), text);
    }

    private Draft read(String text) throws IOException {
        return new EnvoyReader().read(List.of(InputFile.of(write(text))), ImportReader.Load.UNKNOWN);
    }

    private static String value(Draft draft, String key) {
        return draft.services()
                .getFirst()
                .settings()
                .get(key)
                .map(value -> value.yaml())
                .orElse(null);
    }

    private static List<String> listed(Draft draft) {
        return Stream.concat(draft.ignored().stream(), draft.services().getFirst().ignored().stream())
                .map(each -> each.directive() + ":" + each.place().line())
                .toList();
    }

    @Test
    void usualFileBecomesOneService() throws IOException {
        Importer.Result result = Importer.read(List.of(write(USUAL)), ImportChoices.NONE);
        assertThat(result.scenario().services()).hasSize(1);
        assertThat(DraftText.LOADER
                        .load(new ScenarioText("a", result.text()), List.of())
                        .remarks()
                        .toString())
                .doesNotContain("successRate");
        assertThat(result.text())
                .contains(
                        "envoy-least-request", "weight: 3", "priority: 1", "deadline: 2s", "timeout: 500ms", "most: 2")
                .contains("atOnce: 3", "requests: 200", "consecutiveErrors: 7", "successRate", "interval: 5s")
                .contains("mode: http-proxy", "connectTimeout: 250ms", "elsewhere: false", "max_pending_requests")
                .doesNotContain("SECRET", "127.0.0.1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        route | prefix_rewrite: /a | caller.deadline | 15s |
        route | timeout: 0s | caller.deadline | |
        route | timeout: { seconds: 1, nanos: 5000000 } | caller.deadline | 1005ms |
        route | retry_policy: { num_retries: 3 } | caller.retries.most | |
        route | retryPolicy: { retryOn: connect-failure } | caller.retries.on | [rejected] |
        route | retry_policy: { retry_on: gateway-error } | caller.retries.on | [rejected, timed-out] | retry_on:18
        route | request_mirror_policies: [{ cluster: b }] | caller.deadline | 15s | request_mirror_policies:18
        host | retry_policy: { retry_on: 5xx, retry_priority: {} } | caller.retries.backoff.most | 250ms | retry_priority:12
        before | - { match: { path: /a }, route: { cluster: api, timeout: 1s } } | caller.deadline | 15s | route:14
        before | - { route: { weighted_clusters: { clusters: [{ name: api }] } } } | proxy | envoy | weighted_clusters:14
        manager | http_filters: [{ name: envoy.fault }, { name: envoy.router }] | proxy | envoy | fault filter:8
        manager | rds: {} | caller.deadline | 15s | rds:8
        cluster | lb_policy: ring_hash | balancer.policy.ring-hash.minimumRingSize | 1024 |
        cluster | lb_policy: CLUSTER_PROVIDED | balancer.policy | weighted-round-robin | lb_policy:22
        cluster | load_balancing_policy: { policies: [{ typed_extension_config: { typed_config: { "@type": envoy.extensions.load_balancing_policies.least_request.v3.LeastRequest, choice_count: 4 } } }] } | balancer.policy.envoy-least-request.choiceCount | 4 |
        cluster | common_lb_config: { healthy_panic_threshold: {} } | balancer.health.panic.threshold | 0% |
        cluster | outlier_detection: { consecutive_gateway_failure: 2 } | balancer.health.outliers.consecutiveErrors | 5 |
        cluster | outlier_detection: { enforcing_success_rate: 0 } | balancer.health.outliers.successRate.factor | |
        cluster | circuit_breakers: { thresholds: { max_connections: 9 } } | caller.limit.requests | 9 | max_connections:22
        cluster | circuit_breakers: { thresholds: [{ priority: HIGH, max_requests: 9 }] } | caller.limit.requests | 1024 |
        cluster | http2_protocol_options: {} | caller.limit.queue | 0 |
        cluster | typed_extension_protocol_options: { a.b: { explicit_http_config: { http2_protocol_options: {} } } } | balancer.connections.protocol | http2 |
        host | routes: | caller.deadline | 15s | duplicate key:13
        cluster | never_seen: 1 | caller.limit.queue | 1024 | never_seen:22
        """)
    void fieldsAreUsedOrListed(String place, String line, String key, String value, String listed) throws IOException {
        Draft draft = read(FILE.replace("#" + place, line));
        assertThat(draft.services()).extracting(DraftService::name).containsExactly("api");
        assertThat(value(draft, key)).isEqualTo(value);
        assertThat(listed(draft)).isEqualTo(Stream.ofNullable(listed).toList());
    }

    @Test
    void anUnhealthyEndpointIsNoServer() throws IOException {
        Draft draft = read(
                FILE.replace("weight: 3 }", "weight: 3 }, { health_status: UNHEALTHY }, { health_status: HEALTHY }"));
        assertThat(draft.services().getFirst().servers()).hasSize(3);
        assertThat(listed(draft)).containsExactly("health_status:25");
    }

    @Test
    void tcpProxyOfVersionTwoInJson() throws IOException {
        Draft draft = read("""
                {"staticResources": {"listeners": [{"filterChains": [{"filters": [
                \t{"name": "envoy.tcp_proxy", "config": {"cluster": "db", "maxConnectAttempts": 3}}]}]}],
                \t"clusters": [{"name": "db", "type": "strict_dns", "hosts": [{"socketAddress": {"address": "db"}}]}]}}
                """);
        assertThat(value(draft, "balancer.connections.mode")).isEqualTo("tcp-proxy");
        assertThat(value(draft, "caller.retries.most")).isEqualTo("2");
        assertThat(value(draft, "caller.deadline")).isNull();
        assertThat(draft.services()
                        .getFirst()
                        .settings()
                        .get("servers.count")
                        .orElseThrow()
                        .source()
                        .kind())
                .isEqualTo(Source.Kind.GUESS);
    }

    @Test
    void aHostOfIstioBecomesAServiceWithItsReplicas() throws IOException {
        Path file = write("""
                apiVersion: networking.istio.io/v1
                kind: VirtualService
                spec: { http: [{ route: [{ destination: { host: api } }], timeout: 20ms, mirror: { host: SECRET } }] }
                ---
                { apiVersion: v1, kind: Service, metadata: { name: api }, spec: { selector: { app: a } } }
                ---
                { kind: Deployment, spec: { replicas: 3, template: { metadata: { labels: { app: a, v: b } } } } }
                ---
                { kind: Deployment, metadata: { name: api }, spec: { replicas: 4 } }
                """);
        assertThat(Importer.read(List.of(file), ImportChoices.NONE).text())
                .contains("proxy: istio", "count: 3", "deadline: 20ms", "mirror")
                .doesNotContain("SECRET");
    }

    @Test
    void errorsHaveTheLineButNotTheValue() {
        assertThatThrownBy(() -> read(FILE.replace("#route", "timeout: 5")))
                .hasMessageEndingWith("envoy.yaml:18: timeout must be a time with its unit, such as 0.25s");
    }

    @Test
    void damagedFilesAreReadOrRefusedWithoutQuotingThem() throws IOException {
        Random random = new Random(1);
        List<MatchResult> values = Pattern.compile("(?<=: )(\\{[^{}]*}|[\\w.]+)")
                .matcher(USUAL)
                .results()
                .toList();
        List<String> damage = List.of(
                "SECRET",
                "[SECRET]",
                "{}",
                "",
                "-1",
                "0",
                "*SECRET",
                "'SECRET",
                "@SECRET",
                "a: SECRET",
                "{{ SECRET }}");
        for (int i = 0; i < 100; i++) {
            MatchResult at = values.get(random.nextInt(values.size()));
            try {
                Draft draft = read(
                        USUAL.substring(0, at.start()) + damage.get(i % damage.size()) + USUAL.substring(at.end()));
                assertThat(listed(draft) + " "
                                + draft.services().getFirst().settings().all())
                        .doesNotContain("SECRET");
            } catch (InputException e) {
                assertThat(e.getMessage()).contains("envoy.yaml").doesNotContain("SECRET");
            }
        }
    }
}
