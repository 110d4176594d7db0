package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.proxy.Proxies;
import dev.drydock.live.proxy.ProxySystem;
import dev.drydock.live.proxy.ProxySystem.Configuration;
import dev.drydock.live.system.Program;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyMembersTest {
    private static final String WEIGHTED = "servers: { groups: [ { count: 1, weight: 1.5 }, { count: 1 } ] }";
    private static final String BACKUP = "servers: { groups: [ { count: 2 }, { count: 1, backup: true } ] }";
    private static final String POOL = "connections: { mode: http-proxy, protocol: http1, ";

    @TempDir
    Path folder;

    private static LiveTrialPlan plan(String system, Map<String, String> options, String scenario) {
        return new LiveTrialPlan(
                LiveTrialPlans.spec(scenario),
                1,
                new LiveTrials.LiveOptions(
                        Security.Mode.PLAIN,
                        false,
                        true,
                        ServerPart.Manner.SLEEP,
                        Member.Limits.NONE,
                        Optional.of(new SystemChoice(
                                system, Optional.empty(), options, SystemChoice.class.getClassLoader(), true)),
                        List.of()));
    }

    private static String service(String balancer, String more) {
        return "services: { my-own: { traffic: { arrivals: { poisson: 10/s } }, balancer: { " + balancer + " }, "
                + (more.contains("servers:") ? "" : "servers: { count: 3 }, ") + more + " } }";
    }

    private ProxyPart part(String system, String balancer, String more) {
        LiveTrialPlan plan = plan(system, Map.of(), service(balancer, more));
        // nginx binds its port for a moment when it tests a file, and ignores that the port is in use.
        RunPlan placed = plan.plan(IntStream.range(0, plan.processes())
                .mapToObj(i -> new Address("127.0.0.1", 7001 + i))
                .map(at -> new ProcessAddress(at, at, at, folder.toString()))
                .toList());
        ProcessPart part = placed.members().get(plan.processes() - 2).part();
        return (ProxyPart) Plans.json().readValue(Plans.json().writeValueAsBytes(part), ProcessPart.class);
    }

    private static ProxySystem system(String name) {
        return Proxies.all(ProxyMembersTest.class.getClassLoader()).get(name);
    }

    private Configuration configuration(String system, String balancer, String more) {
        return system(system).configure(part(system, balancer, more));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx   | round-robin          | 7001 weight=1 max_fails=0;
            nginx   | weighted-round-robin | 7001 weight=3 max_fails=0;
            nginx   | weighted-random      | random;
            nginx   | nginx-least-conn     | least_conn;
            nginx   | two-choices          | random two least_conn;
            nginx   | { ring-hash: { virtualNodes: 320 } } | 7002 weight=2 max_fails=0;
            haproxy | weighted-round-robin | 7002 weight 2
            haproxy | random               | 7002 weight 256
            haproxy | weighted-random      | 7002 weight 170
            haproxy | least-outstanding    | balance leastconn
            haproxy | { power-of-d: { d: 3, replacement: true } } | balance random(3)
            haproxy | { haproxy-random: { draws: 4 } } | balance random(4)
            haproxy | ring-hash            | 7001 weight 15
            haproxy | bounded-ring-hash    | hash-balance-factor 125
            """)
    void translatesPoliciesAndWeights(String system, String policy, String line) {
        assertThat(configuration(system, "policy: " + policy, WEIGHTED).text())
                .contains(line)
                .doesNotContain("my-own");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx   | policy: prequal          | work: 1ms | no policy prequal: set balancer.policy to one of weighted-round-robin, round-robin,
            haproxy | policy: nginx-least-conn | work: 1ms | haproxy-leastconn, least-outstanding,
            nginx   | policy: { power-of-d: { d: 3 } }            | work: 1ms | two different servers
            haproxy | policy: { least: { metric: latency } }      | work: 1ms | remove metric
            nginx   | policy: { ring-hash: { virtualNodes: 50 } } | work: 1ms | a multiple of 160
            nginx   | policy: random, health: { active: {} }      | work: 1ms | cannot send health checks
            haproxy | policy: random, health: { outliers: {} }    | work: 1ms | maxEjectionShare to 100%
            nginx   | policy: random, maxconn: 5                  | work: 1ms | set balancer.queueTimeout to 0s
            haproxy | policy: random, maxconn: 5, queueTimeout: 0s | work: 1ms | at least 1ms
            haproxy | policy: random, latency: 5ms                | work: 1ms | latencies above 1ms
            haproxy | policy: random, connections: {}             | work: 1ms | mode: http-proxy
            nginx   | policy: random | servers: { groups: [ { count: 1 }, { count: 1, backup: true } ] } | backup servers
            haproxy | policy: random | servers: { groups: [ { count: 1 }, { count: 1, priority: 1 } ] }  | priorities
            nginx   | policy: random | caller: { hedge: { after: 10ms } }            | remove caller.hedge
            haproxy | policy: random | caller: { timeout: 1500us }                   | fractions of a millisecond
            haproxy | policy: random | caller: { timeout: 1s, tell: false }          | remove caller.tell
            nginx   | policy: random | caller: { deadline: 1s, retries: { most: 1 } } | at a deadline
            nginx   | policy: random | caller: { timeout: 1s, retries: { most: 1 } }  | set workPer: request
            """)
    void refusesWhatTheProxyCannotHonour(String system, String balancer, String more, String message) {
        assertThatThrownBy(() -> plan(system, Map.of(), service(balancer, more)))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll(system, message);
    }

    @Test
    void refusesAnIdleTimeoutOfServers() {
        String service = service("policy: random, " + POOL + "size: 2 }", "servers: { keepAliveTimeout: 5s }");

        assertThatThrownBy(() -> plan("nginx", Map.of(), service))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("do not support servers.keepAliveTimeout");
    }

    @Test
    void refusesOptionsAndScenariosWithoutAService() {
        assertThatThrownBy(() -> plan("nginx", Map.of("a", "b"), service("policy: random", "work: 1ms")))
                .hasMessageContaining("nginx has no option 'a'");
        assertThatThrownBy(() -> plan("nginx", Map.of(), "nodes: { group: { protocol: raft } }"))
                .hasMessageContaining("must have a service");
    }

    /** nginx 1.29.7 pools by default ({@code ngx_http_upstream_keepalive_module.c}), and 1.22.1 refuses {@code keepalive 0}. */
    @Test
    void nginxClosesEveryConnectionIfNoneMayBeIdle() {
        assertThat(configuration("nginx", "policy: random, " + POOL + "maxIdle: 0 }", WEIGHTED)
                        .text())
                .contains("keepalive 1;", "keepalive_requests 1;");
    }

    /** Passes with nginx 1.22.1 and 1.31.1, and with HAProxy 2.6.12. */
    @Tag("process")
    @ParameterizedTest
    @CsvSource({"nginx, 0, 10", "nginx, 1, 1", "haproxy, 0, 10", "haproxy, 1, 1"})
    void programsKeepIdleConnectionsOnlyIfTheyMay(String system, int idle, int connections) throws Exception {
        try (RunningProxy proxy = running(system, "policy: random, " + POOL + "maxIdle: " + idle + " }", 1)) {
            for (int i = 0; i < 10; i++) {
                assertThat(proxy.ask().join()).startsWith("HTTP/1.1 200");
            }

            assertThat(proxy.connections()).isEqualTo(connections);
        }
    }

    /** The simulation fails such a request as unrouted too. */
    @Tag("process")
    @ParameterizedTest
    @CsvSource({"nginx, 0s", "haproxy, 50ms"})
    void programsFailTheRequestThatFindsAllServersAtMaxconn(String system, String wait) throws Exception {
        try (RunningProxy proxy = running(system, "policy: round-robin, maxconn: 1, queueTimeout: " + wait, 2)) {
            List<CompletableFuture<String>> held = proxy.occupy(2);

            assertThat(proxy.ask().join()).contains("x-drydock-ended: UNROUTED");
            proxy.release();
            assertThat(held).allMatch(answer -> answer.join().startsWith("HTTP/1.1 200"));
        }
    }

    /** HAProxy 3.4.0, {@code get_server_rnd} in {@code backend.c} and {@code fwlc_get_next_server} in {@code lb_fwlc.c}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            haproxy-random                        | 2.6.12 | 3.4.0  | with ties: random.
            { haproxy-random: { ties: random } }  | 3.10.1 | 3.3.0  | with ties: rate.
            two-choices                           | 3.4    | 2.6.12 | with ties: rate.
            haproxy-leastconn                     | 3.2.0  | 3.1.9  | partly at random
            """)
    void notesWhereTheMeasuredVersionDiffers(String policy, String other, String same, String note) {
        ProxyPart part = part("haproxy", "policy: " + policy, WEIGHTED);

        assertThat(system("haproxy").notes(part, other))
                .singleElement()
                .asString()
                .contains(other, note);
        assertThat(system("haproxy").notes(part, same)).isEmpty();
    }

    private RunningProxy running(String name, String balancer, int servers) throws Exception {
        LiveTrialPlan plan = plan(name, Map.of(), service(balancer, "servers: { count: " + servers + " }"));
        return new RunningProxy(plan, system(name), installed(system(name)), folder);
    }

    @Tag("process")
    @ParameterizedTest
    @ValueSource(strings = {"nginx", "haproxy"})
    void programsNameTheirVersions(String name) throws IOException {
        Path programs = installed(system(name)).files().getFirst().getParent();

        assertThat(system(name).version(programs)).matches("\\d+\\.\\d+\\.\\d+");
    }

    @Test
    void notesOnlyWhatDiffers() {
        assertThat(configuration("nginx", "policy: two-choices", WEIGHTED).notes())
                .isEmpty();
        assertThat(configuration("haproxy", "policy: two-choices", WEIGHTED).notes())
                .singleElement()
                .asString()
                .contains("replacement: true");
    }

    @Tag("process")
    @ParameterizedTest
    @ValueSource(
            strings = {"round-robin", "weighted-random", "least", "two-choices", "{ ring-hash: { virtualNodes: 320 } }"
            })
    void bothProgramsAcceptEachKindOfPolicy(String policy) throws IOException {
        for (String system : List.of("nginx", "haproxy")) {
            assertThat(accepted(part(system, "policy: " + policy, WEIGHTED))).contains("127.0.0.1:7003");
        }
    }

    @Tag("process")
    @Test
    void nginxAcceptsAllOtherSettings() throws IOException {
        ProxyPart part = part(
                "nginx",
                "policy: nginx-least-conn, health: { outliers: { consecutiveErrors: 4, maxEjectionShare: 100% } }, "
                        + POOL + "maxIdle: 2, maxRequests: 9, maxAge: 7s, idleTimeout: 3s, connectTimeout: 50ms }",
                BACKUP + ", workPer: request, caller: { timeout: 1s, retries: { most: 2, on: [failed, timed-out] } }");

        assertThat(accepted(part.listing(List.of(1, 2))))
                .contains(
                        "7001 weight=1 max_fails=4 fail_timeout=30s down;",
                        "7003 weight=1 max_fails=4 fail_timeout=30s backup;",
                        "keepalive 6;",
                        "keepalive_requests 9;",
                        "keepalive_time 7000ms;",
                        "keepalive_timeout 3000ms;",
                        "proxy_connect_timeout 50ms;",
                        "proxy_read_timeout 1000ms;",
                        "proxy_next_upstream error http_500 timeout non_idempotent;",
                        "proxy_next_upstream_tries 3;");
    }

    @Tag("process")
    @Test
    void haproxyAcceptsAllOtherSettings() throws IOException {
        ProxyPart part = part(
                "haproxy",
                "policy: haproxy-leastconn, health: { active: { deep: false }, slowStart: { window: 5s },"
                        + " outliers: { maxEjectionShare: 100% } }, " + POOL
                        + "size: 4, maxIdle: 2, maxRequests: 9, idleTimeout: 3s }",
                BACKUP + ", caller: { timeout: 1s, retries: { most: 2, on: [rejected] } }");

        assertThat(accepted(part.listing(List.of(1, 2))))
                .contains(
                        "7001 weight 1 disabled",
                        "7003 weight 1 backup",
                        "retries 2",
                        "retry-on conn-failure 503\n",
                        "timeout server 1000ms",
                        "http-check expect status 200,500",
                        "check inter 1000ms fall 3 rise 2 observe layer7 on-error mark-down error-limit 5",
                        "slowstart 5000ms maxconn 4 pool-max-conn 2 max-reuse 8 pool-purge-delay 3000ms");
    }

    @Test
    void haproxyRefusesADeadlineThatWouldBeginAgainAfterItsQueue() {
        String balancer = "policy: round-robin, " + POOL + "size: 2 }";
        assertThatThrownBy(() -> configuration("haproxy", balancer, WEIGHTED + ", caller: { deadline: 300ms }"))
                .hasMessageContaining("remove caller.deadline or balancer.connections.size");
    }

    /** Lets the real program test the configuration, and returns its text. */
    private String accepted(ProxyPart part) throws IOException {
        ProxySystem system = system(part.system());
        Configuration configuration = system.configure(part);
        Files.writeString(folder.resolve(configuration.file()), configuration.text());
        List<String> command = new ArrayList<>(
                system.command(part, installed(system).files().getFirst().getParent()));
        command.add(part.system().equals("nginx") ? "-t" : "-c");
        Process test = Program.builder(command, folder).start();
        String output = new String(test.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(test.onExit().join().exitValue()).as("%s", output).isZero();
        return configuration.text();
    }

    private static Installation installed(ProxySystem system) {
        try {
            return system.installation();
        } catch (FleetException e) {
            return Assumptions.abort(e.getMessage());
        }
    }
}
