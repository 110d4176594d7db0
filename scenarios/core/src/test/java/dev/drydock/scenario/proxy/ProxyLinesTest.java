package dev.drydock.scenario.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cures;
import dev.drydock.record.ProxyLines;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.JsonReport;
import dev.drydock.report.TextReport;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.run.ComparisonChoices;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyLinesTest {
    private static final ScenarioText ONE_SLOW = new ScenarioText("api.yaml", """
            scenario: One slow server
            duration: 20s
            measure: { trials: 3 }
            services:
              api:
                traffic: { arrivals: { constant: 10/s } }
                work: 20ms
                servers: { groups: [{ count: 2, weight: 2 }, { count: 1, speed: 0.1 }] }
                caller: { timeout: 1s }
                balancer: { policy: weighted-random }
            expect: [ errors < 1% ]
            """);

    @TempDir
    Path folder;

    private static ScenarioRun service(String... set) {
        return ScenarioRun.of(
                ONE_SLOW, Stream.of(set).map(each -> "services.api." + each).toArray(String[]::new));
    }

    private static RunRecord compared(String policies, String... set) {
        return service(set)
                .compared(new ComparisonChoices(null, policies, "sojourn.mean", null, false, 3))
                .run();
    }

    private void isShownAfterStoring(RunRecord run, String... texts) {
        RunFolder.create(folder).write(run);
        RunRecord stored = RunFolder.open(folder).read();
        assertThat(TextReport.render(stored, new TextStyle(false, true, 80, 24)).replace('\n', ' '))
                .contains(texts);
        assertThat(JsonReport.of(stored, null)).contains(texts);
        assertThat(HtmlReport.render(stored).replaceAll("</?code>", "`")).contains(texts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            haproxy | balancer.policy={ haproxy-random: { draws: 3 } } | balance random(3) | ''
            haproxy | balancer.policy=round-robin       | '' | round-robin
            haproxy | balancer.policy=least-outstanding | '' | least-outstanding
            haproxy | caller.hedge={}                   | '' | caller.hedge
            haproxy | caller.timeout=1500us             | '' | caller.timeout
            haproxy | caller={}                         | # remove timeout server | ''
            haproxy | work=1ms                          | '' | ''
            nginx   | balancer.policy=weighted-round-robin | # name no method: round robin is the default | ''
            nginx   | balancer.health={ outliers: {}, panic: { threshold: 0% } } | '' | balancer.health.outliers
            nginx   | caller.timeout=1.5s               | proxy_read_timeout 1500ms; server ... max_fails=0; | ''
            envoy   | caller.limit={ requests: 9, queue: 7 } | circuit_breakers: { thresholds: [{ max_pending_requests: 7, max_requests: 9, max_connections: 9 }] } | ''
            istio   | caller.limit={ requests: 9, queue: 7 } | connectionPool: { http: { http1MaxPendingRequests: 7, http2MaxRequests: 9 }, tcp: { maxConnections: 9 } } | ''
            istio   | caller.timeout=250ms              | retries: { perTryTimeout: 0.25s } | ''
            """)
    void aChangeHasItsLinesOrIsNamed(String proxy, String set, String lines, String lacking) {
        List<Scenario> both = Stream.of(service("proxy=" + proxy, set), service("proxy=" + proxy))
                .map(run -> run.loaded().scenario())
                .toList();

        List<ProxyLines> found =
                ProxyChanges.among(both, Optional.empty(), Protocols.builtIn()).getFirst();

        assertThat(found.isEmpty() ? "" : String.join(" ", found.getFirst().lines()))
                .isEqualTo(lines);
        assertThat(found.isEmpty() ? "" : String.join(" ", found.getFirst().lacking()))
                .isEqualTo(lacking);
    }

    @Test
    void ifTheProxyLacksTheWinnerItGetsTheBestThatItHas() {
        isShownAfterStoring(
                compared("weighted-random,peak-ewma,weighted-round-robin", "proxy=haproxy", "caller.retries={}"),
                "known to match peak-ewma",
                "`weighted-round-robin` ranks first",
                "balance roundrobin");
    }

    @Test
    void aComparisonKnowsTheModule() {
        String text = ONE_SLOW.text().replace("    work:", "    proxy: nginx\n    ignored: [fastcgi_pass]\n    work:");
        RunRecord run = ScenarioRun.of(
                        new ScenarioText("api.yaml", text + "sweep: { services.api.caller.timeout: [30ms, 2s] }"))
                .compared(new ComparisonChoices("services.api.caller.timeout", null, "errors", null, false, 3))
                .run();

        assertThat(JsonReport.of(run, null)).contains("fastcgi_read_timeout 2s;");
    }

    @Test
    void envoysRetriesCanBeSwitchedOff() {
        List<Scenario> both = Stream.of(service("proxy=envoy"), service("proxy=envoy", "caller.retries={}"))
                .map(run -> run.loaded().scenario())
                .toList();

        assertThat(ProxyChanges.among(both, Optional.empty(), Protocols.builtIn())
                        .getFirst())
                .containsExactly(new ProxyLines(
                        "api", "Envoy", List.of("route: { retry_policy: { num_retries: 0 } }"), List.of()));
    }

    @Test
    void onlyAServiceWithAProxyGetsLines() {
        assertThat(JsonReport.of(compared("random,nginx-least-conn", "proxy=nginx"), null))
                .contains("least_conn;");
        assertThat(JsonReport.of(compared("random,nginx-least-conn"), null)).doesNotContain("proxyLines");
    }

    @Test
    void aPolicyThatWinsAndIsCurrentNeedsNoLine() {
        RunRecord run = compared(
                "random,nginx-least-conn",
                "proxy=nginx",
                "balancer={ policy: nginx-least-conn, health: { outliers: {} } }");
        isShownAfterStoring(run, "The current policy is ", "file as it is");
        assertThat(JsonReport.of(run, null)).doesNotContain("least_conn;");
        assertThat(run.systems()).containsOnlyKeys("nginx");
        assertThat(JsonReport.of(
                        compared("nginx-least-conn,weighted-random", "proxy=nginx", "servers={ count: 2 }"), null))
                .contains("made no difference")
                .doesNotContain("file as it is");
    }

    @Test
    void anIdleBackupIsNoHeadroom() {
        ScenarioRun run = service("work=150ms", "servers={ groups: [{ count: 1 }, { count: 1, backup: true }] }");

        assertThat(JsonReport.of(run.run(), null))
                .contains("busiest server was 100")
                .doesNotContain("busy on average");
    }

    @Test
    void aCureUsesAPolicyThatTheProxyHas() {
        ScenarioRun run = service("proxy=haproxy", "servers={ groups: [{ count: 1 }, { count: 1, speed: 0.05 }] }");

        assertThat(new CureSearch(run, run.run(), CureBudget.SMALL).run().cures())
                .flatMap(Cures.Cure::proxyLines)
                .flatMap(ProxyLines::lines)
                .contains("balance leastconn");
    }

    @Test
    void nginxIsToldToRetryErrorAnswers() {
        ScenarioRun run = service("proxy=nginx", "servers={ count: 4, faults: [{ at: 1s, sinkhole: s3 }] }");
        RunRecord failed = run.run();

        isShownAfterStoring(
                failed.withCures(new CureSearch(run, failed, CureBudget.SMALL).run()),
                "With these nginx settings",
                "proxy_next_upstream error timeout http_500;");
    }

    @Test
    void aCureHasItsLine() {
        ScenarioRun run = service("proxy=nginx", "caller.timeout=15ms", "servers={ count: 1 }");
        RunRecord failed = run.run();

        isShownAfterStoring(
                failed.withCures(new CureSearch(run, failed, CureBudget.SMALL).run()), "proxy_read_timeout 30ms;");
    }
}
