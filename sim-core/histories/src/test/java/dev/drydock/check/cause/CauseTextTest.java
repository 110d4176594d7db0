package dev.drydock.check.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.FailedCas;
import dev.drydock.check.Linearizability;
import dev.drydock.check.LinearizabilityChecker;
import dev.drydock.check.Model;
import dev.drydock.check.OperationValues;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One history for each cause, with its description. */
class CauseTextTest {
    private static final CheckOptions OPTIONS =
            CheckOptions.of(Model.CAS_REGISTER).withFailedCas(FailedCas.IGNORED);

    @Test
    void staleRead() {
        assertThat(explain(write(0, 1, 2, "2"), write(1, 3, 4, "1"), read(2, 5, 6, "2")))
                .isEqualTo(
                        "Stale read: process 2 read 2, but write 1 (process 1) had replaced it before the read began."
                                + " If write 1 had been :info, the history would be linearizable.");
    }

    @Test
    void staleReadOfAValueThatWasWrittenBesideItsReplacement() {
        assertThat(explain(write(0, 1, 9, "2"), read(2, 2, 3, "2"), write(1, 4, 5, "1"), read(2, 10, 11, "2")))
                .startsWith("Stale read: process 2 read 2, but write 1 (process 1) had replaced it: process 2 read 2"
                        + " before that.");
    }

    @Test
    void staleSwapOfWhatASwapMadeBesideAWrite() {
        assertThat(explain(write(0, 1, 2, "1"), write(1, 3, 6, "7"), cas(2, 4, 9, "1", "2"), read(3, 8, 12, "2")))
                .startsWith(
                        "Stale read: process 3 read 2, but write 7 (process 1) had replaced either that value or the"
                                + " 1 that cas 1 -> 2 (process 2) needs.");
    }

    @Test
    void staleReadAfterAChainOfSwaps() {
        assertThat(explain(
                        write(0, 1, 2, "1"),
                        write(1, 3, 8, "7"),
                        cas(2, 4, 11, "1", "2"),
                        cas(3, 5, 12, "2", "3"),
                        read(4, 10, 13, "3")))
                .startsWith(
                        "Stale read: process 4 read 3, but write 7 (process 1) had replaced either that value or one"
                                + " that cas 1 -> 2 (process 2) and cas 2 -> 3 (process 3) made it from.");
    }

    @Test
    void lostWrite() {
        assertThat(explain(write(0, 1, 2, "3"), read(1, 3, 4, "nil")))
                .isEqualTo(
                        "Missed write: process 1 read nil, but write 3 (process 0) had completed before the read began."
                                + " If write 3 had been :info, the history would be linearizable.");
    }

    @Test
    void lostUpdate() {
        assertThat(explain(write(0, 1, 2, "1"), cas(1, 3, 8, "1", "2"), cas(2, 4, 9, "1", "3")))
                .isEqualTo("Lost update: process 1 swapped 1 for 2 and process 2 swapped 1 for 3, but only write 1"
                        + " (process 0) can explain both. If cas 1 -> 2 had been :info,"
                        + " the history would be linearizable.");
    }

    @Test
    void valueThatCameBack() {
        assertThat(explain(
                        write(0, 1, 20, "1"),
                        write(1, 2, 21, "2"),
                        read(2, 3, 4, "1"),
                        read(2, 5, 6, "2"),
                        read(2, 7, 8, "1")))
                .startsWith("Overwritten value reappeared: process 2 read 1, then read 2, then read 1 again, but only"
                        + " write 1 (process 0) can explain both the first and the last.");
    }

    @Test
    void readersThatDisagree() {
        assertThat(explain(
                        write(0, 1, 20, "1"),
                        write(1, 2, 21, "2"),
                        read(2, 3, 6, "1"),
                        read(3, 4, 7, "2"),
                        read(2, 8, 10, "2"),
                        read(3, 9, 11, "1")))
                .startsWith("Two orders: process 2 read 1, then read 2, but process 3 read 2, then read 1,"
                        + " and each value can only come from one write.");
    }

    @Test
    void abortedRead() {
        Operation timedOut = operation(0, new Action.Write("x", "638"), 1, 2, Outcome.FAIL);
        assertThat(explain(timedOut, read(1, 3, 4, "638")))
                .isEqualTo("Aborted read: process 1 read 638, but write 638 (process 0) is recorded as :fail. If it may"
                        + " have taken effect, as after a timeout, record it as :info;"
                        + " then the history would be linearizable.");
        Operation again = operation(0, new Action.Write("x", "1"), 5, 6, Outcome.FAIL);
        assertThat(explain(write(0, 1, 2, "1"), write(0, 3, 4, "2"), again, read(1, 7, 8, "1")))
                .as("a value that had been there before")
                .startsWith("Aborted read: process 1 read 1, but write 1 (process 0) is recorded as :fail.");
    }

