package dev.drydock.live.load;

import static dev.drydock.live.load.Runs.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.load.HttpDouble.Answer;
import dev.drydock.live.load.HttpDouble.Call;
import dev.drydock.live.load.LoadResults.Answered;
import dev.drydock.live.outcome.Symptom;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.TrafficPart;
import dev.drydock.live.service.HangGuard;
import dev.drydock.protocol.balance.Ended;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficLoadTest {

    private static TrafficPart part(TrafficPart.Script script, long patience, Address... balancers) {
        return new TrafficPart("api", script, 300 * MILLI, List.of(balancers), patience, LoadBounds.DEFAULT);
    }

    private static TrafficPart.Script open(int count, int balancers) {
        long[] numbers = LongStream.range(0, count).toArray();
        return new TrafficPart.Script(
                0,
                Longs.of(LongStream.of(numbers).map(i -> i * MILLI).toArray()),
                Longs.NONE,
                Longs.of(LongStream.of(numbers).map(i -> 1_000 + i).toArray()),
                Longs.of(LongStream.of(numbers).map(i -> -i).toArray()),
                Longs.of(LongStream.of(numbers).map(i -> i % 3).toArray()),
                Longs.of(LongStream.of(numbers).map(i -> i % balancers).toArray()));
    }

    private static TrafficPart.Script atOnce(int count) {
        Longs zeros = Longs.of(new long[count]);
        return new TrafficPart.Script(0, zeros, Longs.NONE, zeros, zeros, zeros, zeros);
    }

    private static LoadResults play(TrafficPart part) {
        try (TrafficLoad load = new TrafficLoad(part)) {
            load.begin(System.nanoTime() + 20 * MILLI);
            Runs.awaitOver(load);
            return Runs.results(load);
        }
    }

    @Test
    void requestsCarryWhatTheScriptSaysToTheBalancerThatItNames() {
        Queue<Call> first = new ConcurrentLinkedQueue<>();
        Queue<Call> second = new ConcurrentLinkedQueue<>();
        try (HttpDouble one = new HttpDouble(call -> {
                    first.add(call);
                    return Answer.of(200, "");
                });
                HttpDouble other = new HttpDouble(call -> {
                    second.add(call);
                    return Answer.of(200, "");
                })) {
            LoadResults results = play(part(open(100, 2), HangGuard.NANOS, one.address(), other.address()));

            assertThat(first).hasSize(50).allMatch(call -> call.path().equals("/work"));
            assertThat(second).hasSize(50);
            Map<String, String> some = second.stream()
                    .map(Call::headers)
                    .filter(headers -> headers.get("x-drydock-work").equals("1011"))
                    .findFirst()
                    .orElseThrow();
            assertThat(some).containsEntry("x-drydock-key", "-11").containsEntry("x-drydock-priority", "2");
            assertThat(results.requests())
                    .hasSize(100)
                    .allMatch(each -> each.request().ended() == Ended.OK);
            assertThat(results.requests().stream()
                            .map(each -> each.request().arrivedNanos() / MILLI)
                            .sorted())
                    .containsExactlyElementsOf(LongStream.range(0, 100).boxed().toList());
            assertThat(results.latencies().get("request").getTotalCount()).isEqualTo(100);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void itReportsWhetherRequestsWaitedForAConnection(int connections, boolean heldBack) {
        try (HttpDouble balancer = new HttpDouble(call -> Answer.of(200, ""))) {
            LoadResults results = play(new TrafficPart(
                    "api",
                    atOnce(3),
                    MILLI,
                    List.of(balancer.address()),
                    HangGuard.NANOS,
                    new LoadBounds(connections, 10)));

            assertThat(results.requests()).hasSize(3);
            assertThat(results.heldBack()).isEqualTo(heldBack);
        }
    }

    @Test
    void whatTheAnswerTellsIsKept() {
        Map<String, String> told = Map.of(
                "x-drydock-ended",
                "TIMED_OUT",
                "x-drydock-waited-nanos",
                "12345",
                "x-drydock-attempts",
                "3",
                "x-drydock-server",
                "s2");
        try (HttpDouble balancer = new HttpDouble(call -> Answer.of(504, "").with(told))) {
            Answered only = play(part(open(1, 1), HangGuard.NANOS, balancer.address()))
                    .requests()
                    .getFirst();

            assertThat(only.server()).contains("s2");
            assertThat(only.balancer()).isZero();
            assertThat(only.request())
                    .extracting(Request::ended, Request::waitedNanos, Request::attempts)
                    .containsExactly(Ended.TIMED_OUT, 12_345L, 3);
            assertThat(only.request().symptom()).contains(new Symptom(504, "s2", null));
        }
    }

    @ParameterizedTest
    @CsvSource({"200,OK", "500,FAILED", "503,REJECTED", "504,TIMED_OUT", "0,FAILED"})
    void withoutAWordTheStatusTellsHowItEnded(int status, Ended ended) {
        try (HttpDouble balancer = new HttpDouble(call -> new Answer(status, "", Map.of("x-drydock-ended", "?"), 0))) {
            LoadResults results = play(part(open(3, 1), HangGuard.NANOS, balancer.address()));

            assertThat(results.requests())
                    .hasSize(3)
                    .allMatch(each ->
                            each.request().ended() == ended && each.request().endedNanos() < Long.MAX_VALUE);
        }
    }

    @Test
    void requestsCarryTheWorkOfEachAttempt() {
        Queue<Call> calls = new ConcurrentLinkedQueue<>();
        try (HttpDouble balancer = new HttpDouble(call -> {
            calls.add(call);
            return Answer.of(200, "");
        })) {
            Longs none = Longs.of(0, 0);
            TrafficPart.Script script = new TrafficPart.Script(
                    0,
                    Longs.of(0, MILLI),
                    Longs.NONE,
                    Longs.of(10, 20),
                    none,
                    none,
                    none,
                    List.of(Longs.of(11, 21), Longs.of(12, 22)));
            play(part(script, HangGuard.NANOS, balancer.address()));

            assertThat(calls)
                    .extracting(call -> call.headers().get("x-drydock-work"))
                    .containsExactlyInAnyOrder("10,11,12", "20,21,22");
        }
    }

    @Test
    void whatNobodyAnswersNeverEnds() {
        try (HttpDouble balancer = new HttpDouble(call -> Answer.NOTHING)) {
            LoadResults results = play(part(open(3, 1), 100 * MILLI, balancer.address()));

            assertThat(results.requests())
                    .hasSize(3)
                    .allMatch(each -> each.request().endedNanos() == Long.MAX_VALUE);
            assertThat(results.latencies()).isEmpty();
        }
    }

    @Test
    void noRequestIsGivenUpDuringTheLoad() {
        try (HttpDouble balancer = new HttpDouble(call -> Answer.of(200, "").after(300 * MILLI))) {
            List<Address> balancers = List.of(balancer.address());
            LoadResults results =
                    play(new TrafficPart("api", open(3, 1), HangGuard.NANOS, balancers, MILLI, LoadBounds.DEFAULT));

            assertThat(results.requests())
                    .hasSize(3)
                    .allMatch(each -> each.request().ended() == Ended.OK);
        }
    }

    @Test
    void lostRequestsGiveWayWhenConnectionsRunOut() {
        try (HttpDouble balancer = new HttpDouble(call -> Answer.NOTHING);
                TrafficLoad load = new TrafficLoad(new TrafficPart(
                        "api",
                        atOnce(3),
                        2 * HangGuard.NANOS,
                        List.of(balancer.address()),
                        200 * MILLI,
                        new LoadBounds(2, 10)))) {
            load.begin(System.nanoTime());
            Runs.await(load, progress -> progress.failed() == 3);

            assertThat(Runs.results(load).heldBack()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void requestsInProgressOrHeldBackArePartOfTheResult(int most) {
        try (HttpDouble balancer = new HttpDouble(call -> Answer.NOTHING);
                TrafficLoad load = new TrafficLoad(new TrafficPart(
                        "api",
                        open(3, 1),
                        HangGuard.NANOS,
                        List.of(balancer.address()),
                        HangGuard.NANOS,
                        new LoadBounds(3, most)))) {
            load.begin(System.nanoTime());
            Runs.await(load, progress -> progress.outstanding() + progress.waiting() == 3);

            assertThat(Runs.results(load).requests())
                    .hasSize(3)
                    .allMatch(each -> each.request().endedNanos() == Long.MAX_VALUE);
        }
    }

    @Test
    @Tag("simulation")
    void nothingArrivesAfterALoadWasEnded() {
        try (HttpDouble balancer = new HttpDouble(call -> Answer.of(200, ""));
                TrafficLoad load = new TrafficLoad(part(open(10_000, 1), HangGuard.NANOS, balancer.address()))) {
            long start = System.nanoTime();
            load.begin(start);
            Runs.await(load, progress -> progress.done() >= 20);
            long end = load.end();

            assertThat(Runs.results(load).requests())
                    .hasSizeGreaterThanOrEqualTo(20)
                    .allMatch(each -> each.request().arrivedNanos() <= end - start);
        }
    }

    @Test
    void clientsOfAClosedLoopAskOneAfterTheOther() {
        Queue<Call> calls = new ConcurrentLinkedQueue<>();
        try (HttpDouble balancer = new HttpDouble(call -> {
            calls.add(call);
            return Answer.of(200, "").after(10 * MILLI);
        })) {
            TrafficPart.Script script = new TrafficPart.Script(
                    2,
                    Longs.NONE,
                    Longs.of(0, 5 * MILLI),
                    Longs.of(1, 2, 3),
                    Longs.of(1, 2, 3),
                    Longs.of(0, 0, 0),
                    Longs.of(0, 0, 0));
            List<Address> balancers = List.of(balancer.address());
            TrafficPart part =
                    new TrafficPart("api", script, HangGuard.NANOS, balancers, HangGuard.NANOS, LoadBounds.DEFAULT);
            try (TrafficLoad load = new TrafficLoad(part)) {
                long start = System.nanoTime();
                load.begin(start);
                Runs.await(load, progress -> progress.done() >= 7);
                load.end();
                Runs.await(load, progress -> progress.outstanding() == 0);
                long took = System.nanoTime() - start;

                // Two clients, at least 10 ms each.
                int count = Runs.results(load).requests().size();
                assertThat((long) count).isBetween(7L, 2 * (took / (10 * MILLI) + 1));
                // The script starts again at its end.
                assertThat(calls.stream().map(call -> call.headers().get("x-drydock-work")))
                        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, count)
                                .mapToObj(i -> String.valueOf(1 + i % 3))
                                .toList());
            }
        }
    }
}
