package dev.drydock.live.outcome;

import static dev.drydock.live.outcome.TrialData.Served.PATIENCE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.outcome.FailedAttempts.How;
import dev.drydock.live.outcome.Symptom.Broken;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.Tuning;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Action;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Disruption;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.record.course.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The causes of a live trial, from constructed material. Times are in milliseconds. */
class LiveCausesTest {
    private static final long MILLI = 1_000_000;
    private static final long BEGAN = 7_000 * MILLI;
    private static final Window WINDOW = new Window(0, 20_000 * MILLI, 1_000 * MILLI);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final List<LiveEvent> events = new ArrayList<>();
    private final List<ControllerAction> actions = new ArrayList<>();

    private final List<TrialData.Served> services = new ArrayList<>();
    /** Of a service, for each request. */
    private long work = 5;

    private List<NodeId> learners = List.of();

    private void action(long at, ControllerAction.What what, String subject, String text) {
        actions.add(new ControllerAction(
                BEGAN + at * MILLI, what, subject, text, Disruption.ofNodes(text.replace(" n1", ""), List.of()), 0));
    }

    private void leads(long at, String node, long term) {
        events.add(new LiveEvent(BEGAN + at * MILLI, node, LiveEvent.What.ROLE, "LEADER", term));
    }

    private static FailedAttempts failed(How how, int node, long until, int retries) {
        return new FailedAttempts(how, node, until * MILLI, retries);
    }

    private static Attempted write(
            long intended, long invoked, long ended, Outcome outcome, FailedAttempts... failures) {
        long completed = outcome == Outcome.INFO ? Long.MAX_VALUE : ended * MILLI;
        Operation operation =
                new Operation(0, new Action.Write("k", "v"), intended * MILLI, invoked * MILLI, completed, outcome);
        List<FailedAttempts> all = List.of(failures);
        return new Attempted(
                operation,
                ended * MILLI,
                1 + all.stream().mapToInt(FailedAttempts::retries).sum(),
                all);
    }

    /** Returns the trial of a group whose leader is n1 at first, and whose clients wait for 2 s. */
    private TrialRecord group(Attempted... operations) {
        NODES.forEach(node -> events.add(new LiveEvent(BEGAN - 900 * MILLI, node, LiveEvent.What.STARTED, "", 0)));
        leads(-500, "n1", 1);
        Tuning tuning = new Tuning("electionTimeout", Optional.of(TimeRange.millis(150, 300)), "checkQuorum", "", "");
        TrialData.Patience patience = new TrialData.Patience(2_000 * MILLI, 4_000 * MILLI, tuning);
        TrialData.Layout layout = new TrialData.Layout(
                List.of(),
                List.of(),
                false,
                false,
                Optional.of(patience),
                learners,
                false,
                Optional.empty(),
                tooMuch -> Optional.empty());
        return LiveOutcome.of(new TrialData(
                        1,
                        1,
                        BEGAN,
                        WINDOW,
                        NODES,
                        NODES,
                        events,
                        actions,
                        Optional.of(List.of(operations)),
                        services,
                        List.of(),
                        List.of(),
                        operations.length,
                        Optional.empty(),
                        layout,
                        List.of()))
                .trial()
                .record();
    }

    /** Returns a trial whose writes all time out from a time on. */
    private TrialRecord answeringUntil(long time) {
        return group(LongStream.range(0, 200)
                .map(each -> 100 * each)
                .mapToObj(at -> at < time
                        ? write(at, at, at + 10, Outcome.OK)
                        : write(at, at, at + 2_000, Outcome.INFO, failed(How.TIMED_OUT, 0, at + 2_000, 0)))
                .toArray(Attempted[]::new));
    }

    private Verdict.Status progress() {
        return answeringUntil(1_000).verdicts().stream()
                .filter(verdict -> verdict.name().equals(ClientProgress.NAME))
                .findFirst()
                .orElseThrow()
                .status();
    }

