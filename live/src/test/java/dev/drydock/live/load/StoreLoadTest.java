package dev.drydock.live.load;

import static dev.drydock.live.load.Runs.MILLI;
import static dev.drydock.live.load.Runs.PATIENT;
import static dev.drydock.live.load.Runs.SECOND;
import static dev.drydock.live.load.Runs.play;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.drydock.check.HistoryChecks;
import dev.drydock.live.load.HttpDouble.Answer;
import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreLoadPart.ClientLink;
import dev.drydock.live.plan.StoreLoadPart.Contact;
import dev.drydock.live.plan.StoreLoadPart.Patience;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.live.service.HangGuard;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreLoadTest {

    @Test
    void anOpenLoopDoesWhatItsScriptSaysAndItsHistoryIsLinearizable() {
        try (HttpDouble node = new HttpDouble(new StoreDouble())) {
            LoadResults results = play(Runs.part(Runs.open(400, MILLI), SECOND, PATIENT, node.address()));

            assertThat(results.operations())
                    .extracting(each -> each.operation().intendedNanos() / MILLI)
                    .containsExactlyElementsOf(LongStream.range(0, 400).boxed().toList());
            assertThat(results.operations()).noneMatch(each -> each.operation().outcome() == Outcome.INFO);
            assertThat(results.operations()).anyMatch(each -> each.operation().outcome() == Outcome.FAIL);
            assertNothingContradicts(results);
            assertThat(results.lateness().getTotalCount()).isEqualTo(400);
            // If everything happens at the same time, no comparison needs to hold.
            assertThat(results.latencies().keySet()).contains("read", "write");
        }
    }

    /** On a busy machine everything may happen at the same time, which can be too much for the search to decide. */
    private static void assertNothingContradicts(LoadResults results) {
        Verdict verdict = HistoryChecks.linearizable(Runs.history(results));
        assertThat(verdict.status()).as(verdict.detail()).isNotEqualTo(Verdict.Status.BROKEN);
    }

    @Test
    void aClosedLoopHasOneOperationPerProcessAtATimeUntilItsEnd() {
        try (HttpDouble node = new HttpDouble(new StoreDouble())) {
            LoadResults results =
                    playUntilDone(Runs.part(Runs.closed(4), HangGuard.NANOS, PATIENT, node.address()), 100);

            for (int process = 0; process < 4; process++) {
                int number = process;
                List<Operation> own = results.operations().stream()
                        .map(Attempted::operation)
                        .filter(operation -> operation.process() == number)
                        .toList();
                assertThat(own).isNotEmpty();
                for (int i = 1; i < own.size(); i++) {
                    assertThat(own.get(i).invokedNanos())
                            .isGreaterThanOrEqualTo(own.get(i - 1).completedNanos());
                }
            }
            assertNothingContradicts(results);
            assertThat(play(Runs.part(Runs.closed(4), 1, PATIENT, node.address()))
                            .operations())
                    .allMatch(each -> each.operation().intendedNanos() < 1)
                    .hasSizeLessThanOrEqualTo(4);
        }
    }

    /** Executes a load until this number of operations is complete, and aborts it. */
    private static LoadResults playUntilDone(StoreLoadPart part, int done) {
        try (StoreLoad load = new StoreLoad(part)) {
            load.begin(System.nanoTime());
            Runs.await(load, progress -> progress.done() >= done);
            return Runs.results(load);
        }
    }

    /**
     * While the server is stalled, operations continue to arrive, and their latency counts from their intended start.
     */
    @Test
    void aStallShowsInTheLatenciesOfAllThatCameMeanwhile() {
        StoreDouble store = new StoreDouble();
        CompletableFuture<Boolean> stallOver = new CompletableFuture<>();
        try (HttpDouble node = new HttpDouble(call -> {
                    stallOver.join();
                    return store.apply(call);
                });
                StoreLoad load = new StoreLoad(Runs.part(Runs.open(300, MILLI), SECOND, PATIENT, node.address()))) {
            // The first third of the operations begins late.
            long start = System.nanoTime() - 100 * MILLI;
            load.begin(start);
            Runs.await(load, progress -> progress.outstanding() == 300);
            long stalledUntil = System.nanoTime() - start;
            stallOver.complete(true);
            Runs.awaitOver(load);

            assertThat(Runs.results(load).operations())
                    .extracting(Attempted::operation)
                    .hasSize(300)
                    .allSatisfy(each -> {
                        assertThat(each.completedNanos()).isBetween(stalledUntil, Long.MAX_VALUE - 1);
                        assertThat(each.latencyNanos()).isEqualTo(each.completedNanos() - each.intendedNanos());
                    });
        } finally {
            stallOver.complete(true);
        }
    }

    @Test
    void redirectionsAreFollowedAndRemembered() {
        StoreDouble store = new StoreDouble();
        AtomicInteger redirected = new AtomicInteger();
        try (HttpDouble follower = new HttpDouble(call -> {
                    redirected.incrementAndGet();
                    return Answer.of(421, "{\"leader\":\"n2\"}");
                });
                HttpDouble leader = new HttpDouble(store)) {
            StoreLoadPart part =
                    Runs.part(Runs.closed(1), HangGuard.NANOS, PATIENT, follower.address(), leader.address());
            LoadResults results = playUntilDone(part, 20);

            assertThat(redirected.get()).isEqualTo(1);
            assertThat(results.operations().getFirst().attempts()).isEqualTo(2);
            assertThat(results.operations().getFirst().failures())
                    .extracting(FailedAttempts::how, FailedAttempts::node, FailedAttempts::retries)
                    .containsExactly(tuple(FailedAttempts.How.REDIRECTED, 0, 1));
            assertThat(results.operations().stream().skip(1)).allMatch(each -> each.attempts() == 1);
        }
    }

    @Test
    void whoIsSilentIsPassedOverAndTheRequestRepeatedUnderItsIdentity() {
        Set<String> identities = new HashSet<>();
        StoreDouble store = new StoreDouble();
        try (HttpDouble silent = new HttpDouble(call -> {
                    synchronized (identities) {
                        identities.add(call.body());
                    }
                    return Answer.NOTHING;
                });
                HttpDouble node = new HttpDouble(call -> {
                    synchronized (identities) {
                        identities.add(call.body());
                    }
                    return store.apply(call);
                })) {
            Patience patience = new Patience(100 * MILLI, HangGuard.NANOS, SECOND);
            LoadResults results =
                    play(Runs.part(Runs.once(Kind.WRITE), SECOND, patience, silent.address(), node.address()));

            Attempted only = results.operations().getFirst();
            assertThat(only.operation().outcome()).isEqualTo(Outcome.OK);
            assertThat(only.attempts()).isGreaterThanOrEqualTo(2);
            assertThat(only.operation().latencyNanos()).isGreaterThanOrEqualTo(100 * MILLI);
            assertThat(identities).hasSize(1);
            assertThat(only.failures().getFirst().how()).isEqualTo(FailedAttempts.How.TIMED_OUT);
            assertThat(only.failures().stream()
                            .mapToInt(FailedAttempts::retries)
                            .sum())
                    .isEqualTo(only.attempts() - 1);
        }
    }

    /** Each key gets another kind of answer; reads, writes and comparisons of all keys are sent at the same time. */
    @Test
    void whateverIsNoAnswerLeavesTheOutcomeUnknown() throws Exception {
        List<Answer> answers = List.of(
                Answer.NOTHING,
                Answer.BREAK,
                Answer.of(200, "what?"),
                Answer.of(200, "{\"value\":17}"),
                Answer.of(200, "[]"),
                Answer.of(200, ""),
                Answer.of(500, "{}"),
                Answer.of(418, ""),
                Answer.of(421, "17"),
                Answer.of(503, "busy"),
                Answer.of(410, "{}"));
        long[] codes = LongStream.range(0, 3L * answers.size())
                .map(i -> StoreScript.code(
                        List.of(Kind.READ, Kind.WRITE, Kind.CAS).get((int) (i % 3)), (int) (i / 3)))
                .toArray();
        StoreScript script = new StoreScript(Longs.of(new long[codes.length]), Longs.NONE, List.of(Longs.of(codes)));
        HangGuard.withGrowingLimit(300 * MILLI, giveUp -> {
            Set<String> asked = ConcurrentHashMap.newKeySet();
            try (HttpDouble node = new HttpDouble(call -> {
                asked.add(call.path() + key(call));
                return answers.get(key(call));
            })) {
                LoadResults results =
                        play(Runs.part(script, SECOND, new Patience(giveUp / 2, giveUp, SECOND), node.address()));
                if (asked.size() < codes.length
                        || results.operations().stream().anyMatch(each -> each.attempts() < 2)) {
                    return false;
                }

                assertThat(results.operations()).hasSize(codes.length);
                for (Attempted each : results.operations()) {
                    assertThat(each.operation().outcome())
                            .as("%s", each.operation().action())
                            .isEqualTo(Outcome.INFO);
                    assertThat(each.operation().completedNanos()).isEqualTo(Long.MAX_VALUE);
                    assertThat(each.endedNanos()).isGreaterThanOrEqualTo(giveUp);
                }
                assertThat(results.notes()).noneMatch(note -> note.contains("failed"));
                return true;
            }
        });
    }

    private static int key(HttpDouble.Call call) {
        return Integer.parseInt(
                Plans.json().readTree(call.body()).get("key").asString().substring(1));
    }

    @Test
    void aSessionThatTheGroupForgotLeavesTheOutcomeUnknownAtOnce() {
        try (HttpDouble node = new HttpDouble(call -> Answer.of(410, "{\"expired\":true}"))) {
            LoadResults results = play(Runs.part(Runs.once(Kind.WRITE), SECOND, PATIENT, node.address()));

            assertThat(results.operations().getFirst().operation().outcome()).isEqualTo(Outcome.INFO);
            assertThat(results.operations().getFirst().attempts()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"READ,FAIL", "WRITE,FAIL", "CAS,INFO"})
    void whatWasRefusedAlwaysHasFailedUnlessItCompares(Kind kind, Outcome outcome) throws Exception {
        try (HttpDouble node = new HttpDouble(call -> Answer.of(503, "{\"refused\":\"full\"}"))) {
            HangGuard.withGrowingLimit(200 * MILLI, giveUp -> {
                Patience patience = new Patience(giveUp, giveUp, SECOND);
                Attempted only = play(Runs.part(Runs.once(kind), SECOND, patience, node.address()))
                        .operations()
                        .getFirst();

                // An attempt that is under way when time is up leaves the outcome of any operation unknown.
                if (only.attempts() < 2
                        || (outcome == Outcome.FAIL && only.operation().outcome() == Outcome.INFO)) {
                    return false;
                }
                assertThat(only.operation().outcome()).isEqualTo(outcome);
                return true;
            });
        }
    }

    @Test
    void anUnknownOutcomeEndsAProcessAndAnotherTakesItsPlace() {
        StoreDouble store = new StoreDouble();
        AtomicInteger count = new AtomicInteger();
        AtomicBoolean silent = new AtomicBoolean(true);
        Patience patience = new Patience(100 * MILLI, 250 * MILLI, SECOND);
        try (HttpDouble node = new HttpDouble(call -> {
                    count.incrementAndGet();
                    return silent.get() ? Answer.NOTHING : store.apply(call);
                });
                StoreLoad load = new StoreLoad(Runs.part(Runs.closed(1), HangGuard.NANOS, patience, node.address()))) {
            load.begin(System.nanoTime());
            HangGuard.await("a request", () -> count.get() > 0);
            long failed = load.progress().failed();
            Runs.await(load, progress -> progress.failed() > failed);
            silent.set(false);
            Runs.await(load, progress -> progress.done() >= 3);
            LoadResults results = Runs.results(load);

            List<Operation> operations = results.operations().stream()
                    .filter(each -> each.endedNanos() < Long.MAX_VALUE)
                    .map(Attempted::operation)
                    .toList();
            assertThat(operations.getFirst().outcome()).isNotEqualTo(Outcome.OK);
            Set<Integer> retired = new HashSet<>();
            for (Operation operation : operations) {
                assertThat(retired).doesNotContain(operation.process());
                if (operation.outcome() == Outcome.INFO) {
                    retired.add(operation.process());
                }
            }
            assertThat(retired).isNotEmpty();
            assertNothingContradicts(results);
        }
    }

    @Test
    void delaysAreAddedOnTheWayThereAndOnTheWayBack() {
        try (HttpDouble node = new HttpDouble(new StoreDouble())) {
            ClientLink far = new ClientLink(link(20 * MILLI, 0, 0, false), link(30 * MILLI, 0, 0, false));
            LoadResults results =
                    play(Runs.part(Runs.open(20, MILLI), SECOND, PATIENT, Contact.LEADER, far, node.address()));

            assertThat(results.operations()).allMatch(each -> each.operation().latencyNanos() >= 50 * MILLI);
        }
    }

    private static LinkPlan link(long nanos, double loss, long bytesPerSecond, boolean connection) {
        return new LinkPlan(Delays.of(nanos), loss, 0, 0, Delays.NONE, bytesPerSecond, false, connection);
    }

    @Test
    void eachDirectionHasItsOwnLossBandwidthAndDetours() {
        LinkPlan narrow = link(0, 0, 20, false);
        LinkPlan detours = new LinkPlan(Delays.NONE, 0, 0, 1, Delays.of(300 * MILLI), 0, false);
        for (LinkPlan slow : List.of(narrow, detours)) {
            assertThat(playOne(new ClientLink(slow, LinkPlan.BARE), PATIENT).latencyNanos())
                    .isGreaterThanOrEqualTo(300 * MILLI);
            assertThat(playOne(new ClientLink(LinkPlan.BARE, slow), PATIENT).latencyNanos())
                    .isGreaterThanOrEqualTo(300 * MILLI);
        }
        ClientLink deaf = new ClientLink(LinkPlan.BARE, link(0, 1, 0, false));
        assertThat(playOne(deaf, new Patience(500 * MILLI, 500 * MILLI, SECOND)).outcome())
                .isNotEqualTo(Outcome.OK);
    }

    private Operation playOne(ClientLink link, Patience patience) {
        try (HttpDouble node = new HttpDouble(new StoreDouble())) {
            return play(Runs.part(Runs.open(1, MILLI), 10 * MILLI, patience, Contact.LEADER, link, node.address()))
                    .operations()
                    .getFirst()
                    .operation();
        }
    }

    @Test
    void aConnectionSendsLostRequestsAndAnswersAgain() {
        try (HttpDouble node = new HttpDouble(new StoreDouble())) {
            ClientLink lossy = new ClientLink(link(MILLI, 0.1, 0, true), link(MILLI, 0.1, 0, true));
            LoadResults results =
                    play(Runs.part(Runs.open(50, MILLI), SECOND, PATIENT, Contact.LEADER, lossy, node.address()));

            assertThat(results.operations())
                    .hasSize(50)
                    .allMatch(each -> each.operation().latencyNanos() < PATIENT.timeoutNanos());
        }
    }

    @Test
    void nothingReachesNodesThatAreCutOff() {
        AtomicInteger reached = new AtomicInteger();
        StoreDouble store = new StoreDouble();
        try (HttpDouble far = new HttpDouble(call -> {
                    reached.incrementAndGet();
                    return store.apply(call);
                });
                HttpDouble node = new HttpDouble(store);
                StoreLoad load = new StoreLoad(Runs.part(
                        Runs.open(10, MILLI),
                        SECOND,
                        new Patience(50 * MILLI, HangGuard.NANOS, SECOND),
                        far.address(),
                        node.address()))) {
            load.cut(Set.of(1));
            load.begin(System.nanoTime());
            Runs.awaitOver(load);

            assertThat(reached.get()).isZero();
            assertThat(Runs.results(load).operations())
                    .noneMatch(each -> each.operation().outcome() == Outcome.INFO);
            assertThatThrownBy(() -> load.begin(0)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> load.clients.members(List.of(9), false))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void beyondItsBoundOperationsWaitAndTheirLatencyCountsFromTheirIntendedStart() {
        StoreDouble store = new StoreDouble();
        AtomicInteger atOnce = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        try (HttpDouble node = new HttpDouble(call -> {
            most.accumulateAndGet(atOnce.incrementAndGet(), Math::max);
            atOnce.decrementAndGet();
            return store.apply(call).after(10 * MILLI);
        })) {
            StoreLoadPart usual = Runs.part(Runs.open(40, 0), SECOND, PATIENT, node.address());
            StoreLoadPart narrow = new StoreLoadPart(
                    usual.script(),
                    usual.untilNanos(),
                    usual.valueBytes(),
                    usual.nodes(),
                    usual.members(),
                    usual.sites(),
                    usual.contact(),
                    usual.patience(),
                    new dev.drydock.live.plan.LoadBounds(4, 8),
                    0,
                    1,
                    Optional.empty());
            LoadResults results = play(narrow);

            assertThat(results.operations())
                    .hasSize(40)
                    .noneMatch(each -> each.operation().outcome() == Outcome.INFO);
            // Four connections, ten milliseconds each: the last request waits for nine others.
            assertThat(results.operations().getLast().operation().latencyNanos())
                    .isGreaterThanOrEqualTo(95 * MILLI);
            assertThat(results.operations()).allMatch(each -> each.operation().intendedNanos() == 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothingBeginsAfterALoadWasEnded(boolean closed) {
        // No more than may be outstanding, because results date the arrivals that were held back when they are read.
        StoreScript script = closed ? Runs.closed(3) : Runs.open(1_000, MILLI);
        try (HttpDouble node = new HttpDouble(new StoreDouble());
                StoreLoad load = new StoreLoad(Runs.part(script, HangGuard.NANOS, PATIENT, node.address()))) {
            long start = System.nanoTime();
            load.begin(start);
            Runs.await(load, progress -> progress.done() >= 20);
            long end = load.end();

            assertThat(end).isBetween(start, System.nanoTime());
            assertThat(Runs.results(load).operations())
                    .hasSizeGreaterThanOrEqualTo(20)
                    .allMatch(each -> each.operation().invokedNanos() <= end - start);
        }
    }

    @Test
    void atTheEndEveryKeyThatAnybodyTriedToWriteIsRead() {
        try (HttpDouble node = new HttpDouble(new StoreDouble());
                StoreLoad load = new StoreLoad(Runs.part(Runs.open(200, MILLI), SECOND, PATIENT, node.address()))) {
            load.begin(System.nanoTime());
            Runs.awaitOver(load);
            assertThat(load.finalReads()).isEqualTo(new StoreLoad.Read(5, 5));
            LoadResults results = Runs.results(load);

            assertThat(results.operations()).hasSize(200);
            assertThat(results.finalReads())
                    .extracting(read -> read.operation().action().key())
                    .containsExactlyInAnyOrder("k0", "k1", "k2", "k3", "k4");
            assertThat(Runs.history(results).operations()).hasSize(205);
            assertNothingContradicts(results);
            assertThatThrownBy(load::finalReads).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aWriteThatWasLostIsFoundByTheLastReads() {
        StoreDouble before = new StoreDouble();
        StoreDouble after = new StoreDouble();
        boolean[] lost = new boolean[1];
        try (HttpDouble node = new HttpDouble(call -> (lost[0] ? after : before).apply(call));
                StoreLoad load = new StoreLoad(Runs.part(Runs.once(Kind.WRITE), SECOND, PATIENT, node.address()))) {
            load.begin(System.nanoTime());
            Runs.awaitOver(load);
            lost[0] = true;
            load.finalReads();

            LoadResults results = Runs.results(load);
            assertThat(results.finalReads().getFirst().operation().action())
                    .isEqualTo(new Action.Read("k7", Optional.empty()));
            assertThat(HistoryChecks.linearizable(Runs.history(results)).status())
                    .isEqualTo(Verdict.Status.BROKEN);
        }
    }

    @Test
    void lastReadsThatNobodyAnswersEndAtTheirDeadline() {
        boolean[] dead = new boolean[1];
        StoreDouble store = new StoreDouble();
        Patience patience = new Patience(HangGuard.NANOS, HangGuard.NANOS, 300 * MILLI);
        try (HttpDouble node = new HttpDouble(call -> dead[0] ? Answer.NOTHING : store.apply(call));
                StoreLoad load = new StoreLoad(Runs.part(Runs.open(100, MILLI), SECOND, patience, node.address()))) {
            load.begin(System.nanoTime());
            Runs.awaitOver(load);
            dead[0] = true;

            assertThat(load.finalReads()).isEqualTo(new StoreLoad.Read(5, 0));
            assertThat(Runs.results(load).finalReads())
                    .hasSize(5)
                    .noneMatch(read -> read.operation().outcome() == Outcome.OK);
        }
    }

    @Test
    void operationsThatAreHeldBackArePartOfTheResult() {
        try (HttpDouble node = new HttpDouble(call -> Answer.NOTHING);
                StoreLoad load = new StoreLoad(Runs.part(Runs.open(1_003, 1), SECOND, PATIENT, node.address()))) {
            load.begin(System.nanoTime());
            Runs.await(load, progress -> progress.waiting() == 3);
            load.end();

            assertThat(Runs.results(load).operations())
                    .extracting(Attempted::operation)
                    .hasSize(1_003)
                    .allMatch(each -> each.outcome() == Outcome.INFO)
                    .extracting(each -> each.process())
                    .doesNotHaveDuplicates();
        }
    }
}
