package dev.drydock.live.outcome;

import static dev.drydock.live.outcome.TrialData.Served.PATIENCE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.course.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The measures of a live service follow each clause of their definitions. The load lasts for 16 s, and times are in ms. */
class ServiceOutcomeTest {
    private static final long MILLI = 1_000_000;
    private static final long END = 16_000;

    private final List<ControllerAction> actions = new ArrayList<>();
    private final List<CounterReading> readings = new ArrayList<>();
    private final List<FaultBand> passing = new ArrayList<>();

    private void becomes(long at, String server, String states) {
        actions.add(new ControllerAction(at * MILLI, ControllerAction.What.CONDITION, server, states, null, 0));
    }

    private void reads(long at, String process, Map<String, Long> counters) {
        readings.add(new CounterReading(at * MILLI, process, new TreeMap<>(counters)));
    }

    /** Returns 20 requests a second, each of which ends at a time that follows from its arrival. */
    private static List<Request> requests(Ended ended, LongUnaryOperator end) {
        return LongStream.iterate(0, at -> at < END, at -> at + 50)
                .mapToObj(at -> new Request(
                        at * MILLI, end.applyAsLong(at) * MILLI, ended, 0, 1, Optional.empty(), at, PATIENCE_NANOS))
                .toList();
    }

    /** Returns a service that needs only the answers of db. */
    private Served service(String name, List<Request> requests, MadeCall... calls) {
        return new Served(
                name,
                requests,
                List.of(new TrialData.Server(name + "-s1", 1)),
                List.of(name + "-b1"),
                requests.size(),
                0,
                Optional.empty(),
                new TrialData.Calls(List.of(calls), false, false, calls.length == 0 ? List.of() : List.of("db"), 0),
                tooMuch -> passing);
    }

    private Map<String, Double> measures(Served... services) {
        return outcome(services).record().measures();
    }

    private TrialOutcome outcome(Served... services) {
        return new PlainTrial(0, new Window(0, END * MILLI, 500 * MILLI), List.of(), actions)
                .ofServices(readings, services)
                .trial();
    }

    @Test
    void workIsWastedWhetherOrNotTheServerWasTold() {
        reads(END, "api-s1", Map.of(CounterReading.BUSY, 100L, CounterReading.WASTED, 20L));
        reads(END, "api-b1", Map.of(CounterReading.WASTED, 30L));

        assertThat(measures(service("api", requests(Ended.OK, at -> at)))).containsEntry(Measures.WASTED_WORK, 0.5);
    }

    @ParameterizedTest
    @CsvSource({CounterReading.EJECTIONS, CounterReading.BREAKER_OPENINGS})
    void eventsAreCountedWholeAlthoughTheLastReadingIsLate(String name) {
        reads(END - 1_000, "api-b1", Map.of(name, 0L));
        reads(END + 20, "api-b1", Map.of(name, 1L));

        assertThat(measures(service("api", requests(Ended.OK, at -> at)))).containsEntry(name, 1.0);
    }

    @Test
    void aStopFailsNoRequest() {
        List<Request> stopped = requests(Ended.OK, at -> at + 1_000).stream()
                .map(each -> each.endedNanos() <= END * MILLI
                        ? each
                        : new Request(
                                each.arrivedNanos(),
                                END * MILLI + 1,
                                Ended.FAILED,
                                0,
                                0,
                                Optional.empty(),
                                each.id(),
                                PATIENCE_NANOS))
                .map(each -> each.stoppedAt(END * MILLI))
                .toList();
        TrialOutcome outcome = outcome(service("api", stopped));

        assertThat(outcome.record().measures())
                .containsEntry(Measures.ERRORS, 0.0)
                .containsEntry(Measures.UNFINISHED, 19.0 / stopped.size());
        assertThat(outcome.withUnanswered()).doesNotContainKey(Measures.ERRORS);
    }

    @Test
    void aRequestWithoutAnAnswerHadAnAttempt() {
        Request never = new Request(MILLI, Long.MAX_VALUE, Ended.TIMED_OUT, 0, 0, Optional.empty(), 0, PATIENCE_NANOS);

        assertThat(measures(service("api", List.of(never)))).containsEntry(Measures.ATTEMPTS, 1.0);
    }

    @ParameterizedTest
    @CsvSource({"FROZEN, false", "CRASHED, true"})
    void theWaitForAFrozenServerIsUnknown(String state, boolean measured) {
        becomes(1_000, "api-s1", state);

        assertThat(measures(service("api", requests(Ended.OK, at -> at))).containsKey("wait.max"))
                .isEqualTo(measured);
    }

    @Test
    void aBacklogThatAPassingFaultExplainsIsNoOverload() {
        Served api = service("api", requests(Ended.OK, at -> at < END / 2 ? at + 10 : END + 10));
        assertThat(measures(api)).containsEntry(Measures.OVERLOADED, 1.0).containsEntry(Measures.RECOVERED, 0.0);

        passing.add(new FaultBand("fault", END / 2 * MILLI, END * MILLI));
        assertThat(measures(api)).containsEntry(Measures.OVERLOADED, 0.0).containsEntry(Measures.RECOVERED, 1.0);
    }

    @ParameterizedTest
    @CsvSource({"10, WELL, 1", "0, WELL, 0", "10, SILENT, 0"})
    void requestsThatTheirCallersGaveUpCanPileUpAtAServer(long perSecond, String state, double overloaded) {
        becomes(0, "api-s1", state);
        for (long at = 0; at <= END; at += 2_000) {
            reads(at, "api-s1", Map.of(CounterReading.HELD, perSecond * at / 1_000));
        }

        assertThat(measures(service("api", requests(Ended.TIMED_OUT, at -> at + 300))))
                .containsEntry(Measures.OVERLOADED, overloaded);
    }

    @ParameterizedTest
    @CsvSource({
        "api-s1, FROZEN, 0",
        "api-s1, ERRING SLOWED, 0",
        "db-s1, CRASHED, 0",
        "api-s1, WELL, 1",
        "other-s1, FROZEN, 1"
    })
    void lateAnswersAreNoRecoveryFromAFaultThatOutlastsTheLoad(String server, String states, double recovered) {
        becomes(14_400, server, states);
        List<Request> late = requests(Ended.OK, at -> at < 14_400 ? at : 2 * END);

        assertThat(measures(
                        service(
                                "api",
                                late,
                                new MadeCall.ToService(0, 0, "db", late.getFirst()),
                                new MadeCall.ToService(0, 0, "other", late.getFirst())),
                        service("db", late),
                        service("other", late)))
                .containsEntry(Measures.RECOVERED, recovered);
    }
}
