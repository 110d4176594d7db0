package dev.drydock.live.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.balance.caller.Backoff;
import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.caller.HedgeOptions;
import dev.drydock.balance.caller.RetryOptions;
import dev.drydock.balance.health.CheckOptions;
import dev.drydock.balance.health.EjectionOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.engine.balance.Priorities;
import dev.drydock.live.load.Runs;
import dev.drydock.live.load.TrafficLoad;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.ServerPlace;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.service.TestServers;
import dev.drydock.live.service.TestServers.TestProcess;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two servers, the first one faulty, and a balancer that uses them in turn. */
class ResilienceTest {
    private static final long MILLI = 1_000_000;
    private final TestServers harbour = new TestServers();
    private final List<ServerPart> parts = new ArrayList<>();
    private TestProcess first;

    @BeforeEach
    void open() throws Exception {
        parts.add(TestServers.server(0));
        parts.add(TestServers.server(1));
        first = harbour.start(parts.get(0));
        harbour.start(parts.get(1));
    }

    @AfterEach
    void close() throws Exception {
        harbour.close();
    }

    private TestProcess balancer(Optional<CallerOptions> caller, Optional<HealthOptions> health) throws Exception {
        return balancer(TestServers.places(parts), caller, health);
    }

    private TestProcess balancer(
            List<ServerPlace> servers, Optional<CallerOptions> caller, Optional<HealthOptions> health)
            throws Exception {
        BalancerPart usual = TestServers.among("round-robin", servers);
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
                health,
                Optional.empty(),
                usual.probes(),
                usual.limits(),
                1,
                Optional.empty(),
                Priorities.NONE,
                true));
    }

    private static CallerOptions caller(
            Optional<Long> timeout,
            Optional<Long> deadline,
            Optional<RetryOptions> retries,
            Optional<HedgeOptions> hedge) {
        return new CallerOptions(timeout, deadline, true, retries, hedge, Optional.empty(), Optional.empty());
    }

    private static RetryOptions retries(int most) {
        return new RetryOptions(
                most, RetryOptions.DEFAULTS.on(), Backoff.NONE, Optional.empty(), Optional.empty(), true);
    }

    private List<HttpResponse<String>> ask(TestProcess balancer, int times) throws Exception {
        List<HttpResponse<String>> answers = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            answers.add(harbour.work(balancer.at(), MILLI).get());
        }
        return answers;
    }

    private void trouble(String what) throws Exception {
        harbour.control(first, "/control/server", what);
    }

    @Test
    void triesAgainElsewhereWhatFailed() throws Exception {
        trouble("{\"errors\":1}");
        TestProcess balancer = balancer(
                Optional.of(caller(Optional.empty(), Optional.empty(), Optional.of(retries(2)), Optional.empty())),
                Optional.empty());
        assertThat(ask(balancer, 6)).allMatch(answer -> answer.statusCode() == 200);
        assertThat(harbour.counter(balancer, "attempts.failed.s1")).isPositive();
        assertThat(harbour.counter(balancer, "attempts.extra"))
                .isEqualTo(harbour.counter(balancer, "attempts.failed.s1"));
        assertThat(harbour.counter(first, "requests.failed"))
                .isEqualTo(harbour.counter(balancer, "attempts.failed.s1"));
    }

    /** The first attempt would take ten minutes. */
    @Test
    void aHedgeHasTheWorkOfItsOwnAttempt() throws Exception {
        HedgeOptions hedge = new HedgeOptions(new HedgeOptions.Fixed(MILLI), 1, false, Optional.empty());
        TestProcess balancer = balancer(
                Optional.of(caller(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(hedge))),
                Optional.empty());
        HttpResponse<String> answer =
                harbour.work(balancer.at(), "600000000000,1000000").get();
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("x-drydock-attempts")).contains("2");
        assertThat(harbour.work(balancer.at(), "1000000,").get().statusCode()).isEqualTo(400);
    }

    /** The attempt is given up on its way, at the server, and while its answer is on the way back. */
    @ParameterizedTest
    @CsvSource({"50, 1", "50, 600000", "150, 600000", "150, 1"})
    void aCancellationTakesTheWayTooAndTheWorkUntilThenIsWasted(long timeout, long work) throws Exception {
        TestProcess balancer = balancer(
                List.of(new ServerPlace("s1", parts.getFirst().address(), 1, 0, 1, Delays.of(100 * MILLI))),
                Optional.of(caller(Optional.of(timeout * MILLI), Optional.empty(), Optional.empty(), Optional.empty())),
                Optional.empty());

        // On a busy machine, an attempt may be cancelled before the server has read it.
        TestServers.await(() -> harbour.work(balancer.at(), work * MILLI).join().statusCode() == 504
                && harbour.counter(balancer, "wasted.nanos") + harbour.counter(first, "wasted.nanos") >= MILLI);
    }

    @Test
    void failsWhatFailedWhereNobodyTriesAgain() throws Exception {
        trouble("{\"errors\":1}");
        TestProcess balancer = balancer(Optional.empty(), Optional.empty());
        assertThat(ask(balancer, 4).stream().map(HttpResponse::statusCode))
                .containsExactlyInAnyOrder(200, 200, 500, 500);
    }

    @Test
    void waitsNoLongerThanItsTimeOut() throws Exception {
        trouble("{\"stalled\":true}");
        HangGuard.withGrowingLimit(100 * MILLI, timeout -> {
            TestProcess balancer = balancer(
                    Optional.of(
                            caller(Optional.of(timeout), Optional.empty(), Optional.of(retries(3)), Optional.empty())),
                    Optional.empty());
            List<HttpResponse<String>> answers = ask(balancer, 2);
            if (harbour.counter(balancer, "attempts.timed_out.s2") > 0 || harbour.counter(first, "requests") == 0) {
                return false;
            }

            assertThat(answers).allMatch(answer -> answer.statusCode() == 200);
            assertThat(harbour.counter(balancer, "attempts.timed_out.s1")).isPositive();
            return true;
        });
        harbour.awaitCounter(first, "requests.withdrawn", 1);
    }

    @Test
    void givesUpAtTheDeadline() throws Exception {
        trouble("{\"stalled\":true}");
        HangGuard.withGrowingLimit(100 * MILLI, deadline -> {
            TestProcess balancer = balancer(
                    Optional.of(caller(Optional.empty(), Optional.of(deadline), Optional.empty(), Optional.empty())),
                    Optional.empty());
            List<Integer> statuses =
                    ask(balancer, 2).stream().map(HttpResponse::statusCode).toList();
            if (!statuses.contains(200)) {
                return false;
            }

            assertThat(statuses).containsExactlyInAnyOrder(200, 504);
            assertThat(harbour.counter(balancer, "requests.timed_out")).isEqualTo(1);
            return true;
        });
    }

    @Test
    void asksAnotherServerWhenAnAnswerTakesLong() throws Exception {
        trouble("{\"stalled\":true}");
        HedgeOptions hedge = new HedgeOptions(new HedgeOptions.Fixed(50 * MILLI), 1, false, Optional.empty());
        TestProcess balancer = balancer(
                Optional.of(caller(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(hedge))),
                Optional.empty());
        assertThat(ask(balancer, 4)).allMatch(answer -> answer.statusCode() == 200);
        assertThat(harbour.counter(balancer, "attempts.cancelled.s1")).isPositive();
        // An attempt may be cancelled before the server has read it.
        TestServers.await(() -> isServed(balancer) && harbour.counter(first, "requests.withdrawn") > 0);
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void theLoadGeneratorKnowsTheAttemptsOfARequestThatIsNeverAnswered(int hedges) throws Exception {
        trouble("{\"loses\":1}");
        parts.removeLast();
        HedgeOptions hedge = new HedgeOptions(new HedgeOptions.Fixed(MILLI), hedges, false, Optional.empty());
        TestProcess balancer = balancer(
                Optional.of(caller(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(hedge))),
                Optional.empty());
        Longs zero = Longs.of(0);
        TrafficPart.Script one = new TrafficPart.Script(0, zero, Longs.NONE, zero, zero, zero, zero);
        try (TrafficLoad load = new TrafficLoad(
                new TrafficPart("api", one, MILLI, List.of(balancer.at()), HangGuard.NANOS, LoadBounds.DEFAULT))) {
            load.begin(System.nanoTime());

            TestServers.await(() -> Runs.results(load).requests().stream()
                    .anyMatch(each -> each.request().attempts() == 1 + hedges));
        }
    }

    private TestProcess silentCaller(boolean hedges) throws Exception {
        Optional<Long> timeout = Optional.of(50 * MILLI).filter(any -> !hedges);
        Optional<HedgeOptions> hedge = Optional.of(
                        new HedgeOptions(new HedgeOptions.Fixed(50 * MILLI), 1, false, Optional.empty()))
                .filter(any -> hedges);
        return balancer(
                Optional.of(new CallerOptions(
                        timeout, Optional.empty(), false, Optional.empty(), hedge, Optional.empty(), Optional.empty())),
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"loses, 1, true", "loses, 1, false", "speed, 1e-6, true", "speed, 1e-6, false"})
    void workThatIsGivenUpIsWastedEvenIfTheServerIsNotToldAndNeverAnswers(String fault, String amount, boolean hedges)
            throws Exception {
        trouble("{\"" + fault + "\":" + amount + "}");
        TestProcess balancer = silentCaller(hedges);
        ask(balancer, 2);

        harbour.awaitCounter(first, "wasted.nanos", MILLI);
        assertThat(harbour.counter(first, "wasted.nanos")).isLessThan(harbour.counter(first, "busy.nanos") + MILLI);
    }

    @Test
    void aLostAnswerIsNotWastedWhileItsCallerWaitsForIt() throws Exception {
        trouble("{\"loses\":1}");
        parts.removeLast();
        var unused = harbour.work(silentCaller(true).at(), MILLI);
        TestServers.await(() -> harbour.counter(first, "requests") > 0 && harbour.counter(first, "requests.held") == 0);

        assertThat(harbour.counter(first, "wasted.nanos")).isZero();
    }

    @Test
    void aTiedRequestIsCancelledWhereAnotherServerHasBegunIt() throws Exception {
        trouble("{\"stalled\":true}");
        HedgeOptions tied = new HedgeOptions(new HedgeOptions.Fixed(0), 1, true, Optional.empty());
        TestProcess balancer = balancer(
                Optional.of(caller(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(tied))),
                Optional.empty());
        HttpResponse<String> answer = harbour.work(balancer.at(), 300 * MILLI).get();
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("x-drydock-server")).hasValue("s2");
        assertThat(harbour.counter(balancer, "attempts.cancelled.s1")).isEqualTo(1);
    }

    @Test
    void ejectsAServerThatFailsTooOften() throws Exception {
        trouble("{\"errors\":1}");
        Duration hour = Duration.ofHours(1);
        EjectionOptions ejection = new EjectionOptions(
                new EjectionOptions.Times(hour, hour, hour), 0.5, false, true, EjectionOptions.Rules.DEFAULTS);
        TestProcess balancer = balancer(Optional.empty(), Optional.of(HealthOptions.NONE.with(ejection)));
        ask(balancer, 10);
        assertThat(harbour.counter(balancer, "ejections")).isEqualTo(1);
        assertThat(ask(balancer, 10)).allMatch(answer -> answer.statusCode() == 200);
        assertThat(harbour.counter(balancer, "picks.s1")).isEqualTo(5);
        TestServers.await(
                () -> balancer.told().toString(StandardCharsets.UTF_8).contains("the balancer of api stops using s1"));
    }

    @Test
    void usesNoServerThatDoesNotPassItsChecks() throws Exception {
        trouble("{\"stalled\":true}");
        HangGuard.withGrowingLimit(100 * MILLI, limit -> {
            CheckOptions checks = new CheckOptions(Duration.ofNanos(limit), Duration.ofNanos(limit), 1, 1);
            long withdrawn = harbour.counter(first, "requests.withdrawn");
            TestProcess balancer = balancer(Optional.empty(), Optional.of(HealthOptions.NONE.with(checks)));
            // By then a check of each server has passed or timed out.
            harbour.awaitCounter(first, "requests.withdrawn", withdrawn + 1);
            List<HttpResponse<String>> answers = ask(balancer, 3);
            assertThat(harbour.counter(balancer, "picks.s1")).isZero();
            if (answers.stream().anyMatch(answer -> answer.statusCode() == 503)) {
                balancer.kill();
                return false;
            }
            assertThat(answers).allMatch(answer -> answer.statusCode() == 200);

            trouble("{}");
            TestServers.await(
                    () -> balancer.told().toString(StandardCharsets.UTF_8).contains("starts using s1"));
            return true;
        });
    }

    private boolean isServed(TestProcess balancer) {
        return harbour.work(balancer.at(), MILLI).join().statusCode() == 200;
    }
}
