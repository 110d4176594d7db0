package dev.drydock.live.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.caller.LimitOptions;
import dev.drydock.balance.limit.FixedLimit;
import dev.drydock.engine.balance.BulletinBoard;
import dev.drydock.engine.balance.Priorities;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.http.Draws;
import dev.drydock.live.http.Exchange;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.HttpPort;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.LoopWorld;
import dev.drydock.live.load.HttpDouble;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.ServerPlace;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.process.InternalErrors;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.service.HttpRules;
import dev.drydock.live.service.TestServers;
import dev.drydock.live.service.TestServers.TestProcess;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class BalancerProcessTest {
    private static final long MILLI = 1_000_000;
    private static final long VERY_LONG = 600_000 * MILLI;
    private final TestServers harbour = new TestServers();

    @AfterEach
    void close() throws Exception {
        harbour.close();
    }

    private static String header(HttpResponse<String> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }

    @Test
    void givesEachServerItsTurn() throws Exception {
        TestProcess balancer = harbour.start(TestServers.balancer("round-robin", harbour.servers(4)));
        // The first connections of a JVM can take so long that they are not timed.
        for (int i = 0; i < 4; i++) {
            harbour.work(balancer.at(), MILLI).get();
        }
        harbour.control(balancer, "/control/forget", "{}");
        long before = System.nanoTime();
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            answers.add(harbour.work(balancer.at(), MILLI));
        }
        for (CompletableFuture<HttpResponse<String>> answer : answers) {
            assertThat(answer.get().statusCode()).isEqualTo(200);
            assertThat(header(answer.get(), "x-drydock-ended")).isEqualTo("OK");
            assertThat(header(answer.get(), "x-drydock-attempts")).isEqualTo("1");
            assertThat(Long.parseLong(header(answer.get(), "x-drydock-answered")))
                    .isBetween(before, System.nanoTime());
        }
        for (int server = 1; server <= 4; server++) {
            assertThat(harbour.counter(balancer, "picks.s" + server)).isEqualTo(11);
            assertThat(harbour.counter(balancer, "attempts.ok.s" + server)).isEqualTo(11);
        }
        JsonNode sampled = harbour.control(balancer, "/control/measured", "")
                .path("sampled")
                .path(0);
        assertThat(sampled.path("kind").asString()).isEqualTo("PROXY");
        assertThat(sampled.path("count").asLong()).isEqualTo(40);
    }

    @Test
    void leavesAStalledServerAlone() throws Exception {
        List<ServerPart> servers = new ArrayList<>(List.of(TestServers.server(0)));
        TestProcess stalled = harbour.start(servers.getFirst());
        servers.add(TestServers.server(1));
        harbour.start(servers.get(1));
        harbour.control(stalled, "/control/server", "{\"stalled\":true}");
        TestProcess balancer = harbour.start(TestServers.balancer("least-outstanding", servers));
        List<CompletableFuture<HttpResponse<String>>> stuck = new ArrayList<>();
        int well = 0;
        for (int i = 0; i < 20; i++) {
            CompletableFuture<HttpResponse<String>> answer = harbour.work(balancer.at(), MILLI);
            long turn = i + 1L;
            TestServers.await(() -> answer.isDone() || harbour.counter(stalled, "requests") > stuck.size());
            if (answer.isDone()) {
                well++;
            } else {
                stuck.add(answer);
            }
            assertThat(well + stuck.size()).isEqualTo(turn);
        }
        assertThat(stuck).hasSizeLessThanOrEqualTo(1);
        stuck.forEach(each -> each.cancel(true));
    }

    @Test
    void prequalProbesItsServers() throws Exception {
        TestProcess balancer = harbour.start(TestServers.balancer("prequal", harbour.servers(3)));
        for (int i = 0; i < 20; i++) {
            assertThat(harbour.work(balancer.at(), MILLI).get().statusCode()).isEqualTo(200);
        }
        assertThat(harbour.counter(balancer, "probes")).isPositive();
    }

    @Test
    void idleServersSaySoToWhoeverShowsThem() throws Exception {
        ServerPart usual = TestServers.server(0);
        BalancerPart jiq = TestServers.balancer("jiq", List.of(usual));
        TestProcess balancer = harbour.start(jiq);
        harbour.start(new ServerPart(
                "api",
                0,
                usual.address(),
                1,
                1,
                Optional.empty(),
                usual.discipline(),
                usual.manner(),
                usual.pace(),
                usual.work(),
                Optional.empty(),
                usual.loadWindowNanos(),
                List.of(jiq.address()),
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                CallsPlan.NONE));
        harbour.awaitCounter(balancer, "idleNotices", 1);
        assertThat(harbour.work(balancer.at(), MILLI).get().statusCode()).isEqualTo(200);
        harbour.awaitCounter(balancer, "idleNotices", 2);
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), balancer.at().port())) {
            socket.getOutputStream()
                    .write("POST /idle HTTP/1.1\r\nHost: a\r\nx-drydock-server: 0\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 401");
        }
    }

    @Test
    void aServerThatIsKilledFailsWhatItHeldAndRefusesWhatComes() throws Exception {
        ServerPart part = TestServers.server(0);
        TestProcess server = harbour.start(part);
        TestProcess balancer = harbour.start(TestServers.balancer("round-robin", List.of(part)));
        CompletableFuture<HttpResponse<String>> held = harbour.work(balancer.at(), VERY_LONG);
        harbour.awaitCounter(server, "requests", 1);
        server.kill();
        assertThat(held.get().statusCode()).isEqualTo(502);
        assertThat(header(held.get(), "x-drydock-broken")).isEqualTo("RESET");
        assertThat(header(held.get(), "x-drydock-ended")).isEqualTo("FAILED");
        HttpResponse<String> next = harbour.work(balancer.at(), MILLI).get();
        assertThat(next.statusCode()).isEqualTo(503);
        assertThat(header(next, "x-drydock-tried")).isEqualTo("s1");
        assertThat(header(next, "x-drydock-broken")).isEqualTo("REFUSED");
        assertThat(header(next, "x-drydock-ended")).isEqualTo("REJECTED");
        harbour.start(part);
        assertThat(harbour.work(balancer.at(), MILLI).get().statusCode()).isEqualTo(200);
    }

    private TestProcess startBalancer(ServerPart server, Optional<CallerOptions> caller, HttpLimits limits)
            throws Exception {
        BalancerPart usual = TestServers.balancer("round-robin", List.of(server));
        return harbour.start(new BalancerPart(
                "api",
                0,
                1,
                0,
                List.of(),
                usual.address(),
                usual.policy(),
                null,
                usual.servers(),
                caller,
                Optional.empty(),
                Optional.empty(),
                usual.probes(),
                limits,
                1,
                Optional.empty(),
                Priorities.NONE,
                true));
    }

    @Test
    void aPlannedWaitIsNotTimedAsOverhead() throws Exception {
        CallerOptions oneAtATime = new CallerOptions(
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new LimitOptions(new FixedLimit.Options(1), 1)));
        ServerPart part = TestServers.server(0);
        TestProcess server = harbour.start(part);
        harbour.control(server, "/control/server", "{\"speed\":0.000001}");
        TestProcess balancer = startBalancer(part, Optional.of(oneAtATime), HttpLimits.DEFAULT);
        var first = harbour.work(balancer.at(), 10 * MILLI);
        harbour.awaitCounter(server, "requests", 1);
        var waiting = harbour.work(balancer.at(), MILLI);
        harbour.awaitCounter(balancer, "inFlight", 2);
        harbour.control(balancer, "/control/forget", "{}");

        harbour.control(server, "/control/server", "{\"speed\":1}");

        assertThat(List.of(first.get(), waiting.get())).allMatch(answer -> answer.statusCode() == 200);
        assertThat(harbour.control(balancer, "/control/measured", "")
                        .path("sampled")
                        .path(0)
                        .path("count")
                        .asLong())
                .isZero();
    }

    @Test
    void holdsNoMoreRequestsThanItMay() throws Exception {
        TestProcess balancer = startBalancer(
                harbour.servers(1).getFirst(), Optional.empty(), new HttpLimits(100, 2, 1_024, 100, HangGuard.NANOS));
        List<CompletableFuture<HttpResponse<String>>> held = new ArrayList<>();
        for (int i = 1; i <= 2; i++) {
            held.add(harbour.work(balancer.at(), VERY_LONG));
            harbour.awaitCounter(balancer, "inFlight", i);
        }
        HttpResponse<String> refused = harbour.work(balancer.at(), MILLI).get();
        assertThat(refused.statusCode()).isEqualTo(503);
        assertThat(refused.body()).contains("has reached its limit of");
        assertThat(harbour.work(balancer.at(), MILLI, "x-junk", "j".repeat(2_000))
                        .get()
                        .statusCode())
                .isEqualTo(431);
        assertThat(harbour.work(balancer.at(), -5).get().statusCode()).isIn(400, 503);
        held.forEach(each -> each.cancel(true));
    }

    @Test
    void choosesOnlyAmongThoseThatAreListed() throws Exception {
        TestProcess balancer = harbour.start(TestServers.balancer("round-robin", harbour.servers(3)));
        harbour.control(balancer, "/control/servers", "{\"listed\":[0,2]}");
        for (int i = 0; i < 4; i++) {
            assertThat(harbour.work(balancer.at(), MILLI).get().statusCode()).isEqualTo(200);
        }
        assertThat(harbour.counter(balancer, "picks.s2")).isZero();
        harbour.control(balancer, "/control/servers", "{\"listed\":[]}");
        HttpResponse<String> nowhere = harbour.work(balancer.at(), MILLI).get();
        assertThat(nowhere.statusCode()).isEqualTo(503);
        assertThat(header(nowhere, "x-drydock-ended")).isEqualTo("UNROUTED");
        harbour.control(balancer, "/control/begin", "{\"at\":" + System.nanoTime() + "}");
        TestServers.await(() -> harbour.counter(balancer, "requests.unrouted") == 0);
        assertThat(harbour.work(balancer.at(), MILLI).get().statusCode()).isEqualTo(503);
        assertThat(harbour.controlled(balancer, "/control/servers", "{\"listed\":[2,1]}", TestServers.TOKEN)
                        .body())
                .contains("ascending");
    }

    @Test
    void addsTheWayToAServerAndBack() throws Exception {
        ServerPart part = TestServers.server(0);
        harbour.start(part);
        BalancerPart usual = TestServers.balancer("round-robin", List.of(part));
        TestProcess balancer = harbour.start(new BalancerPart(
                "api",
                0,
                1,
                0,
                List.of(),
                usual.address(),
                usual.policy(),
                null,
                List.of(new ServerPlace("s1", part.address(), 1, 0, 1, Delays.of(30 * MILLI))),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                usual.probes(),
                usual.limits(),
                1,
                Optional.empty(),
                Priorities.NONE,
                true));
        long before = System.nanoTime();
        assertThat(harbour.work(balancer.at(), MILLI).get().statusCode()).isEqualTo(200);
        assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(61 * MILLI);
    }

    private static BalancerPart distant(String policy, Address server, long nanos) throws Exception {
        return TestServers.among(policy, List.of(new ServerPlace("s1", server, 1, 0, 1, Delays.of(nanos))));
    }

    private static HttpDouble noting(List<String> paths) {
        return new HttpDouble(call -> {
            paths.add(call.path());
            return HttpDouble.Answer.of(200, "");
        });
    }

    @Test
    void aProbeIsNotGivenUpOnItsWay() throws Exception {
        List<String> paths = new CopyOnWriteArrayList<>();
        try (HttpDouble server = noting(paths)) {
            TestProcess balancer = harbour.start(distant("prequal", server.address(), 1_050 * MILLI));

            var unused = harbour.work(balancer.at(), MILLI);

            TestServers.await(() -> paths.contains("/load"));
        }
    }

    @Test
    void loadReportsDoNotTakeTheWayToAServer() {
        List<String> paths = new CopyOnWriteArrayList<>();
        try (HttpDouble server = noting(paths);
                Loop loop = new Loop("balancer", InternalErrors::report)) {
            ServerPlace far = new ServerPlace("s1", server.address(), 1, 0, 1, Delays.of(VERY_LONG));

            loop.execute(() -> {
                List<Upstream> upstreams = List.of(new Upstream(loop, far, HttpLimits.DEFAULT, new Draws(1)));
                new LoadReports(new LoopWorld(loop, 1), BalancerPart.BoardPlan.CURRENT, upstreams)
                        .board()
                        .start(0);
            });

            TestServers.await(() -> paths.contains("/report"));
        }
    }

    private static BulletinBoard startedBoard(Loop loop, Address server) {
        return loop.call(() -> {
            ServerPlace place = new ServerPlace("s1", server, 1, 0, 1, Delays.NONE);
            List<Upstream> upstreams = List.of(new Upstream(loop, place, HttpLimits.DEFAULT, new Draws(1)));
            BulletinBoard board =
                    new LoadReports(new LoopWorld(loop, 1), BalancerPart.BoardPlan.CURRENT, upstreams).board();
            board.start(0);
            return board;
        });
    }

    @Test
    void loadReportsFollowAServerIntoABlackHoleAndOutOfIt() throws Exception {
        TestProcess server = harbour.start(TestServers.server(0));
        harbour.control(server, "/control/server", "{\"stalled\":true}");
        try (Loop loop = new Loop("balancer", InternalErrors::report)) {
            BulletinBoard board = startedBoard(loop, server.at());

            CompletableFuture<HttpResponse<String>> held = harbour.work(server.at(), MILLI);
            TestServers.await(() -> loop.call(() -> board.requestsAt(0)) == 1);
            harbour.control(server, "/control/server", "{}");
            TestServers.await(() -> loop.call(() -> board.requestsAt(0)) == 0);
            held.cancel(true);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"down\":true}",
                "{\"down\":true,\"silent\":true}",
                "{\"refuses\":true}",
                "{\"errors\":1}",
                "{\"loses\":1}"
            })
    void loadReportsGoOnAfterAFault(String fault) throws Exception {
        TestProcess server = harbour.start(TestServers.server(0));
        harbour.control(server, "/control/server", fault);
        try (Loop loop = new Loop("balancer", InternalErrors::report)) {
            BulletinBoard board = startedBoard(loop, server.at());
            // So that some reports are due during the fault.
            Thread.sleep(200);
            harbour.control(server, "/control/server", "{}");

            CompletableFuture<HttpResponse<String>> working = harbour.work(server.at(), 600_000 * MILLI);
            TestServers.await(() -> loop.call(() -> board.requestsAt(0)) == 1);
            working.cancel(true);
        }
    }

    @Test
    void aLoadReportThatIsNeverAnsweredIsAskedForAgain() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        Address at = TestPorts.next();
        try (Loop loop = new Loop("balancer", InternalErrors::report)) {
            HttpPort mute =
                    HttpPort.open(loop, at, HttpLimits.DEFAULT, any -> asked.incrementAndGet(), (who, why) -> {});
            startedBoard(loop, at);

            TestServers.await(() -> asked.get() > 1);
            loop.execute(mute::close);
        }
    }

    @Test
    void theNoticeOfAnIdleServerTakesTheWayFromIt() throws Exception {
        TestProcess balancer =
                harbour.start(distant("jiq", TestServers.server(0).address(), VERY_LONG));
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), balancer.at().port())) {
            socket.getOutputStream()
                    .write(("POST /idle HTTP/1.1\r\nHost: a\r\nx-drydock-server: 0\r\nAuthorization: Bearer "
                                    + TestServers.TOKEN + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 200");
        }

        assertThat(harbour.counter(balancer, "idleNotices")).isZero();
    }

    @Test
    void beginsAnewWhenTheRunBegins() throws Exception {
        TestProcess balancer = harbour.start(TestServers.balancer("round-robin", harbour.servers(2)));
        harbour.work(balancer.at(), MILLI).get();
        harbour.control(balancer, "/control/begin", "{\"at\":" + System.nanoTime() + "}");
        TestServers.await(() -> harbour.counter(balancer, "requests.ok") == 0);
        harbour.work(balancer.at(), MILLI).get();
        assertThat(harbour.counter(balancer, "requests.ok")).isEqualTo(1);
        assertThat(harbour.controlled(balancer, "/control/measured", "", "another")
                        .statusCode())
                .isEqualTo(401);
        assertThat(balancer.metrics().scrape().stream()
                        .map(snapshot -> snapshot.getMetadata().getName()))
                .containsExactlyInAnyOrder(
                        "drydock_balancer_requests",
                        "drydock_balancer_picks",
                        "drydock_balancer_in_flight",
                        "drydock_balancer_servers");
    }

    @Test
    void keepsTheRulesOfHttp() throws Exception {
        TestProcess balancer = harbour.start(TestServers.balancer("round-robin", harbour.servers(1)));
        new HttpRules(balancer.at(), "/healthz", "/work", "ab", "").hold();
    }

    /** Requests reach the server with the client's headers, and answers come back unchanged. */
    @Test
    void passesOnWhatIsForTheOtherEnd() throws Exception {
        Address at = TestPorts.next();
        List<Exchange> asked = new CopyOnWriteArrayList<>();
        Loop loop = new Loop("server", thrown -> {});
        HttpPort server = HttpPort.open(
                loop,
                at,
                HttpLimits.DEFAULT,
                exchange -> {
                    asked.add(exchange);
                    HeaderText headers =
                            new HeaderText().with("X-Answer", "yes").with("Connection", "x-hop");
                    exchange.answer(
                            exchange.method().equals("PUT") ? 201 : 404,
                            headers.with("X-Hop", "no").with("x-drydock-worked-nanos", 1),
                            "made".getBytes(StandardCharsets.US_ASCII));
                },
                (who, why) -> {});
        BalancerPart part =
                TestServers.among("round-robin", List.of(new ServerPlace("mine", at, 1, 0, 1, Delays.NONE)));
        harbour.start(part);
        try {
            String headers = String.join(
                    "\r\n",
                    " HTTP/1.1",
                    "Host: shop",
                    "X-Ask: a",
                    "X-Ask: b",
                    "Connection: close, x-near",
                    "X-Near: c",
                    "TE: gzip",
                    "x-drydock-deadline: 1",
                    "");
            assertThat(HttpRules.talk(part.address(), "PUT /work?size=2&x" + headers + "Content-Length: 2\r\n\r\nok"))
                    .startsWith("HTTP/1.1 201 Created\r\n")
                    .contains("x-answer: yes\r\n", "x-drydock-server: mine\r\n", "x-drydock-ended: OK\r\n")
                    .doesNotContainIgnoringCase("x-hop")
                    .doesNotContain("x-drydock-worked")
                    .endsWith("\r\n\r\nmade");
            Exchange put = asked.getFirst();
            assertThat(put.target()).isEqualTo("/work?size=2&x");
            assertThat(put.body()).asString(StandardCharsets.US_ASCII).isEqualTo("ok");
            List<String> said = new ArrayList<>();
            put.headers().forEach((name, value) -> said.add(name + ": " + value));
            assertThat(said)
                    .contains("x-ask: a", "x-ask: b", "via: 1.1 drydock", "host: " + at)
                    .noneMatch(each -> each.startsWith("x-near") || each.startsWith("te:"))
                    .noneMatch(each -> each.startsWith("x-drydock") || each.startsWith("connection"));

            assertThat(HttpRules.talk(part.address(), "HEAD /work" + headers + "\r\n"))
                    .startsWith("HTTP/1.1 404 Not Found\r\n")
                    .contains("Content-Length: 4\r\n")
                    .endsWith("\r\n\r\n");
        } finally {
            loop.call(() -> {
                server.close();
                return true;
            });
            loop.close();
        }
    }

    @Test
    void workOfAnyLengthReachesAServer() throws Exception {
        ServerPart part = TestServers.server(0);
        TestProcess server = harbour.start(part);
        TestProcess balancer = harbour.start(TestServers.balancer("round-robin", List.of(part)));

        CompletableFuture<HttpResponse<String>> answer = harbour.work(balancer.at(), Long.MAX_VALUE);

        harbour.awaitCounter(server, "requests", 1);
        assertThat(answer).isNotDone();
        answer.cancel(true);
    }
}
