package dev.drydock.cli.manifest;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.kube.KubernetesManifests;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IstioTest {
    private static final String OBJECTS = """
            apiVersion: networking.istio.io/v1
            kind: DestinationRule
            metadata: { name: api }
            spec: { host: api, trafficPolicy: { outlierDetection: { consecutive5xxErrors: 3, maxEjectionPercent: 50 } } }
            ---
            apiVersion: networking.istio.io/v1
            kind: VirtualService
            metadata: { name: api }
            spec: { hosts: [api], http: [{ route: [{ destination: { host: api } }], timeout: 20ms }] }
            """;

    private static final String FILE = OBJECTS + """
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: api }
            spec:
              replicas: 3
              selector: { matchLabels: { app: a } }
              template: { metadata: { labels: { app: a } }, spec: { containers: [{ name: a, image: 'a:1' }] } }
            """;

    @TempDir
    Path folder;

    private Done run(String manifests, String more) throws IOException {
        Files.writeString(folder.resolve("istio.yaml"), manifests);
        Path scenario = Files.writeString(folder.resolve("mesh.yaml"), """
                scenario: Mesh
                duration: 2s
                machines: { count: 3 }
                nodes: { orchestrator: kubernetes, kubernetes: istio.yaml }
                services:
                  web: { traffic: { arrivals: { poisson: 10/s } }, work: 50ms, servers: { containers: api, cores: 4 }, %s }
                """.formatted(more));
        return drydock("run", scenario, "--trials", 1, "--no-report", "--out", folder.resolve("out"));
    }

    private static Imported read(String text) {
        return KubernetesManifests.read(List.of(new ScenarioText("istio.yaml", text)), false);
    }

    @Test
    void theTimeoutOfTheRouteEndsRequests() throws IOException {
        assertThat(run(FILE, "").out())
                .containsIgnoringWhitespaces("100 % of requests")
                .contains("deadlines during work");
    }

    @Test
    void keysOfTheScenarioWin() throws IOException {
        String hashed = FILE.replace("outlierDetection", "loadBalancer: { consistentHash: {} }, outlierDetection");
        Done done = run(hashed, "caller: { deadline: 1s }, balancer: { policy: { power-of-d: { d: 2 } }, maxconn: 4 }");
        assertThat(done.out())
                .as(done.err())
                .containsIgnoringWhitespaces("were always 0 and are not shown: error rate");
        assertThat(done.out() + done.err()).containsIgnoringWhitespaces("consistentHash (istio.yaml:4)");
    }

    @Test
    void importWritesTheServiceWithOrWithoutItsWorkload() throws IOException {
        for (String text : List.of(FILE, OBJECTS)) {
            Path out = folder.resolve(text.length() + ".yaml");
            drydock("import", Files.writeString(folder.resolve("istio.yaml"), text), "--scenario", out);
            assertThat(out).content().contains("proxy: istio");
            assertThat(drydock("validate", out).status()).isZero();
            assertThat(drydock("import", folder.resolve("istio.yaml"), "--only=api")
                            .out())
                    .contains("envoy-least-request");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        20ms | 0s | caller.deadline | |
        20ms | 1s | caller.retries.on | [rejected] |
        20ms | 1s, retries: { attempts: 0 } | caller.retries.most | |
        20ms | 1s, retries: { attempts: 3, perTryTimeout: 10ms } | caller.timeout | 10ms |
        20ms | 1s, fault: { abort: {} } | balancer.policy | envoy-least-request | fault:9
        20ms | 1s, match: [{ uri: { exact: /a } }] | caller.deadline | 1s | match:9
        host: api } | host: api, subset: v1 } | caller.deadline | 20ms | subset:9
        route: [ | route: [{ destination: { host: b } }, | caller.deadline | 20ms | route:9
        host: api, | host: "*.local", | balancer.health.panic.threshold | 0% |
        host: api, | host: api.shop.svc.cluster.local, | balancer.health.outliers.consecutiveErrors | 3 |
        host: api, | host: other, | balancer.health.outliers.consecutiveErrors | | DestinationRule/api:2
        Policy: { | Policy: { connectionPool: { http: { http2MaxRequests: 7 } }, | caller.limit.requests | 7 |
        Policy: { | Policy: { portLevelSettings: [], | caller.limit.requests | | portLevelSettings:4
        """)
    void fieldsAreUsedOrListed(String old, String changed, String key, String value, String listed) {
        Imported imported = read(FILE.replace(old, changed));
        assertThat(imported.facts().mesh().get("api").settings().get(key)).isEqualTo(value);
        assertThat(imported.findings().stream().map(each -> each.path() + ":" + each.line()))
                .isEqualTo(Stream.ofNullable(listed).toList());
    }

    @Test
    void aServiceDecidesWhichPodsAHostMeans() {
        String text = FILE.replace("host: api", "host: shop")
                + "---\n{ apiVersion: v1, kind: Service, metadata: { name: shop }, spec: { selector: { app: a }, ports: [{ name: http, port: 80 }] } }";
        assertThat(read(text).facts().mesh()).containsOnlyKeys("api");
        assertThat(read(text.replace("name: http", "name: tcp")).facts().mesh()).isEmpty();
        assertThat(read(text.replace("name: shop", "name: shop, namespace: b"))
                        .facts()
                        .mesh())
                .isEmpty();
    }

    @Test
    void anInvalidValueIsAWarningWithItsLine() {
        Imported imported = read(FILE.replace("20ms", "soon"));
        assertThat(imported.isAccepted()).isTrue();
        assertThat(imported.facts().mesh()).isEmpty();
        assertThat(imported.omissions()).anyMatch(each -> each.what().startsWith("istio.yaml:9: timeout must be"));
    }
}
