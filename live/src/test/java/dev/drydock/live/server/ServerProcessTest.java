package dev.drydock.live.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.balance.admission.AdmissionOptions;
import dev.drydock.balance.limit.FixedLimit;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Discipline;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.HttpPort;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.ProcessMeasures;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.ServerPart.Manner;
import dev.drydock.live.process.InternalErrors;
import dev.drydock.live.service.HttpRules;
import dev.drydock.live.service.TestServers;
import dev.drydock.live.service.TestServers.TestProcess;
import dev.drydock.record.LiveOverheads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ServerProcessTest {
    private static final long MILLI = 1_000_000;
    /** Longer than any test waits; it is stopped before. */
    private static final long VERY_LONG = 600_000 * MILLI;

    private final TestServers harbour = new TestServers();

    @AfterEach
    void close() throws Exception {
        harbour.close();
    }

    private static ServerPart with(int cores, double speed, Optional<Integer> queue, Manner manner) throws Exception {
        return with(cores, speed, queue, manner, Discipline.FIFO, Optional.empty());
    }

    private static ServerPart notifying(Address balancer) throws Exception {
        ServerPart usual = TestServers.server(0);
        return new ServerPart(
                usual.service(),
                0,
                usual.address(),
                1,
                1,
                usual.queue(),
                usual.discipline(),
                usual.manner(),
                usual.pace(),
                usual.work(),
                usual.admission(),
                VERY_LONG,
                List.of(balancer),
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                CallsPlan.NONE);
    }

    private static ServerPart with(
            int cores,
            double speed,
            Optional<Integer> queue,
            Manner manner,
            Discipline discipline,
            Optional<AdmissionOptions> admission)
            throws Exception {
        ServerPart usual = TestServers.server(0);
        return new ServerPart(
                usual.service(),
                0,
                usual.address(),
                cores,
                speed,
                queue,
                discipline,
                manner,
                usual.pace(),
                usual.work(),
                admission,
                VERY_LONG,
                List.of(),
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                CallsPlan.NONE);
    }

    private static String condition(Trouble... troubles) {
        return Plans.json().writeValueAsString(Condition.of(List.of(troubles)));
    }

    /** Sets the faults of a server. */
    private void setTroubles(TestProcess server, Trouble... troubles) throws Exception {
        harbour.control(server, "/control/server", condition(troubles));
    }

    /** Tells a server that the caller of an attempt has taken another answer. */
    private static void replace(TestProcess server, String hedgeId) {
        HttpRequest replaced = HttpRequest.newBuilder(URI.create("http://" + server.at() + WorkHeaders.REPLACED_PATH))
                .header(WorkHeaders.HEDGED, hedgeId)
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            client.sendAsync(replaced, HttpResponse.BodyHandlers.discarding()).join();
        }
    }

    private static long worked(HttpResponse<String> answer) {
        return answer.headers().firstValueAsLong("x-drydock-worked-nanos").orElseThrow();
    }

    private static long waited(HttpResponse<String> answer) {
        return answer.headers().firstValueAsLong("x-drydock-waited-nanos").orElseThrow();
    }

    @Test
    void worksAsLongAsIsAskedOfItBySpeed() throws Exception {
        TestProcess slow = harbour.start(with(1, 0.25, Optional.empty(), Manner.SLEEP));
        for (int i = 0; i < 5; i++) {
            assertThat(worked(harbour.work(slow.at(), 4 * MILLI).get())).isGreaterThanOrEqualTo(16 * MILLI);
        }

        // At speed 1 the test would not live to see the answer.
        TestProcess fast = harbour.start(with(1, 100_000, Optional.empty(), Manner.SLEEP));
        assertThat(worked(harbour.work(fast.at(), VERY_LONG).get())).isGreaterThanOrEqualTo(6 * MILLI);
    }

    @Test
    void timesRequestsButNotHealthChecks() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        harbour.work(server.at(), MILLI).get();
        assertThat(harbour.read(server.at(), "/healthz").statusCode()).isEqualTo(200);

        assertThat(harbour.control(server, "/control/measured", "{}")
                        .path("sampled")
                        .findValuesAsString("count"))
                .containsExactly("1", "1");
    }

    @Test
    void aMeteredServerAccountsForItsWorkAndForASteadyUse() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.METERED));
        assertThat(harbour.work(server.at(), 6 * MILLI).get().statusCode()).isEqualTo(200);
        long computed = harbour.counter(server, "computed.nanos");
        assertThat(computed).isGreaterThanOrEqualTo(6 * MILLI - 1);
        assertThat(harbour.counter(server, "process.nanos")).isPositive();
        assertThat(harbour.control(server, "/control/measured", "{}")
                        .path("sampled")
                        .findValuesAsString("kind"))
                .as("service times include throttling, so no calibration may take them for the work")
                .containsExactly("WAIT");

        assertThat(harbour.controlled(server, "/control/steady", "{\"cores\": -1}", TestServers.TOKEN)
                        .statusCode())
                .isEqualTo(400);
        harbour.control(server, "/control/steady", "{\"cores\": 0.2}");
        harbour.awaitCounter(server, "computed.nanos", computed + 5 * MILLI);
    }

    @Test
    void spinsForAsMuchProcessorTime() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SPIN));
        for (int i = 0; i < 5; i++) {
            assertThat(worked(harbour.work(server.at(), 3 * MILLI).get())).isGreaterThanOrEqualTo(3 * MILLI);
        }
    }

    @Test
    void neverWorksOnMoreThanItHasCores() throws Exception {
        for (Manner manner : Manner.values()) {
            TestProcess server = harbour.start(with(2, 1, Optional.empty(), manner));
            long before = System.nanoTime();
            List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                answers.add(harbour.work(server.at(), 10 * MILLI));
            }
            for (CompletableFuture<HttpResponse<String>> answer : answers) {
                assertThat(answer.get().statusCode()).isEqualTo(200);
            }
            assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(50 * MILLI);
            JsonNode counters = harbour.control(server, "/control/measured", "").path("counters");
            assertThat(counters.path("busy.nanos").asLong())
                    .isBetween(100 * MILLI, 2 * counters.path("span.nanos").asLong());
            assertThat(counters.path("requests").asLong()).isEqualTo(10);
            assertThat(counters.path("requests.ok").asLong()).isEqualTo(10);
        }
    }

    @Test
    void refusesWhatFindsNoRoom() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.of(1), Manner.SLEEP));
        List<CompletableFuture<HttpResponse<String>>> taken = new ArrayList<>();
        for (int i = 1; i <= 2; i++) {
            taken.add(harbour.work(server.at(), VERY_LONG));
            harbour.awaitCounter(server, "requests", i);
        }
        HttpResponse<String> refused = harbour.work(server.at(), MILLI).get();
        assertThat(refused.statusCode()).isEqualTo(503);
        assertThat(refused.headers().firstValue("x-drydock-requests")).hasValue("2");
        assertThat(harbour.counter(server, "requests.rejected")).isEqualTo(1);
        CompletableFuture<HttpResponse<String>> next = harbour.work(server.at(), MILLI);
        assertThat(next.get().statusCode()).isEqualTo(503);
        taken.forEach(each -> each.cancel(true));
        harbour.awaitCounter(server, "requests.withdrawn", 2);
        assertThat(waited(harbour.work(server.at(), MILLI).get())).isNotNegative();
    }

    @Test
    void aLostAnswerIsWastedWorkButARequestThatACrashDropsIsNot() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        CompletableFuture<HttpResponse<String>> dropped = harbour.work(server.at(), VERY_LONG);
        harbour.awaitCounter(server, "requests", 1);
        setTroubles(server, new Trouble.Crash(false));
        TestServers.await(dropped::isDone);
        assertThat(harbour.counter(server, "wasted.nanos")).isZero();

        setTroubles(server, new Trouble.Leak(1));
        var unused = harbour.work(
                server.at(), 5 * MILLI, WorkHeaders.DEADLINE, Long.toString(System.nanoTime() + VERY_LONG));
        harbour.awaitCounter(server, "wasted.nanos", 5 * MILLI);
    }

    @Test
    void keepsItsRulesOfAdmission() throws Exception {
        AdmissionOptions one = new AdmissionOptions(
                Optional.of(new FixedLimit.Options(1)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        TestProcess server =
                harbour.start(with(4, 1, Optional.empty(), Manner.SLEEP, Discipline.FIFO, Optional.of(one)));
        CompletableFuture<HttpResponse<String>> first = harbour.work(server.at(), VERY_LONG);
        harbour.awaitCounter(server, "requests", 1);
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(503);
        first.cancel(true);
        harbour.awaitCounter(server, "requests.withdrawn", 1);
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(200);
    }

    @Test
    void isAsSlowAsItIsToldAlsoInTheMiddleOfWork() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        setTroubles(server, new Trouble.Slow(1_000_000));
        CompletableFuture<HttpResponse<String>> first = harbour.work(server.at(), 100 * MILLI);
        harbour.awaitCounter(server, "requests", 1);
        setTroubles(server, new Trouble.Slow(2));
        assertThat(worked(first.get())).isGreaterThanOrEqualTo(190 * MILLI);
        assertThat(worked(harbour.work(server.at(), 10 * MILLI).get())).isGreaterThanOrEqualTo(20 * MILLI);
        assertThat(harbour.control(server, "/control/server", "").path("speed").asDouble())
                .isEqualTo(0.5);
    }

    @Test
    @Tag("simulation")
    void failsRefusesAndStallsAsItIsTold() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        setTroubles(server, new Trouble.Sinkhole());
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(500);
        setTroubles(server, new Trouble.Closing());
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(503);
        assertThat(harbour.read(server.at(), "/load").statusCode()).isEqualTo(503);
        setTroubles(server, new Trouble.Pause());
        assertThat(harbour.read(server.at(), "/load").statusCode()).isEqualTo(503);
        setTroubles(server, new Trouble.BlackHole());
        CompletableFuture<HttpResponse<String>> never = harbour.work(server.at(), MILLI);
        // The request that failed counts too.
        harbour.awaitCounter(server, "requests", 2);
        setTroubles(server);
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(200);
        assertThat(never).isNotDone();
        assertThat(harbour.counter(server, "requests.held")).isZero();
        never.cancel(true);
    }

    @Test
    void keepsNoConnectionThatItWillNeverAnswer() throws Exception {
        List<CompletableFuture<HttpResponse<String>>> overdue = new ArrayList<>();
        List<CompletableFuture<HttpResponse<String>>> awaited = new ArrayList<>();
        for (Trouble trouble : List.of(new Trouble.BlackHole(), new Trouble.Leak(1), new Trouble.Crash(true))) {
            TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
            setTroubles(server, trouble);
            long now = System.nanoTime();
            awaited.add(harbour.work(server.at(), MILLI, WorkHeaders.DEADLINE, Long.toString(now + VERY_LONG)));
            overdue.add(harbour.work(server.at(), MILLI, WorkHeaders.DEADLINE, Long.toString(now)));
            var hedged = harbour.work(server.at(), 50 * MILLI, WorkHeaders.HEDGED, "7");
            // A notice that overtakes its request has no effect.
            TestServers.await(() -> {
                replace(server, "7");
                return hedged.isCompletedExceptionally();
            });
        }

        TestServers.await(() -> overdue.stream().allMatch(CompletableFuture::isCompletedExceptionally));

        assertThat(awaited).noneMatch(CompletableFuture::isDone);
        awaited.forEach(each -> each.cancel(true));
    }

    @Test
    void tellsItsLoad() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        for (int i = 0; i < 5; i++) {
            harbour.work(server.at(), 20 * MILLI).get();
        }
        CompletableFuture<HttpResponse<String>> working = harbour.work(server.at(), VERY_LONG);
        harbour.awaitCounter(server, "requests", 6);
        HttpResponse<String> load = harbour.read(server.at(), "/load");
        assertThat(load.headers().firstValue("x-drydock-requests")).hasValue("1");
        assertThat(load.headers().firstValueAsLong("x-drydock-latency-nanos").orElseThrow())
                .isGreaterThanOrEqualTo(20 * MILLI);
        assertThat(load.headers().firstValueAsLong("x-drydock-backlog-nanos").orElseThrow())
                .isBetween(1L, VERY_LONG);
        assertThat(Double.parseDouble(
                        load.headers().firstValue("x-drydock-utilisation").orElseThrow()))
                .isPositive()
                .isLessThanOrEqualTo(1.0);
        working.cancel(true);
    }

    @Test
    void stopsWorkThatNobodyWaitsFor() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.at().port())) {
            socket.getOutputStream()
                    .write("POST /work HTTP/1.1\r\nHost: a\r\nx-drydock-work: 600000000000\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            harbour.awaitCounter(server, "requests", 1);
        }
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(200);
        assertThat(harbour.counter(server, "requests.withdrawn")).isEqualTo(1);
    }

    @Test
    void breaksAndRefusesConnectionsWhileItIsDown() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        var held = harbour.work(server.at(), VERY_LONG);
        harbour.awaitCounter(server, "requests", 1);
        harbour.control(server, "/control/server", condition(new Trouble.Crash(false)));
        assertThatThrownBy(held::get).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(harbour.work(server.at(), MILLI)::get).hasCauseInstanceOf(IOException.class);
        harbour.control(server, "/control/server", "{}");
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(200);
        assertThat(harbour.counter(server, "requests")).isEqualTo(2);
    }

    @Test
    void whatASilentCrashLosesIsNeverAnswered() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        List<CompletableFuture<HttpResponse<String>>> lost = new ArrayList<>();
        for (long work : List.of(VERY_LONG, MILLI)) {
            lost.add(harbour.work(server.at(), work));
            harbour.awaitCounter(server, "requests", lost.size());
        }
        setTroubles(server, new Trouble.Crash(true));
        setTroubles(server);

        assertThat(harbour.work(server.at(), 20 * MILLI).get().statusCode()).isEqualTo(200);
        assertThat(lost).noneMatch(CompletableFuture::isDone);
        assertThat(harbour.counter(server, "wasted.nanos")).isZero();
    }

    @Test
    void workThatASilentCrashLosesIsWastedOnceItsCallerGivesUp() throws Exception {
        TestProcess server = harbour.start(with(3, 1, Optional.empty(), Manner.SLEEP));
        var unused = harbour.work(
                server.at(), VERY_LONG, WorkHeaders.DEADLINE, Long.toString(System.nanoTime() + VERY_LONG));
        unused = harbour.work(server.at(), VERY_LONG, WorkHeaders.HEDGED, "7");
        CompletableFuture<HttpResponse<String>> cancelled = harbour.work(server.at(), VERY_LONG);
        harbour.awaitCounter(server, "requests", 3);
        setTroubles(server, new Trouble.Crash(true));

        long timedOut = harbour.counter(server, "wasted.nanos");
        assertThat(timedOut).isPositive();
        replace(server, "7");
        assertThat(harbour.counter(server, "wasted.nanos")).isGreaterThan(timedOut);
        cancelled.cancel(true);
        harbour.awaitCounter(server, "wasted.nanos", harbour.counter(server, "busy.nanos") - MILLI);
    }

    @Test
    void workIsWastedWhenAServerFallsSilentBeforeAKill() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        CompletableFuture<HttpResponse<String>> lost = harbour.work(
                server.at(), VERY_LONG, WorkHeaders.DEADLINE, Long.toString(System.nanoTime() + VERY_LONG));
        harbour.awaitCounter(server, "requests", 1);
        harbour.control(server, "/control/silence", "{}");

        assertThat(harbour.counter(server, "wasted.nanos")).isPositive();
        assertThat(lost).isNotDone();
        lost.cancel(true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartedServerSaysOnceThatItIsIdleWhenItListens(boolean silent) throws Exception {
        Address at = TestPorts.next();
        ServerPart part = notifying(at);
        List<Boolean> listened = new CopyOnWriteArrayList<>();
        try (Loop loop = new Loop("balancer", InternalErrors::report)) {
            HttpPort balancer = HttpPort.open(
                    loop,
                    at,
                    HttpLimits.DEFAULT,
                    notice -> {
                        listened.add(listens(part.address()));
                        notice.answer(200, HeaderText.json(), new byte[0]);
                    },
                    (who, why) -> {});
            TestProcess server = harbour.start(part);
            TestServers.await(() -> listened.size() == 1);
            CompletableFuture<HttpResponse<String>> lost = harbour.work(server.at(), VERY_LONG);
            harbour.awaitCounter(server, "requests", 1);
            setTroubles(server, new Trouble.Crash(silent));
            setTroubles(server);

            TestServers.await(() -> listened.size() > 1);
            // So that a further notice could arrive.
            Thread.sleep(200);
            assertThat(listened).containsExactly(true, true);
            assertThat(harbour.counter(server, "requests.failed")).isZero();
            lost.cancel(true);
            loop.execute(balancer::close);
        }
    }

    private static boolean listens(Address at) {
        try (Socket socket = new Socket()) {
            socket.connect(at.socketAddress());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void aCrashLosesTheCostsOfProbesToo() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        HttpRequest probe = HttpRequest.newBuilder(URI.create("http://" + server.at() + "/load"))
                .header(WorkHeaders.COST, Long.toString(VERY_LONG))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            client.send(probe, HttpResponse.BodyHandlers.discarding());
        }
        setTroubles(server, new Trouble.Crash(true));
        setTroubles(server);

        assertThat(harbour.read(server.at(), "/load").headers().firstValue(WorkHeaders.BACKLOG))
                .hasValue("0");
    }

    @Test
    void beginsToCountWhenTheRunBegins() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        harbour.work(server.at(), MILLI).get();
        harbour.control(server, "/control/begin", "{\"at\":" + System.nanoTime() + "}");
        TestServers.await(() -> harbour.counter(server, "requests.ok") == 0);
        harbour.work(server.at(), MILLI).get();
        assertThat(server.metrics().scrape().stream()
                        .map(snapshot -> snapshot.getMetadata().getName()))
                .containsExactlyInAnyOrder(
                        "drydock_server_requests", "drydock_server_present", "drydock_server_busy_seconds");
        JsonNode measured = harbour.control(server, "/control/measured", "");
        assertThat(measured.path("counters").path("requests.ok").asLong()).isEqualTo(1);
        assertThat(measured.path("sampled").path(0).path("kind").asString()).isEqualTo("WORK");
        assertThat(measured.path("sampled").path(0).path("count").asLong()).isEqualTo(1);
        assertThat(measured.path("sampled").path(1).path("kind").asString()).isEqualTo("WAIT");
        assertThat(Plans.json().treeToValue(measured, ProcessMeasures.class).overheads())
                .extracting(each -> List.of(each.workNanos(), each.count()))
                .containsExactly(List.of(LiveOverheads.sizeOf(MILLI), 1L));
    }

    @Test
    void listensToNobodyWithoutTheToken() throws Exception {
        TestProcess server = harbour.start(with(1, 1, Optional.empty(), Manner.SLEEP));
        for (String path : List.of("/control/server", "/control/measured", "/control/begin")) {
            assertThat(harbour.controlled(server, path, "{\"stalled\":true}", "another token")
                            .statusCode())
                    .isEqualTo(401);
        }
        assertThat(harbour.work(server.at(), MILLI).get().statusCode()).isEqualTo(200);
        // The controller stops the clocks of the requests before it freezes the process.
        assertThat(harbour.controlled(server, "/control/server", condition(new Trouble.Pause()), TestServers.TOKEN)
                        .statusCode())
                .isEqualTo(200);
        assertThat(harbour.controlled(server, "/control/server", "{\"slow\":2}", TestServers.TOKEN)
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void keepsTheRulesOfHttp() throws Exception {
        ServerPart part = TestServers.server(0);
        harbour.start(part);
        new HttpRules(part.address(), "/healthz", "/work", "ab", "").hold();
    }
}