    @ParameterizedTest
    @CsvSource({"n2 n3, 1000, UNDECIDED", "n2, 1000, BROKEN", "api-s1, 21000, BROKEN"})
    void onlyAPauseOfAMajorityExcusesAStall(String paused, long at, Verdict.Status status) {
        List.of(paused.split(" ", -1)).forEach(name -> action(at, ControllerAction.What.PAUSED, name, ""));

        assertThat(progress()).isEqualTo(status);
    }

    /** n3 is down, and n1 reports members that the operator has long replaced. */
    @ParameterizedTest
    @CsvSource({"n1 n2, BROKEN", "n1 n3, UNDECIDED", "'n1 n2 n3,n1 n3', UNDECIDED"})
    void aMajorityIsOneOfEachPossibleMembership(String memberships, Verdict.Status status) {
        action(100, ControllerAction.What.MEMBERS, "-", memberships);
        action(200, ControllerAction.What.DOWN, "n3", "");
        events.add(new LiveEvent(BEGAN + 300 * MILLI, "n1", LiveEvent.What.MEMBERS, "n2 n3", 0));

        assertThat(progress()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"HALTED, UNDECIDED", "HALTED_ITSELF, BROKEN"})
    void onlyADiskExcusesAHalt(LiveEvent.What halt, Verdict.Status status) {
        NODES.forEach(node -> events.add(new LiveEvent(BEGAN + 1_000 * MILLI, node, halt, "why", 0)));

        assertThat(progress()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"HALTED, HELD", "HALTED_ITSELF, BROKEN"})
    void onlyADiskExcusesTheHaltOfAMinority(LiveEvent.What halt, Verdict.Status complete) {
        events.add(new LiveEvent(BEGAN + 1_000 * MILLI, "n3", halt, "why", 0));

        assertThat(answeringUntil(20_000).verdicts().getLast().status()).isEqualTo(complete);
    }

    @ParameterizedTest
    @CsvSource({
        "REMARK, nothing, 1000, 1",
        "FAULT, slow disk n1, 1000, 1",
        "FAULT, network, 1000, 0",
        "FAULT, full disk n1, 1000, 1",
        "REMARK, nothing, 0, 0"
    })
    void aCollapseIsOverload(ControllerAction.What what, String text, long since, double overloaded) {
        action(since, what, "-", text);

        assertThat(answeringUntil(since).measures()).containsEntry(Measures.OVERLOADED, overloaded);
    }

    /** Ten writes arrive each second, and five are answered. */
    @ParameterizedTest
    @CsvSource({"17000, 0", "25000, 1"})
    void onlyASlowdownThatEndsExplainsABacklog(long until, double overloaded) {
        action(0, ControllerAction.What.FAULT, "-", "slow disk n1");
        action(until, ControllerAction.What.OVER, "-", "slow disk n1");

        TrialRecord trial = group(LongStream.range(0, 200)
                .mapToObj(each -> write(
                        100 * each, 100 * each, Math.min(200 * each, Math.max(until, 100 * each)) + 10, Outcome.OK))
                .toArray(Attempted[]::new));

        assertThat(trial.measures()).containsEntry(Measures.OVERLOADED, overloaded);
    }

    /** Ten writes arrive each second, and five are answered. */
    @ParameterizedTest
    @CsvSource({"DOWN, api-s1", "PAUSED, api-s1", "DOWN, n3", "PAUSED, n3", "CUT, -", "FAULT, -"})
    void noLastingFaultExplainsTheBacklogOfAWorkingGroup(ControllerAction.What fault, String subject) {
        action(0, fault, subject, "any");
        TrialRecord trial = group(LongStream.range(0, 200)
                .mapToObj(each -> write(100 * each, 100 * each, 200 * each + 10, Outcome.OK))
                .toArray(Attempted[]::new));

        assertThat(trial.measures()).containsEntry(Measures.OVERLOADED, 1.0);
    }

