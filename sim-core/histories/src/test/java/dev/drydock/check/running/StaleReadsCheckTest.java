package dev.drydock.check.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StaleReadsCheckTest {
    private int clients;

    private Operation did(Action action, long from, long to, Outcome outcome) {
        return new Operation(clients++, action, from, from, to, outcome);
    }

    private Operation write(String value, long from, long to) {
        return did(new Action.Write("k", value), from, to, Outcome.OK);
    }

    private Operation read(String value, long from, long to) {
        return did(new Action.Read("k", Optional.ofNullable(value)), from, to, Outcome.OK);
    }

    /** Checks a history as a whole and in pieces of one operation, and returns its measures. */
    private static Map<String, Double> check(Status expected, Operation... history) {
        List<Operation> all = List.of(history);
        StaleReadsCheck whole = StaleReadsCheck.of(new History(all), 0);
        StaleReadsCheck running = new StaleReadsCheck(0);
        for (int i = 0; i < all.size(); i++) {
            running.add(all.subList(i, i + 1), all.subList(i + 1, all.size()));
        }
        assertThat(List.of(whole.verdict().status(), running.verdict().status()))
                .containsOnly(expected);
        Map<String, Double> measures = new TreeMap<>();
        running.measure(measures);
        return measures;
    }

    @Test
    void stalenessCountsFromTheFirstAcknowledgementOfALaterWrite() {
        assertThat(check(
                        Status.HELD,
                        write("a", 0, 10),
                        write("b", 20, 90),
                        write("c", 30, 40),
                        read("a", 35, 99),
                        read("a", 100, 101),
                        read(null, 110, 111),
                        read("c", 120, 121)))
                .containsEntry("staleReads", 0.5)
                .containsEntry("staleness.p50", 60.0)
                .containsEntry("staleness.max", 100.0);
    }

    @Test
    void aWriteOfUnknownOutcomeHasEndedOnceItIsRead() {
        assertThat(check(
                        Status.HELD,
                        did(new Action.Write("k", "a"), 0, Long.MAX_VALUE, Outcome.INFO),
                        write("b", 1, 2),
                        read("a", 5, 6),
                        write("c", 10, 20),
                        read("a", 50, 51)))
                .containsEntry("staleReads", 0.5)
                .containsEntry("staleness.max", 30.0);
    }

    @Test
    void aReadMustReturnWhatAWriteCanHaveStored() {
        check(Status.HELD, read(null, 0, 1));
        check(Status.HELD, read("a", 0, 10), write("a", 5, 20));
        check(Status.BROKEN, read("a", 0, 4), write("a", 5, 20));
        check(Status.BROKEN, write("a", 0, 1), read("b", 2, 3));
        check(Status.BROKEN, did(new Action.Cas("k", "x", "a"), 0, 1, Outcome.FAIL), read("a", 2, 3));
    }

    @Test
    void aCompareAndSetMayNotSeeAStaleValue() {
        check(Status.BROKEN, write("a", 0, 1), write("b", 2, 3), did(new Action.Cas("k", "a", "c"), 4, 5, Outcome.OK));
    }
}
