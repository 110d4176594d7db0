package dev.drydock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.imports.ImportChoices;
import dev.drydock.imports.Importer;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.proxy.ProxyChanges;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a search for a cure simulates is what {@code import} makes of the file with the advised lines. */
@Tag("simulation")
class AdvisedLinesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    /** Each has a letter. */
    private static final String CHANGES = """
            a caller.retries={ most: 2 }
            b caller.retries.on=[failed, rejected, timed-out, unrouted]
            c caller.retries.on=[rejected, timed-out]
            d caller={ timeout: 5s }
            e caller.timeout=700ms
            f caller.retries.budget={ ratio: { share: 10% } }
            g caller.hedge={}
            h balancer.health.outliers={ maxEjectionShare: 50% }
            i balancer.health.active.interval=500ms
            j balancer.health.active.healthyThreshold=3
            k balancer.health.active.deep=true
            l balancer.health.active.timeout=300ms
            m balancer.health.outliers.baseEjectionTime=4s
            n balancer.health.slowStart={}
            o balancer.policy=two-choices
            p balancer.policy=weighted-round-robin
            q servers.count=5
            r caller.limit.requests=8
            """;

    @TempDir
    private Path folder;

    private Importer.Result imported(ProxyFile file) throws IOException {
        return Importer.read(List.of(Files.writeString(folder.resolve(file.name()), file.text())), ImportChoices.NONE);
    }

    /** The last column has the changes that the proxy can make. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx   | server ... max_fails=3 fail_timeout=30s;                      | abdehjmo
            nginx   | proxy_next_upstream off;, server ... max_fails=0;             | abcdehijklmo
            nginx   | proxy_next_upstream error http_500;                           | abcdehmo
            nginx   | grpc_pass grpc://api;                                         | abcdehjmo
            nginx   | grpc_pass grpc://api;, grpc_next_upstream off;                | abcdehjmo
            nginx   | fastcgi_pass api;, fastcgi_next_upstream off;                 | abcdehjmo
            nginx   | uwsgi_pass api;, uwsgi_next_upstream error http_500 http_503; | abcdehmo
            nginx   | memcached_pass api;                                           | jo
            nginx   | stream, proxy_next_upstream off;, proxy_connect_timeout 1s;   | abcdehjmo
            nginx   | server 127.0.0.1:9005 backup;                                 | abdehjm
            nginx   | proxy_next_upstream_timeout 2s;                               | abcdehjmo
            nginx   | proxy_next_upstream off;, proxy_next_upstream_timeout 2s;     | abcdehjmo
            haproxy | balance source                                                | abcdehijklmnp
            haproxy | timeout server 9s                                             | abcdehijklmn
            haproxy | option redispatch, server ... check inter 5s                  | abcdehijkmnq
            haproxy | option httpchk, server ... check observe layer7               | abcdehijln
            haproxy | mode tcp, server ... check                                    | abcdeijkn
            haproxy | mode tcp, timeout tunnel 500ms                                | abcdeijkln
            haproxy | servers.count=1, timeout connect 200ms                        | abcdehijklmnq
            haproxy | balance leastconn                                             | abcdehijklmnpq
            haproxy | balance static-rr, maxconn 4                                  | abcdehijklmnr
            """)
    void theFileWithTheLinesGivesTheScenarioThatWasTried(String proxy, String own, String possible) throws IOException {
        Importer.Result original = imported(new ProxyFile(proxy, own));
        ScenarioText text = new ScenarioText("api.yaml", original.text());
        Function<List<String>, Scenario> load =
                set -> ScenarioRun.of(text, set.toArray(String[]::new)).loaded().scenario();
        SoftAssertions softly = new SoftAssertions();
        StringBuilder advised = new StringBuilder();
        for (String change : CHANGES.lines().toList()) {
            if (own.contains("backup") && change.contains("servers.count")) {
                continue;
            }
            ProxyChanges.Applied applied = ProxyChanges.applied(
                    original.scenario(),
                    () -> text.document(List.of()).root(),
                    List.of("services.api." + change.substring(2)),
                    load,
                    PROTOCOLS);
            if (applied.possible()
                    && applied.lines().stream().anyMatch(each -> !each.lines().isEmpty())) {
                List<String> lines = applied.lines().getFirst().lines();
                // A scenario without health may also be written by hand, for a file with nginx's default.
                // A new policy does not change what counts as a failure.
                ProxyFile file = new ProxyFile(
                        proxy, change.contains("policy") ? own : own.replace(", server ... max_fails=0;", ""));
                lines.forEach(file::apply);
                if (change.contains("servers.count")) {
                    file.apply(change.substring(2));
                }
                softly.assertThat(behaviour(imported(file).scenario()))
                        .as("%s: %s", change, lines)
                        .isEqualTo(behaviour(load.apply(applied.set())));
                softly.assertThat(lines)
                        .filteredOn(line -> line.startsWith("server"))
                        .hasSizeLessThan(2);
                if (lines.toString().matches(".*(all-retryable|response-timeout|http_500|non_idempotent).*")) {
                    softly.assertThat(lines).anyMatch(line -> line.matches("#.* idempotent.*"));
                }
                advised.append(change.charAt(0));
            }
        }
        softly.assertThat(advised.toString()).isEqualTo(possible);
        softly.assertAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ most: 2 }", "{ on: [timed-out], elsewhere: false }", "{ on: [rejected] }"})
    void envoysRetriesGiveTheScenarioThatWasTried(String retries) throws IOException {
        Importer.Result original = envoy(List.of("route: { }"));
        ScenarioText text = new ScenarioText("api.yaml", original.text());
        Function<List<String>, Scenario> load =
                set -> ScenarioRun.of(text, set.toArray(String[]::new)).loaded().scenario();
        ProxyChanges.Applied applied = ProxyChanges.applied(
                original.scenario(),
                () -> text.document(List.of()).root(),
                List.of("services.api.caller.retries=" + retries),
                load,
                PROTOCOLS);

        assertThat(applied.lines().getFirst().lacking()).isEmpty();
        assertThat(behaviour(envoy(applied.lines().getFirst().lines()).scenario()))
                .isEqualTo(behaviour(load.apply(applied.set())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            haproxy | balance source                          | hash-type consistent           |
            haproxy | balance uri, hash-balance-factor 150    | hash-type consistent           | hash-balance-factor
            haproxy | balance uri, hash-type consistent       | retries 1                      |
            haproxy | cookie id insert, option persist        | retries 2                      | cookie, option persist
            nginx   | proxy_next_upstream_timeout 2s;         | proxy_next_upstream_timeout 0; |
            nginx   | proxy_request_buffering off;            | proxy_next_upstream_tries 3;   | proxy_request_buffering
            """)
    void whatTheImportListsIsReplacedOrNamed(String proxy, String own, String line, String named) throws IOException {
        Importer.Result original = imported(new ProxyFile(proxy, own));
        ScenarioText text = new ScenarioText("api.yaml", original.text());

        List<String> lines = ProxyChanges.applied(
                        original.scenario(),
                        () -> text.document(List.of()).root(),
                        List.of("services.api.caller.retries={ most: 2 }"),
                        set -> ScenarioRun.of(text, set.toArray(String[]::new))
                                .loaded()
                                .scenario(),
                        PROTOCOLS)
                .lines()
                .getFirst()
                .lines();

        assertThat(lines).contains(line).noneMatch(each -> each.startsWith("balance"));
        assertThat(lines)
                .filteredOn(each -> each.contains("may defeat"))
                .map(each -> each.split(": ", 2)[1])
                .isEqualTo(named == null ? List.of() : List.of(named));
    }

    @ParameterizedTest
    @CsvSource({"option httpclose, 50", "option http-server-close, 50", "mode tcp, "})
    void reuseIsAdvisedOnlyWithWhatAllowsIt(String own, Integer reached) throws IOException {
        ProxyFile file = new ProxyFile("haproxy", own);
        Importer.Result original = imported(file);
        ScenarioText text = new ScenarioText("api.yaml", original.text());

        List<String> lines = ProxyChanges.applied(
                        original.scenario(),
                        () -> text.document(List.of()).root(),
                        List.of("services.api.balancer.connections.maxRequests=50"),
                        set -> ScenarioRun.of(text, set.toArray(String[]::new))
                                .loaded()
                                .scenario(),
                        PROTOCOLS)
                .lines()
                .getFirst()
                .lines();
        lines.forEach(file::apply);

        assertThat(lines.isEmpty()).isEqualTo(reached == null);
        assertThat(imported(file).text()).contains("maxRequests: " + (reached == null ? 1 : reached));
    }

    private Importer.Result envoy(List<String> lines) throws IOException {
        Map<Boolean, String> ofRoute = lines.stream()
                .collect(Collectors.partitioningBy(line -> line.startsWith("route:"), Collectors.joining("\n    ")));
        String text =
                """
                static_resources:
                  listeners:
                  - filter_chains:
                    - filters:
                      - name: envoy.filters.network.http_connection_manager
                        typed_config: { route_config: { virtual_hosts: [{ routes: [{ match: { prefix: / }, %s }] }] } }
                  clusters:
                  - name: api
                    %s
                """.formatted(ofRoute.get(true).replace("route: {", "route: { cluster: api,"), ofRoute.get(false));
        return Importer.read(List.of(Files.writeString(folder.resolve("envoy.yaml"), text)), ImportChoices.NONE);
    }

    private static List<Object> behaviour(Scenario scenario) {
        ServiceSpec service = scenario.services().getFirst();
        return List.of(service.caller(), service.balancer());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx   | server ... fail_timeout=10000s; | crash    | latency.p99 < 1ms | s2, up since 7 s, was still kept out by `fail_timeout`
            haproxy | server ... check fall 1 rise 99 | crash    | latency.p99 < 1ms | s2, up since 7 s, was still kept out by `rise`
            nginx   | proxy_next_upstream off;        | crash    | errors < 0.01%    | until `max_fails` was reached
            nginx   | server ... max_conns=1;, proxy_next_upstream off; | crash    | errors < 0.01%    | `max_conns` allows no wait
            nginx   | fastcgi_pass api;               | sinkhole | errors < 0.01%    | `max_fails` does not count status 500
            """)
    void aCauseNamesTheSettingOfTheFile(String proxy, String own, String fault, String bound, String cause)
            throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("api.yaml"), imported(new ProxyFile(proxy, own)).text());
        List<Object> command = new ArrayList<>(List.of(
                "run",
                scenario,
                "--trials",
                2,
                "--jobs",
                1,
                "--no-report",
                "--no-cure",
                "--out",
                folder.resolve("run")));
        List.of(
                        "duration=20s",
                        "measure.warmup=1s",
                        "services.api.traffic.arrivals.poisson=270/s",
                        "services.api.servers.faults=[{ at: 4s, for: 3s, " + fault + ": s2 }]",
                        "expect=[" + bound + "]")
                .forEach(setting -> command.addAll(List.of("--set", setting)));

        assertThat(Done.drydock(command.toArray()).out().replace('\n', ' '))
                .contains(cause)
                .doesNotContain("health.", "and proxy_", "and `proxy_", "queueTimeout", "balancer.maxconn");
    }
}