    /** Ten requests arrive each second. The service answers five, or all that the group lets it. */
    @ParameterizedTest
    @CsvSource({
        "n3, 0, 19500, true, 1",
        "n2 n3, 9000, 19000, false, 0",
        "n2 n3, 9000, 25000, false, 0",
        "n2 n3, 16000, 17000, true, 1"
    })
    void onlyFaultsThatHoldUpItsCallsExplainTheBacklogOfAService(
            String paused, long from, long until, boolean tooSlow, double overloaded) {
        for (String node : paused.split(" ", -1)) {
            action(from, ControllerAction.What.PAUSED, node, "");
            action(until, ControllerAction.What.RESUMED, node, "");
        }
        List<Request> requests = new ArrayList<>();
        List<Attempted> writes = new ArrayList<>();
        for (long at = 0; at < 20_000; at += 100) {
            long sent = tooSlow ? 2 * at : at;
            long answered = 10 + (paused.contains("n2") && sent >= from ? Math.max(sent, until) : sent);
            writes.add(write(sent, sent, answered, Outcome.OK));
            requests.add(request(at, at, answered, Ended.OK, 200));
        }

        assertThat(serving(requests, writes).measures()).containsEntry(Measures.OVERLOADED, overloaded);
    }

    /** Ten requests arrive each second, and each keeps the only core for its work and its call. */
    @ParameterizedTest
    @CsvSource({
        "PAUSED, RESUMED, n2 n3, 21000, 5, 10, 500, 0",
        "FAULT, OVER, -, 19400, 5, 10, 500, 0",
        "FAULT, OVER, -, 19400, 50, 10, 500, 0",
        "FAULT, OVER, -, 19400, 5, 80, 500, 0",
        "FAULT, OVER, -, 19500, 200, 10, 10, 1",
        "FAULT, OVER, -, 19500, 5, 130, 140, 1",
        "FAULT, OVER, -, 21000, 5, 10, 500, 1"
    })
    void aFaultExplainsABacklogByTheTimeOfAllItsCalls(
            ControllerAction.What begins,
            ControllerAction.What ends,
            String subjects,
            long until,
            long ownWork,
            long usual,
            long delay,
            double overloaded) {
        work = ownWork;
        for (String subject : subjects.split(" ", -1)) {
            action(2_000, begins, subject, "slow disk n1");
            action(until, ends, subject, "slow disk n1");
        }
        List<Request> requests = new ArrayList<>();
        List<Attempted> writes = new ArrayList<>();
        for (long at = 0, free = 0; at < 20_000; at += 100) {
            long sent = Math.max(at, free) + work;
            boolean hit = sent >= 2_000 && sent < until;
            long ended = sent + (hit ? delay : usual);
            writes.add(
                    hit && begins == ControllerAction.What.PAUSED
                            ? write(sent, sent, ended, Outcome.INFO, failed(How.TIMED_OUT, 0, ended, 0))
                            : write(sent, sent, ended, Outcome.OK));
            free = ended;
            requests.add(request(at, at, free, Ended.OK, 200));
        }

        assertThat(serving(requests, writes).measures()).containsEntry(Measures.OVERLOADED, overloaded);
    }

    /** The group ends without a majority. The service calls it itself, or through one whose answer it does not need. */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void lateAnswersAreARecoveryUnlessTheGroupIsNeeded(boolean needed, double recovered) {
        List.of("n2", "n3").forEach(node -> action(18_000, ControllerAction.What.PAUSED, node, ""));
        Request[] requests = LongStream.iterate(0, at -> at < 20_000, at -> at + 100)
                .mapToObj(at -> request(at, at, at + 5_000, Ended.OK, 200))
                .toArray(Request[]::new);
        Attempted write = write(10, 10, 20, Outcome.OK);
        MadeCall toGroup = new MadeCall.ToGroup(0, 0, write);
        calling("api", List.of(needed ? toGroup : new MadeCall.ToService(0, 0, "db", requests[0])), requests);
        calling("db", List.of(toGroup), requests[0]);

        assertThat(group(write).measures()).containsEntry(Measures.RECOVERED, recovered);
    }