    @Test
    void readBeforeTheWrite() {
        assertThat(explain(write(0, 1, 2, "1"), read(1, 3, 4, "5"), write(0, 5, 6, "5")))
                .startsWith(
                        "Read before write: process 1 read 5 before write 5 (process 0), the first write of this value,"
                                + " began. Without that read, the history would be linearizable.");
    }

    @Test
    void valuesThatWereNeverWritten() {
        assertThat(explain(cas(0, 1, 2, "4", "0")))
                .isEqualTo("Value never written: process 0 swapped 4 for 0, but nothing had written 4. If 4 was there"
                        + " before the first write, set it with --initial.");
        assertThat(explain(write(0, 1, 2, "42"), read(1, 3, 4, "42.0")))
                .startsWith("Value never written: process 1 read 42.0, but that was never written; write 42 (process 0)"
                        + " has a different type.");
        assertThat(explain(write(0, 1, 2, "\"v-1\""), read(1, 3, 4, "{:value \"v-1\" :version 3}")))
                .startsWith("Value never written: process 1 read {:value \"v-1\" :version 3}, but no write has this"
                        + " shape; one is write \"v-1\" (process 0).");
    }

    @Test
    void impossibleRead() {
        assertThat(explain(
                        write(0, 1, 40, "1"),
                        write(1, 2, 41, "1"),
                        write(2, 3, 42, "2"),
                        write(3, 4, 43, "2"),
                        read(4, 5, 6, "1"),
                        read(4, 7, 8, "2"),
                        read(4, 9, 10, "1"),
                        read(4, 11, 12, "2"),
                        read(4, 13, 14, "1")))
                .startsWith(
                        "Impossible read: process 4 read 1, but the value could only be 2 then: process 4 read 2 before that.");
    }

    @Test
    void impossibleReadNamesTheReadThatSawAnUnfinishedWrite() {
        assertThat(explain(write(0, 1, 40, "7"), read(1, 2, 3, "7"), read(2, 4, 5, "nil")))
                .startsWith(
                        "Impossible read: process 2 read nil, but the value could only be 7 then: process 1 read 7 before that.");
    }

    @Test
    void swapOfAValueThatWasStillSeen() {
        assertThat(explain(
                        write(0, 1, 40, "2"),
                        write(1, 2, 41, "2"),
                        cas(4, 4, 14, "2", "9"),
                        cas(2, 5, 6, "2", "3"),
                        cas(3, 7, 8, "2", "4")))
                .startsWith("Impossible swap: process 4 swapped 2 for 9, but whenever the value could be 2, another"
                        + " operation needed it unchanged afterwards.");
    }

    @Test
    void failedSwapOfTheValueThatWasThere() {
        Operation failed = operation(1, new Action.Cas("x", "3", "1"), 3, 4, Outcome.FAIL);
        assertThat(explain(OPTIONS.withFailedCas(FailedCas.OBSERVED), write(0, 1, 2, "3"), failed))
                .isEqualTo("Unexplained failure: cas 3 -> 1 (process 1) failed, although the value was 3 the whole time"
                        + " after write 3 (process 0). If a failed cas says nothing about the value (--failed-cas"
                        + " ignored), the history would be linearizable.");
    }

    @Test
    void longValuesAreCutInTheMiddle() {
        String one = "a".repeat(200) + "1";
        String other = "a".repeat(200) + "2";
        String said = explain(write(0, 1, 2, one), write(0, 3, 4, other), read(1, 5, 6, one));
        assertThat(said).hasSizeLessThan(300).contains("aaa1, but write a", "aaa2 (process 0)");
        assertThat(ShortText.of("x".repeat(26) + "\uD83D\uDE00".repeat(20), 40)).matches("x+\\.\\.\\.(\uD83D\uDE00)+");
    }

    private static String explain(Operation... operations) {
        return explain(OPTIONS, operations);
    }

    private static String explain(CheckOptions options, Operation... operations) {
        List<Operation> all = List.of(operations);
        Linearizability.NotLinearizable wrong =
                (Linearizability.NotLinearizable) new LinearizabilityChecker(options).check(new History(all));
        CauseText text = new CauseText(Places.NONE);
        Cause cause = new CauseFinder(options).find(wrong, all, List.of());
        Optional<Remedy> remedy = new RemedyFinder(options).find(cause, wrong.core(), all);
        return text.title(cause) + ": " + text.sentence(cause)
                + remedy.map(found -> " " + text.sentence(found)).orElse("");
    }

    private static Operation read(int process, long from, long to, String value) {
        Optional<String> held = Optional.of(value).filter(text -> !text.equals(OperationValues.NIL));
        return operation(process, new Action.Read("x", held), from, to, Outcome.OK);
    }

    private static Operation write(int process, long from, long to, String value) {
        return operation(process, new Action.Write("x", value), from, to, Outcome.OK);
    }

    private static Operation cas(int process, long from, long to, String expected, String value) {
        return operation(process, new Action.Cas("x", expected, value), from, to, Outcome.OK);
    }

    private static Operation operation(int process, Action action, long from, long to, Outcome outcome) {
        return new Operation(process, action, from, from, to, outcome);
    }
}
