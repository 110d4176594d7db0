package dev.drydock.live.outcome;

import static dev.drydock.live.outcome.TrialData.Served.PATIENCE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.live.outcome.TrialData.Server;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Action;
import dev.drydock.record.Disruption;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Miss;
import dev.drydock.record.course.Window;
import dev.drydock.record.files.OldFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveOutcomeTest {
    /** When runs begin, by the clock that processes share. */
    private static final long BEGAN = 5_000_000;

    private static final Window WINDOW = new Window(100, 1_000, 500);

    @Test
    void placesOfClientsAndOfTheLeaderAreMeasuredAsInASimulation() {
        TrialData data = killedLeader(List.of(), List.of(ok(390), ok(701)));
        TrialOutcome first = LiveOutcome.of(laidOut(data, 1)).trial();
        TrialOutcome never = LiveOutcome.of(laidOut(data, 3)).trial();

        assertThat(first.record().measures())
                .containsEntry(Measures.LEADER_ELSEWHERE, 400 / 700.0)
                .containsEntry("from.eu.write.p99", 5.0)
                .containsEntry("from.us.lost.writes", 0.0);
        assertThat(first.history().places()).containsExactly("eu", "us");
        assertThat(first.record().verdicts().getLast().status()).isEqualTo(Verdict.Status.HELD);
        assertThat(never.record().verdicts().getLast().detail())
                .isEqualTo("n3 was to be the leader, but n1 was elected instead");
    }

    @Test
    void aLoadThatBeganWithoutTheAwaitedLeaderSaysSo() {
        assertThat(afterElection("LEADER").beginning()).isNull();
        assertThat(afterElection("CANDIDATE").beginning().notAtWork())
                .singleElement()
                .asString()
                .startsWith("the group had no lasting leader after");
    }

    private static TrialRecord afterElection(String role) {
        List<LiveEvent> events = List.of(
                new LiveEvent(0, "n1", LiveEvent.What.STARTED, "", 0),
                new LiveEvent(1, "n1", LiveEvent.What.ROLE, role, 1));
        return new PlainTrial(BEGAN, WINDOW, events, List.of())
                .ofNodes(List.of("n1"))
                .trial()
                .record();
    }

    private static TrialData laidOut(TrialData data, int leader) {
        return new TrialData(
                1,
                7,
                BEGAN,
                WINDOW,
                data.nodes(),
                data.members(),
                data.events(),
                data.actions(),
                data.operations(),
                List.of(),
                List.of(),
                List.of(),
                data.operationsOffered(),
                Optional.empty(),
                new TrialData.Layout(List.of("eu", "us"), List.of(new NodeId(leader)), false, false),
                List.of());
    }

    @Test
    void aKilledLeaderLeavesTheGroupLeaderlessUntilAnotherIsElected() {
        TrialOutcome outcome = LiveOutcome.of(killedLeader(List.of(), List.of(ok(50), ok(390), ok(700), ok(950))))
                .trial();
        assertThat(outcome.record().measures())
                .containsEntry(Measures.LEADERLESS_TOTAL, 200.0)
                .containsEntry(Measures.LEADERLESS_MEAN, 200.0)
                .containsEntry(Measures.ELECTIONS, 2.0)
                .containsEntry(Measures.FIRST_LEADER, 60.0)
                .containsEntry(Measures.RECOVERY, 300.0)
                .containsEntry(Measures.UNAVAILABILITY, 310.0)
                .containsEntry(Measures.OPERATIONS_OK, 3.0);
        assertThat(outcome.record().faults()).containsExactly(OldFaults.band("crash n1", 400, 800));
        assertThat(outcome.record().timeline())
                .contains(new TimelineEvent(400, TimelineEvent.Kind.CRASHED, "n1", 0, "killed"))
                .contains(new TimelineEvent(600, TimelineEvent.Kind.LEADER, "n2", 2, ""));
        assertThat(outcome.record().verdicts())
                .extracting(Verdict::name, Verdict::status)
                .containsExactly(
                        tuple("progress", Verdict.Status.HELD),
                        tuple("accounted", Verdict.Status.HELD),
                        tuple("complete", Verdict.Status.HELD));
        assertThat(outcome.history().operations()).hasSize(4);
        assertThat(outcome.latencies().get("write").getTotalCount()).isEqualTo(3);
    }

    @Test
    void aGroupIsOverloadedOnlyIfItsBacklogKeepsGrowing() {
        assertThat(measuresWithLatency(start -> 5)).containsEntry(Measures.OVERLOADED, 0.0);
        assertThat(measuresWithLatency(start -> 5 + start)).containsEntry(Measures.OVERLOADED, 1.0);
        assertThat(LiveOutcome.of(killedLeader(List.of(), List.of()))
                        .trial()
                        .record()
                        .measures())
                .doesNotContainKey(Measures.OVERLOADED);
    }

    private static Map<String, Double> measuresWithLatency(LongUnaryOperator latency) {
        List<Attempted> operations = new ArrayList<>();
        for (int start = 0; start < 1_000; start++) {
            long end = start + latency.applyAsLong(start);
            Action write = new Action.Write("k", "v" + start);
            operations.add(new Attempted(new Operation(start, write, start, start, end, Outcome.OK), end, 1));
        }
        return LiveOutcome.of(killedLeader(List.of(), operations))
                .trial()
                .record()
                .measures();
    }

    @Test
    void withoutAnOperationAfterTheLastFaultProgressIsNotChecked() {
        assertThat(LiveOutcome.of(killedLeader(List.of(), List.of(ok(390))))
                        .trial()
                        .record()
                        .verdicts()
                        .getFirst()
                        .status())
                .isEqualTo(Verdict.Status.UNDECIDED);
    }

    @Test
    void whatWasPlannedAndDidNotComeAboutIsMissing() {
        String missing = "add n4 at 0.5 s did not come about: nobody led";
        TrialData data = killed(List.of(), Optional.of(List.of(ok(390))), List.of(missing), List.of());
        assertThat(LiveOutcome.of(data).trial().record().verdicts().getLast().detail())
                .isEqualTo(missing);
    }

    @Test
    void aNodeThatIsStillToReturnIsNotReportedAsGone() {
        ControllerAction killed =
                new ControllerAction(BEGAN + 900, ControllerAction.What.DOWN, "n3", "killed", null, 0);
        ControllerAction recovering =
                new ControllerAction(BEGAN + 1_000, ControllerAction.What.RECOVERING, "-", "", null, 0);

        assertThat(endingAfter(killed)).isEqualTo("the group ends with only 2 of 3 members available");
        assertThat(endingAfter(killed, recovering))
                .isEqualTo("the trial ends during a fault, while the group has 2 of 3 members");
    }

    private static String endingAfter(ControllerAction... actions) {
        TrialOutcome outcome =
                LiveOutcome.of(killedLeader(List.of(actions), List.of(ok(390)))).trial();
        return outcome.record().verdicts().getLast().endings().getFirst().text();
    }

    @Test
    void aCutThatIsNotOverLeavesProgressUndecided() {
        ControllerAction cut = new ControllerAction(
                BEGAN + 900,
                ControllerAction.What.CUT,
                "-",
                "partition n1 | n2 n3",
                Disruption.ofNodes(Disruption.PARTITION, List.of(List.of("n1"), List.of("n2", "n3"))),
                0);
        TrialOutcome outcome =
                LiveOutcome.of(killedLeader(List.of(cut), List.of(ok(390)))).trial();
        assertThat(outcome.record().verdicts().getFirst().status()).isEqualTo(Verdict.Status.UNDECIDED);
        assertThat(outcome.record().faults()).contains(OldFaults.band("partition n1 | n2 n3", 900, 1_000));
    }

    @Test
    void countsSurviveTheLivesOfTheirProcess() {
        List<CounterReading> counted = List.of(
                counted("n1", 100, Map.of("messages.Vote", 10L, "bytes.Vote", 100L, "syncs", 1L)),
                counted("n1", 390, Map.of("messages.Vote", 40L, "bytes.Vote", 400L, "syncs", 4L)),
                counted("n1", 1_000, Map.of("messages.Vote", 7L, "bytes.Vote", 70L, "syncs", 2L)),
                counted("n2", 100, Map.of("messages.Vote", 0L, "bytes.Vote", 0L, "syncs", 0L)),
                counted("n2", 1_100, Map.of("messages.Vote", 100L, "bytes.Vote", 1_000L, "syncs", 10L)));
        TrialOutcome outcome = LiveOutcome.of(
                        killed(List.of(), Optional.of(List.of(ok(390), ok(900))), List.of(), counted))
                .trial();
        // n1: 30 more before its restart and 7 after it; n2: nine tenths of 100.
        assertThat(outcome.record().measures())
                .containsEntry(Measures.MESSAGES, 127.0)
                .containsEntry(Measures.messagesOf("Vote"), 127.0)
                .containsEntry(Measures.BYTES_SENT, 1_270.0)
                .containsEntry(Measures.MESSAGES_PER_OPERATION, 63.5)
                .containsEntry(Measures.SYNCS_PER_OPERATION, (3 + 2 + 9) / 2.0);
    }

    /** n1 is down from 400 to 790, and n2 is frozen. */
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void aProcessCountsNothingWhileItDoesNotRun(String node) {
        CounterTotals counts = CounterTotals.of(killed(
                List.of(
                        new ControllerAction(BEGAN + 400, ControllerAction.What.PAUSED, "n2", "", null, 0),
                        new ControllerAction(BEGAN + 790, ControllerAction.What.RESUMED, "n2", "", null, 0)),
                Optional.empty(),
                List.of(),
                List.of(
                        counted(node, 390, Map.of("syncs", 4L)),
                        counted(node, 990, Map.of("syncs", node.equals("n1") ? 60L : 64L)))));

        assertThat(counts.sum(node::equals, "syncs", 700)).isEqualTo(4);
        assertThat(counts.sum(node::equals, "syncs", 890)).isEqualTo(34);
    }

    @Test
    void aServiceIsMeasuredAsASimulatedOne() {
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            requests.add(
                    new Request(100 + 90 * i, 100 + 90 * i + 30, Ended.OK, 10, 1, Optional.empty(), 0, PATIENCE_NANOS));
        }
        requests.add(new Request(500, 520, Ended.REJECTED, 0, 2, Optional.empty(), 0, PATIENCE_NANOS));
        requests.add(new Request(980, Long.MAX_VALUE, Ended.TIMED_OUT, 0, 1, Optional.empty(), 0, PATIENCE_NANOS));
        Served api = PlainTrial.api(requests, new Server("api-s1", 1), new Server("api-s2", 2));
        List<CounterReading> counted = List.of(
                counted(
                        "api-s1",
                        100,
                        Map.of("busy.nanos", 100L, "requests", 1L, "present.nanos", 0L, "requests.held", 5L)),
                counted("api-s1", 1_000, Map.of("busy.nanos", 550L, "requests", 7L, "present.nanos", 900L)),
                counted("api-s2", 100, Map.of("busy.nanos", 0L, "requests", 0L, "present.nanos", 0L)),
                counted(
                        "api-s2",
                        1_000,
                        Map.of("busy.nanos", 450L, "requests", 4L, "present.nanos", 450L, "wasted.nanos", 90L)),
                counted("api-b1", 1_000, Map.of("probes", 24L)));
        LiveOutcome well = new PlainTrial(BEGAN, WINDOW, List.of(), List.of()).ofServices(counted, api);
        TrialOutcome outcome = well.trial();
        Map<String, Double> measures = outcome.record().measures();
        assertThat(measures)
                .containsEntry(Measures.SOJOURN + ".max", 30.0)
                .containsEntry(Measures.WAIT + ".mean", 10.0)
                .containsEntry(Measures.ERRORS, 1 / 12.0)
                .containsEntry(Measures.UNFINISHED, 1 / 12.0)
                .containsEntry(Measures.ARRIVALS, 12 / 900e-9)
                .containsEntry(Measures.REJECTED, 1 / 12.0);
        assertThat(measures).containsKey(Measures.WASTED_WORK);
        assertThat(measures.get(Measures.UTILISATION)).isEqualTo(900 / 900.0 / 3);
        assertThat(measures.get(Measures.IMBALANCE)).isEqualTo(0.5 / (1 / 3.0), within(1e-12));
        assertThat(measures.get(Measures.IN_SYSTEM)).isEqualTo((300 + 20 + 20) / 900.0, within(1e-12));
        assertThat(outcome.record().loads())
                .containsExactly(new ServerLoad("api", "s1", 6, 0.5, 1.0), new ServerLoad("api", "s2", 4, 0.25, 0.5));
        assertThat(outcome.latencies()).containsOnlyKeys("sojourn", "wait");

        List<ControllerAction> pause =
                List.of(new ControllerAction(BEGAN + 500, ControllerAction.What.PAUSED, "api-s2", "", null, 0));
        LiveOutcome paused = new PlainTrial(BEGAN, WINDOW, List.of(), pause).ofServices(counted, api);
        assertThat(paused.trial().record().measures())
                .containsKey(Measures.ERRORS)
                .doesNotContainKeys(Measures.UTILISATION, Measures.IMBALANCE, Measures.WASTED_WORK);
        assertThat(paused.notes()).singleElement().asString().contains("of api was frozen");
        assertThat(well.notes()).isEmpty();
    }

    @Test
    void timesOfSeveralTrialsAreOne() {
        LiveRecord one = seen(new Sampled(Kind.DISK_SYNC, "n1", 100, List.of(10L, 20L)), "one");
        LiveRecord other = seen(new Sampled(Kind.DISK_SYNC, "n1", 300, List.of(30L, 40L)), "one");
        LiveRecord merged = LiveRecords.merged(List.of(one, other));
        assertThat(merged.notes()).containsExactly("one");
        assertThat(merged.sampled()).singleElement().satisfies(sampled -> {
            assertThat(sampled.count()).isEqualTo(400);
            assertThat(sampled.quantiles().getFirst()).isEqualTo(10);
            assertThat(sampled.quantiles().get(130)).isEqualTo(30);
            assertThat(sampled.quantiles().getLast()).isEqualTo(40);
        });
    }

    private static LiveRecord seen(Sampled sampled, String note) {
        return new LiveRecord("Docker", List.of(), List.of(sampled), List.of(), List.of(note));
    }

    @Test
    void theTraceIsInOrderOfTime() {
        List<TraceEvent> trace = LiveTrace.of(killedLeader(List.of(), List.of()));
        assertThat(trace).extracting(TraceEvent::timeNanos).isSorted();
        assertThat(trace)
                .contains(new TraceEvent(60, "n1", TraceEvent.What.ROLE, "-", "LEADER in term 1"))
                .contains(new TraceEvent(70, "n1", TraceEvent.What.SEND, "n2", "AppendEntries"))
                .contains(new TraceEvent(400, "n1", TraceEvent.What.CRASH, "-", "killed"));
    }

    private static TrialData killedLeader(List<ControllerAction> more, List<Attempted> operations) {
        return killed(more, Optional.of(operations), List.of(), List.of());
    }

    private static TrialData killed(
            List<ControllerAction> more,
            Optional<List<Attempted>> operations,
            List<String> missing,
            List<CounterReading> counted) {
        List<LiveEvent> events = new ArrayList<>();
        for (String node : List.of("n1", "n2", "n3")) {
            events.add(new LiveEvent(BEGAN - 100, node, What.READY, "", 0));
            events.add(new LiveEvent(BEGAN + 1, node, What.STARTED, "empty", 0));
        }
        events.add(new LiveEvent(BEGAN + 600, "n2", What.ROLE, "LEADER", 2));
        events.add(new LiveEvent(BEGAN + 550, "n2", What.ROLE, "CANDIDATE", 2));
        events.add(new LiveEvent(BEGAN + 50, "n1", What.ROLE, "CANDIDATE", 1));
        events.add(new LiveEvent(BEGAN + 60, "n1", What.ROLE, "LEADER", 1));
        events.add(new LiveEvent(BEGAN + 70, "n1", What.TRACE, "AppendEntries", 0, TraceEvent.What.SEND, "n2"));
        events.add(new LiveEvent(BEGAN + 790, "n1", What.READY, "", 0));
        events.add(new LiveEvent(BEGAN + 800, "n1", What.STARTED, "whole", 0));
        List<ControllerAction> happenings = new ArrayList<>(more);
        happenings.add(new ControllerAction(BEGAN + 400, ControllerAction.What.DOWN, "n1", "killed", null, 0));
        List<String> nodes = List.of("n1", "n2", "n3");
        return new TrialData(
                1,
                7,
                BEGAN,
                WINDOW,
                nodes,
                nodes,
                events,
                happenings,
                operations,
                List.of(),
                missing.stream().map(Miss::other).toList(),
                counted,
                operations.map(List::size).orElse(0),
                Optional.empty(),
                TrialData.Layout.NONE,
                List.of());
    }

    private static Attempted ok(long at) {
        return new Attempted(
                new Operation((int) at, new Action.Write("k", "v" + at), at - 5, at - 5, at, Outcome.OK), at, 1);
    }

    private static CounterReading counted(String process, long at, Map<String, Long> counters) {
        return new CounterReading(BEGAN + at, process, new TreeMap<>(counters));
    }
}