    /** Returns the trial of a service whose requests have made these calls. */
    private TrialRecord serving(List<Request> requests, List<Attempted> writes) {
        calling(
                "api",
                IntStream.range(0, writes.size())
                        .<MadeCall>mapToObj(
                                i -> new MadeCall.ToGroup(requests.get(i).id(), 0, writes.get(i)))
                        .toList(),
                requests.toArray(Request[]::new));
        return group(writes.toArray(Attempted[]::new));
    }

    @Test
    void equalFaultsThatOverlapLastUntilTheSecondEnds() {
        action(1, ControllerAction.What.FAULT, "-", "network");
        action(2, ControllerAction.What.FAULT, "-", "network");
        action(3, ControllerAction.What.OVER, "-", "network");
        action(4, ControllerAction.What.OVER, "-", "network");

        assertThat(group().faults()).map(band -> band.untilNanos() / MILLI).containsExactly(3L, 4L);
    }

    @ParameterizedTest
    @CsvSource({"ASKED, redirect", "HANDOVER, handover"})
    void onlyATaskThatUnseatsTheLeaderIsAHandover(ControllerAction.What task, String cause) {
        action(1_000, task, "-", "a task");

        TrialRecord trial = group(write(2_000, 2_000, 2_020, Outcome.OK, failed(How.REDIRECTED, 1, 2_010, 1)));

        assertThat(trial.causes()).map(count -> count.cause().name()).containsExactly(cause);
    }

    @ParameterizedTest
    @CsvSource({"n3, redirect", "'', handover"})
    void aLearnerThatWasRemovedHandsOver(String learners, String cause) {
        action(0, ControllerAction.What.MEMBERS, "-", "n1 n2");
        this.learners = List.of(new NodeId(3));
        action(1_000, ControllerAction.What.LEARNERS, "-", learners);

        TrialRecord trial = group(write(2_000, 2_000, 2_020, Outcome.OK, failed(How.REDIRECTED, 2, 2_010, 1)));

        assertThat(trial.causes()).map(count -> count.cause().name()).containsExactly(cause);
    }

    @Test
    void theTimeAfterACrashIsSplitBetweenTheElectionAndTheTimeout() {
        action(1_000, ControllerAction.What.DOWN, "n1", "");
        leads(1_300, "n2", 2);

        TrialRecord trial = group(write(
                990, 1_000, 3_030, Outcome.OK, failed(How.BROKEN, 0, 3_000, 1), failed(How.REDIRECTED, 2, 3_010, 1)));

        assertThat(trial.times().getFirst().parts())
                .extracting(part -> part.cause().name(), part -> Math.round(part.slowestNanos() / MILLI))
                .containsExactlyInAnyOrder(
                        tuple("no-free-client", 10L),
                        tuple("election", 300L),
                        tuple("node-down", 1_700L),
                        tuple("redirect", 10L),
                        tuple("answer", 20L));
        assertThat(trial.causes())
                .extracting(CauseCount::fate, count -> count.cause().name(), CauseCount::count)
                .containsExactly(tuple(Fate.REPEATED, "node-down", 2L));
        assertThat(trial.measures()).containsEntry(Measures.RETRIES, 2.0);
    }

