package dev.drydock.live.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.drydock.balance.caller.Backoff;
import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.caller.RetryOptions;
import dev.drydock.engine.server.Discipline;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.outcome.MadeCall;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.live.process.Events;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.service.TestServers;
import dev.drydock.live.service.TestServers.TestProcess;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.hash.KeyHash;
import dev.drydock.record.Action;
import dev.drydock.record.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server with one core, whose callee or group is a double. */
class CalleesTest {
    private static final CallsPlan.Target GROUP = new CallsPlan.ToGroup(Optional.empty(), true);
    private static final CallerOptions CALLER = new CallerOptions(
            Optional.of(20 * Runs.MILLI),
            Optional.empty(),
            true,
            Optional.of(new RetryOptions(
                    1, RetryOptions.DEFAULTS.on(), Backoff.NONE, Optional.empty(), Optional.empty(), true)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    private final TestServers servers = new TestServers();
    private final List<HttpDouble.Call> seen = new CopyOnWriteArrayList<>();
    private volatile Function<HttpDouble.Call, HttpDouble.Answer> answers = call -> HttpDouble.Answer.NOTHING;
    private final HttpDouble other = new HttpDouble(call -> {
        HttpDouble.Answer answer = answers.apply(call);
        seen.add(call);
        return answer;
    });
    private final CallsPlan.Target db =
            new CallsPlan.ToService("db", List.of(other.address()), CallsPlan.Spread.RANDOM, 1);
    private int blocks;

    @AfterEach
    void close() throws Exception {
        servers.close();
        other.close();
    }

    private TestProcess start(CallsPlan.Target target, boolean holdsCore) throws Exception {
        return start(target, holdsCore, 1);
    }

    private TestProcess start(CallsPlan.Target target, boolean holdsCore, int fanOut) throws Exception {
        CallsPlan.Call call =
                new CallsPlan.Call(fanOut, fanOut, Longs.of(StoreScript.code(StoreScript.Kind.WRITE, 7)), target);
        CallsPlan calls = new CallsPlan(
                List.of(call),
                false,
                holdsCore,
                false,
                1,
                Optional.of(Runs.part(StoreScript.NONE, 0, Runs.PATIENT, other.address())));
        TestProcess server = servers.start(new ServerPart(
                "api",
                0,
                TestPorts.next(),
                1,
                1,
                Optional.of(0),
                Discipline.FIFO,
                ServerPart.Manner.SLEEP,
                ServerPart.PacePlan.STEADY,
                Delays.NONE,
                Optional.empty(),
                Runs.SECOND,
                List.of(),
                HttpLimits.DEFAULT,
                1,
                Optional.empty(),
                calls));
        servers.control(
                server, Callees.START, Plans.json().writeValueAsString(new Callees.Start(System.nanoTime(), ++blocks)));
        return server;
    }

    private CallLog log(TestProcess server) throws Exception {
        // A report follows its answer, in the same task of the loop.
        servers.control(server, "/control/progress", "");
        return new CallLog(server.told()
                .toString(StandardCharsets.UTF_8)
                .lines()
                .flatMap(line -> Events.resultIn(line).stream())
                .toList());
    }

    private List<Attempted> operations(TestProcess server, Long... killed) throws Exception {
        return log(server).operations(0, 16, List.of(killed), 0).stream()
                .map(MadeCall.ToGroup::attempted)
                .toList();
    }

    private void hang(TestProcess server) {
        var unused = servers.work(server.at(), 0);
        TestServers.await(() -> seen.size() == 1);
    }

    @ParameterizedTest
    @CsvSource({"true, 503", "false, 200"})
    void aCallKeepsItsCoreOnlyIfItIsTold(boolean holdsCore, int status) throws Exception {
        TestProcess server = start(db, holdsCore);
        hang(server);
        answers = call -> HttpDouble.Answer.of(200, "");
        assertThat(servers.work(server.at(), 0).get().statusCode()).isEqualTo(status);
    }

    /** Otherwise timeouts would cut off long work, which the simulation that it is compared with does time. */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 200", "false, 200", "false, 503"})
    void workIsTimedOnceWhateverBecomesOfItsCalls(boolean holdsCore, int status) throws Exception {
        answers = call -> status == 0 ? HttpDouble.Answer.NOTHING : HttpDouble.Answer.of(status, "");
        TestProcess server = start(db, holdsCore);
        CompletableFuture<?> request = servers.work(server.at(), 0);
        TestServers.await(() -> status == 0 ? seen.size() == 1 : request.isDone());

        assertThat(servers.control(server, "/control/measured", "{}")
                        .path("sampled")
                        .get(0)
                        .path("count")
                        .asLong())
                .isEqualTo(1);
    }

    @Test
    void aCallThatIsOpenWhenTheRunEndsIsReportedOnceAsUnanswered() throws Exception {
        TestProcess server = start(db, true);
        CompletableFuture<?> request = servers.work(server.at(), 0);
        TestServers.await(() -> seen.size() == 1);

        servers.control(server, Callees.END, "{}");
        other.close();
        request.get();

        assertThat(log(server).requests(0))
                .extracting(call -> call.request().endedNanos())
                .containsExactly(Long.MAX_VALUE);
    }

    @Test
    void aFailedCallFailsItsRequestButNoHealthCheck() throws Exception {
        answers = call -> HttpDouble.Answer.of(503, "");
        TestProcess server = start(db, true);
        assertThat(servers.work(server.at(), 0, WorkHeaders.REQUEST, "42", WorkHeaders.PRIORITY, "3")
                        .get()
                        .statusCode())
                .isEqualTo(500);
        assertThat(servers.read(server.at(), "/healthz").statusCode()).isEqualTo(200);
        assertThat(seen.getFirst().headers()).containsEntry(WorkHeaders.PRIORITY, "3");
        assertThat(log(server).requests(0))
                .extracting(MadeCall::of, call -> call.request().ended())
                .containsExactly(tuple(42L, Ended.REJECTED));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "513, true"})
    void itReportsWhetherCallsWaitedForAConnection(int fanOut, boolean heldBack) throws Exception {
        answers = call -> HttpDouble.Answer.of(200, "");
        TestProcess server = start(db, true, fanOut);

        servers.work(server.at(), 0).get();

        assertThat(log(server).heldBack()).isEqualTo(heldBack);
    }

    @Test
    void aCallEndsWhenItsBalancerAnswersHoweverLateItsServerReadsThat() throws Exception {
        long late = 50 * Runs.MILLI;
        answers = call -> HttpDouble.Answer.of(200, "")
                .with(Map.of(WorkHeaders.ANSWERED, Long.toString(System.nanoTime())))
                .after(late);
        TestProcess server = start(db, true);

        long before = System.nanoTime();
        servers.work(server.at(), 0).get();
        long took = System.nanoTime() - before;

        MadeCall call = log(server).requests(0).getFirst();
        assertThat(call.ended() - call.began()).isBetween(1L, took - late);
    }

    @Test
    void waitingForACallIsNotMeasuredAsWork() throws Exception {
        long wait = 50 * Runs.MILLI;
        answers = call -> HttpDouble.Answer.of(200, "").after(wait);
        TestProcess server = start(db, true);
        long onCore = servers.work(server.at(), 1_000)
                .get()
                .headers()
                .firstValueAsLong(WorkHeaders.WORKED)
                .orElseThrow();
        assertThat(servers.counter(server, "worked.nanos")).isBetween(1L, onCore - wait);
    }

    @Test
    @Tag("simulation")
    void aWriteInFlightIsKnownIfItsServerIsKilledAndTheNextLifeHasOtherSessionsAndValues() throws Exception {
        TestProcess first = start(GROUP, true);
        hang(first);
        Attempted lost = operations(first, -1L, HangGuard.NANOS).getFirst();
        answers = new StoreDouble();
        TestProcess second = start(GROUP, true);
        servers.work(second.at(), 0, WorkHeaders.KEY, Long.toString(KeyHash.of(3)))
                .get();

        assertThat(lost.operation().outcome()).isEqualTo(Outcome.INFO);
        assertThat(lost.endedNanos()).isEqualTo(HangGuard.NANOS);
        assertThat(lost.operation().action())
                .isEqualTo(new Action.Write("k7", sent("value").getFirst()));
        assertThat(operations(second))
                .extracting(each -> each.operation().outcome())
                .containsExactly(Outcome.OK);
        assertThat(log(second).writtenKeys()).containsExactly(3);
        assertThat(sent("session")).hasSize(2).doesNotHaveDuplicates();
        assertThat(sent("value")).doesNotHaveDuplicates();
    }

    private List<String> sent(String field) {
        return seen.stream()
                .map(call -> Plans.json().readTree(call.body()).get(field).asString())
                .toList();
    }

    @Test
    void aServerThatActsACrashLosesItsOperations() throws Exception {
        TestProcess server = start(GROUP, false);
        hang(server);
        servers.control(server, "/control/server", "{\"down\":true}");
        assertThat(operations(server).getFirst().failures())
                .extracting(FailedAttempts::how)
                .containsExactly(FailedAttempts.How.GONE);
        assertThat(servers.control(server, "/control/progress", "").path("over").asBoolean())
                .isTrue();
    }

    @Test
    void aTimeoutEndsAnOperationAndTheRetryIsANewOne() throws Exception {
        TestProcess server = start(new CallsPlan.ToGroup(Optional.of(CALLER), false), true);
        assertThat(servers.work(server.at(), 0).get().statusCode()).isEqualTo(500);
        assertThat(operations(server))
                .hasSize(2)
                .allMatch(each -> each.operation().outcome() == Outcome.INFO
                        && !each.failures().isEmpty())
                .extracting(each -> each.operation().action())
                .doesNotHaveDuplicates();
    }

    @Test
    void aReportThatWasCutShortIsNone() {
        assertThat(Events.resultIn("\t|{\"operation\":{}")).isEmpty();
    }
}