    @ParameterizedTest
    @CsvSource({
        "DOWN, n2 n3, '', TIMED_OUT, no-majority",
        "UNREACHABLE, n2 n3, n1, TIMED_OUT, stuck-leader",
        "PAUSED, n1, '', TIMED_OUT, election",
        "FAULT, -, slow disk n1, TIMED_OUT, fault",
        "FAULT, -, network, LOST, message-lost",
        "REMARK, -, nothing, BROKEN, no-connection",
        "REMARK, -, nothing, TIMED_OUT, answer",
        "REMARK, -, nothing, QUEUED, answer",
        "REMARK, -, nothing, REFUSED, refused"
    })
    void aLostOperationHasTheCauseOfItsTime(
            ControllerAction.What what, String subjects, String text, How how, String cause) {
        List.of(subjects.split(" ")).forEach(subject -> action(1_000, what, subject, text));

        TrialRecord trial = group(
                write(500, 500, 505, Outcome.OK),
                write(3_000, 3_000, 7_000, Outcome.INFO, failed(how, 0, 5_000, 1), failed(how, 0, 7_000, 0)));

        assertThat(trial.causes())
                .extracting(CauseCount::fate, count -> count.cause().name(), CauseCount::count, CauseCount::among)
                .containsExactly(tuple(Fate.UNANSWERED, cause, 1L, 2L), tuple(Fate.REPEATED, cause, 1L, 2L));
    }

    /** Returns the trial of a service whose server s2 is in a state from 1 s to 2 s. */
    private TrialRecord service(ServerState state, Request... requests) {
        return service(state.name(), requests);
    }

    private TrialRecord service(String states, Request... requests) {
        action(1_000, ControllerAction.What.CONDITION, "api-s2", states);
        action(2_000, ControllerAction.What.CONDITION, "api-s2", ServerState.WELL.name());
        TrialData.Served served =
                PlainTrial.api(List.of(requests), new TrialData.Server("api-s1", 1), new TrialData.Server("api-s2", 1));
        return new PlainTrial(BEGAN, WINDOW, events, actions)
                .ofServices(List.of(), served)
                .trial()
                .record();
    }

    @ParameterizedTest
    @CsvSource({
        "CRASHED, 1500, REJECTED, 1, 503, s2, REFUSED, crashed-server",
        "CRASHED, 950, FAILED, 1, 502, s2, RESET, crashed-server",
        "CRASHED, 1500, REJECTED, 1, 503, s1, , shed",
        "CRASHED, 2500, FAILED, 1, 502, s2, RESET, connection-reset",
        "CRASHED, 1500, FAILED, 1, 502, , , status-502-crashed",
        "CRASHED, 1500, FAILED, 0, 0, , REFUSED, balancer-refused",
        "FAILING, 1500, FAILED, 1, 500, s2, , failing-server",
        "ERRING, 1500, REJECTED, 1, 503, s2, , shed",
        "SILENT ERRING, 1500, FAILED, 1, 500, s2, , erring-server",
        "SILENT ERRING, 1500, TIMED_OUT, 1, 504, s2, , silent-server",
        "FROZEN ERRING, 1500, FAILED, 1, 500, s2, , erring-server",
        "LEAKING ERRING, 1500, FAILED, 1, 500, s2, , erring-server",
        "ERRING SLOWED, 1500, TIMED_OUT, 1, 504, s2, , timeout-api-slowed",
        "FROZEN, 1500, TIMED_OUT, 1, 504, s2, , timeout-api-frozen",
        "FROZEN, 500, TIMED_OUT, 1, 504, s2, , timeout",
        "WELL, 1500, UNROUTED, 1, 503, , , no-server",
        "WELL, 1500, REJECTED, 0, 503, , , shed-by-caller"
    })
    void aFailedRequestIsBlamedOnAFaultOnlyIfThatExplainsIt(
            String state, long at, Ended ended, int attempts, int status, String server, Broken broken, String cause) {
        Optional<Symptom> symptom = Optional.of(new Symptom(status, server, broken));

        TrialRecord trial = service(
                state, new Request(at * MILLI, (at + 100) * MILLI, ended, 0, attempts, symptom, 0, PATIENCE_NANOS));

        assertThat(trial.causes()).singleElement().satisfies(count -> {
            assertThat(count.cause().name()).isEqualTo(cause);
            assertThat(count.cause().title()).hasSizeLessThanOrEqualTo(40);
        });
    }

    @ParameterizedTest
    @CsvSource({"FROZEN", "SLOWED", "SILENT", "WELL"})
    void aServerThatRestartsIsCrashedWhateverFaultComesNext(ServerState next) {
        action(500, ControllerAction.What.CONDITION, "api-s2", ServerState.CRASHED.name());
        action(500, ControllerAction.What.DOWN, "api-s2", "");
        events.add(new LiveEvent(BEGAN + 1_800 * MILLI, "api-s2", LiveEvent.What.STARTED, "", 0));
        Optional<Symptom> refused = Optional.of(new Symptom(503, "s2", Broken.REFUSED));

        TrialRecord trial = service(
                next, new Request(1_500 * MILLI, 1_501 * MILLI, Ended.REJECTED, 0, 1, refused, 0, PATIENCE_NANOS));

        assertThat(trial.causes()).extracting(count -> count.cause().name()).containsExactly("crashed-server");
    }

    @ParameterizedTest
    @CsvSource({"CRASHED, all-down", "FAILING, all-down", "SLOWED, no-server", "ERRING, no-server"})
    void allServersAreDownOnlyIfNoneCanServe(ServerState state, String cause) {
        action(1_000, ControllerAction.What.CONDITION, "api-s1", state.name());

        TrialRecord trial = service(
                state,
                new Request(1_500 * MILLI, 1_501 * MILLI, Ended.UNROUTED, 0, 1, Optional.empty(), 0, PATIENCE_NANOS));

        assertThat(trial.causes()).extracting(count -> count.cause().name()).containsExactly(cause);
    }

    @Test
    void aConditionHasTheStatesOfAllItsFaults() {
        Condition all = Condition.of(
                List.of(new Trouble.Slow(2), new Trouble.Errors(0.5), new Trouble.Leak(0.5), new Trouble.BlackHole()));

        assertThat(ServerState.of(all))
                .containsExactly(ServerState.SILENT, ServerState.LEAKING, ServerState.ERRING, ServerState.SLOWED);
        assertThat(ServerState.of(Condition.WELL)).containsExactly(ServerState.WELL);
    }

    @Test
    void causesAddUpToTheLostRequestsAndTimesToTheLatency() {
        TrialRecord trial = service(
                ServerState.SILENT,
                new Request(100 * MILLI, 150 * MILLI, Ended.OK, 40 * MILLI, 1, Optional.empty(), 0, PATIENCE_NANOS),
                new Request(200 * MILLI, 210 * MILLI, Ended.FAILED, 0, 1, Optional.empty(), 0, PATIENCE_NANOS),
                new Request(300 * MILLI, 310 * MILLI, Ended.TIMED_OUT, 0, 1, Optional.empty(), 0, PATIENCE_NANOS),
                new Request(1_500 * MILLI, Long.MAX_VALUE, Ended.TIMED_OUT, 0, 0, Optional.empty(), 0, PATIENCE_NANOS),
                new Request(21_000 * MILLI, 21_001 * MILLI, Ended.FAILED, 0, 1, Optional.empty(), 0, PATIENCE_NANOS));

        for (String measure : List.of(Measures.ERRORS, Measures.UNFINISHED)) {
            assertThat(trial.causes().stream()
                            .filter(count -> count.measure().equals(measure))
                            .mapToDouble(count -> (double) count.count() / count.among())
                            .sum())
                    .isPositive()
                    .isEqualTo(trial.measures().get(measure));
        }
        TimeSpent time = trial.times().getFirst();
        assertThat(time.slowestNanos()).isCloseTo(50.0 * MILLI, within(1.0));
        assertThat(time.largest().cause().name()).isEqualTo("api-queue");
    }

    private static Request request(long id, long from, long until, Ended ended, int status) {
        return new Request(
                from * MILLI,
                until * MILLI,
                ended,
                0,
                1,
                Optional.of(new Symptom(status, "s1", null)),
                id,
                PATIENCE_NANOS);
    }

    private void calling(String name, List<MadeCall> calls, Request... requests) {
        services.add(new TrialData.Served(
                name,
                List.of(requests),
                List.of(new TrialData.Server(name + "-s1", 1)),
                List.of(),
                requests.length,
                0,
                Optional.empty(),
                new TrialData.Calls(calls, true, true, List.of(), (double) work * MILLI),
                tooMuch -> List.of()));
    }

    @Test
    void causesFollowCallsThroughAServiceIntoTheGroup() {
        action(1_000, ControllerAction.What.DOWN, "n1", "");
        leads(3_000, "n2", 2);
        Attempted lost = write(1_100, 1_100, 1_600, Outcome.INFO, failed(How.BROKEN, 0, 1_600, 0));
        Attempted late = write(2_000, 2_000, 3_010, Outcome.OK, failed(How.REDIRECTED, 1, 3_000, 1));
        Request failing = request(11, 1_090, 1_610, Ended.FAILED, 500);
        Request slow = request(12, 1_990, 3_020, Ended.OK, 200);
        calling(
                "web",
                List.of(new MadeCall.ToService(1, 0, "api", failing), new MadeCall.ToService(2, 0, "api", slow)),
                request(1, 1_080, 1_620, Ended.FAILED, 500),
                request(2, 1_980, 2_500, Ended.TIMED_OUT, 504),
                request(3, 1_300, 1_301, Ended.REJECTED, 503),
                request(4, 9_000, 9_001, Ended.REJECTED, 503));
        calling("api", List.of(new MadeCall.ToGroup(11, 0, lost), new MadeCall.ToGroup(12, 0, late)), failing, slow);

        TrialRecord trial = group(lost, late);

        assertThat(trial.causes())
                .filteredOn(count -> count.measure().equals(Measures.ERRORS))
                .extracting(count -> count.cause().name())
                .containsExactlyInAnyOrder(
                        "api-group-election", "timeout-api-group-election", "no-room-web-queue", "shed");
        assertThat(trial.times())
                .filteredOn(time -> time.measure().equals("api.sojourn"))
                .flatExtracting(time -> time.parts())
                .extracting(part -> part.cause().name(), part -> Math.round(part.slowestNanos() / MILLI))
                .containsExactlyInAnyOrder(
                        tuple("api-group-election", 1_000L), tuple("api-group-answer", 10L), tuple("api-rest", 20L));
        assertThat(trial.measures()).containsEntry("api." + Measures.OUTAGE_REQUESTS, 1_930.0 * MILLI);
    }

    @ParameterizedTest
    @CsvSource({"2500, crashed-server", "3500, connection-refused"})
    void aKilledServerCountsAsCrashedUntilItIsReady(long at, String cause) {
        action(1_010, ControllerAction.What.DOWN, "api-s2", "");
        events.add(new LiveEvent(BEGAN + 3_000 * MILLI, "api-s2", LiveEvent.What.STARTED, "", 0));
        Optional<Symptom> refused = Optional.of(new Symptom(503, "s2", Symptom.Broken.REFUSED));

        TrialRecord trial = service(
                ServerState.CRASHED,
                new Request(at * MILLI, (at + 1) * MILLI, Ended.REJECTED, 0, 1, refused, 0, PATIENCE_NANOS));

        assertThat(trial.causes()).extracting(count -> count.cause().name()).containsExactly(cause);
    }

    @Test
    void anOperationThatItsCallerGaveUpNamesThatTimeoutAndBreaksNoCheck() {
        TrialRecord trial = group(write(
                1_000,
                1_000,
                1_005,
                Outcome.INFO,
                failed(How.EXPIRED, 0, 1_005, 0),
                failed(How.TIMED_OUT, 0, 1_005, 0)));

        assertThat(trial.causes()).extracting(count -> count.cause().key()).containsExactly("calls.caller");
        assertThat(trial.verdicts())
                .contains(Verdict.notChecked(
                        ClientProgress.NAME, "not checked: the calling servers did not wait for the last answers"));
    }
}
