package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Packer;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Replies that a protocol makes itself, which only the history can judge. */
class ClientHistoryTest {
    private static final Reply REFUSED = new Reply.Refused("busy");
    private static final Reply REDIRECTED = new Reply.NotLeader(Optional.empty());

    private final List<String> violations = new ArrayList<>();
    private ClientLaws laws = new ClientLaws(this::broken, false, false);
    private int clients;

    @Test
    void aReadThatFindsNothingAfterAWriteShowsItLost() {
        write("a");
        read(null);
        assertThat(violations)
                .containsExactly("Linearizable Reads: missed write: client 2 read nothing, but write a (client 1) had"
                        + " completed before the read began");
    }

    @Test
    void aWriteInProgressMayBeSeenButNotUnseen() {
        ask(Word.write("a"));
        read(null);
        read("a");
        assertThat(violations).isEmpty();
        read(null);
        assertThat(violations).singleElement().asString().startsWith("Linearizable Reads: ");
    }

    @Test
    void readsThatOverlapMaySeeAWriteInAnyOrder() {
        ask(Word.write("a"));
        ClientRequest slow = ask(Word.read());
        read("a");
        answer(slow, new KeyValueResult.Found(Optional.empty()));
        assertThat(violations).isEmpty();
    }

    @Test
    void aWriteThatWasTurnedAwayMustNotBeRead() {
        for (Reply no : List.of(REFUSED, REDIRECTED)) {
            laws = new ClientLaws(this::broken, false, false);
            laws.replied(ask(Word.write("a")).id(), no);
            read("a");
        }
        assertThat(violations).hasSize(2).allMatch(each -> each.startsWith("Linearizable Reads: aborted read"));
    }

    @Test
    void aWriteThatWasReadMustNotBeRefused() {
        ClientRequest write = ask(Word.write("a"));
        read("a");
        laws.replied(write.id(), REFUSED);
        assertThat(violations).singleElement().asString().startsWith("Linearizable Writes: aborted read");
    }

    @Test
    void theRefusalOfOneAttemptSaysNothingAboutAnother() {
        ClientRequest overlapping = ask(Word.write("a"));
        laws.asked(overlapping);
        laws.replied(overlapping.id(), REFUSED);
        read("a");
        ClientRequest repeated = ask(Word.write("b"));
        laws.replied(repeated.id(), REFUSED);
        laws.asked(repeated);
        read("b");
        assertThat(violations).isEmpty();
    }

    @Test
    void aLogMustNotApplyWhatItRefusesEvenIfNobodyReads() {
        laws = new ClientLaws(this::broken, true, false);
        ClientRequest first = ask(Word.write("a"));
        laws.replied(first.id(), REFUSED);
        laws.applying(first);
        ClientRequest second = ask(Word.write("b"));
        laws.applied(new NodeId(1), "word", List.of("b"), 0);
        laws.replied(second.id(), REDIRECTED);
        assertThat(violations)
                .containsExactly(
                        "Linearizable Writes: a was refused, which promises that it has no effect, but it is applied",
                        "Linearizable Writes: b was turned away with NotLeader, which promises that it has no effect,"
                                + " but it had been applied");
    }

    @Test
    void aLogThatAcknowledgesAWriteItselfMustStillShowIt() {
        laws = new ClientLaws(this::broken, true, false);
        write("a");
        laws.answered(ask(Word.read()), new Ledger.Count(0, "nothing"));
        assertThat(violations).singleElement().asString().startsWith("Linearizable Reads: missed write");
    }

    @Test
    void otherProtocolsMayApplyInAnyOrder() {
        laws.applied(new NodeId(1), "word", List.of("a", "b"), 0);
        laws.applied(new NodeId(2), "word", List.of("b"), 0);
        assertThat(violations).isEmpty();
    }

    @Test
    void onlyOneOfTwoSwapsFromTheSameValueCanSucceed() {
        write("a");
        ClientRequest first = ask(new KeyValueCommand.Cas("word", "a", "b"));
        ClientRequest second = ask(new KeyValueCommand.Cas("word", "a", "c"));
        answer(first, new KeyValueResult.Compared(true));
        assertThat(violations).isEmpty();
        answer(second, new KeyValueResult.Compared(true));
        assertThat(violations).singleElement().asString().startsWith("Linearizable Writes: lost update");
    }

    @Test
    void aSwapMustNotFailWhileTheValueIsTheExpectedOne() {
        write("a");
        answer(ask(new KeyValueCommand.Cas("word", "a", "b")), new KeyValueResult.Compared(false));
        assertThat(violations).singleElement().asString().startsWith("Linearizable Writes: unexplained failure");
    }

    @Test
    void aFailedSwapIsNamedIfOnlyItMakesALaterReadWrong() {
        write("a");
        ask(Word.write("b"));
        answer(ask(new KeyValueCommand.Cas("word", "a", "c")), new KeyValueResult.Compared(false));
        read("a");
        assertThat(violations)
                .singleElement()
                .asString()
                .contains("because client 3's compare-and-set from a was answered \"not swapped\"");
    }

    @Test
    void aLogNamesTheClientTheKeyAndTheWriteThatItMissed() {
        laws = new ClientLaws(this::broken, true, false);
        ClientRequest write = ask(new KeyValueCommand.Put("x", "x:a"));
        laws.applied(new NodeId(1), "x", List.of("x:a"), 0);
        laws.answered(write, new Ledger.Count(1, "done"));
        laws.answered(ask(new KeyValueCommand.Get("x")), new Ledger.Count(0, "nothing"));
        assertThat(violations)
                .containsExactly("Linearizable Reads: client 2's read of x saw nothing, but the write of x:a had been"
                        + " acknowledged before it began");
    }

    @Test
    void anAnswerMustFitItsRequest() {
        answer(ask(Word.read()), new KeyValueResult.Stored());
        assertThat(violations)
                .containsExactly("Linearizable Reads: the result of 'read' must be KeyValueResult.Found, not Stored");
    }

    @Test
    void valuesOfAnUnknownPastMayBeReadButCannotComeBack() {
        laws.hasUnknownPast();
        read("old");
        write("a");
        read("a");
        assertThat(violations).isEmpty();
        read("old");
        assertThat(violations).singleElement().asString().startsWith("Linearizable Reads: ");
    }

    @Test
    void aLedgerRemembersInItsSnapshotThatASwapFailed() {
        Ledger ledger = new Ledger();
        ledger.apply(Word.write("a"));
        Result failed = ledger.apply(new KeyValueCommand.Cas("word", "b", "c"));
        ledger.apply(new KeyValueCommand.Cas("word", "a", "d"));
        Packer packer = new Packer();
        ledger.pack(failed, packer);
        assertThat(ledger.unpack(new Unpacker(packer.packed()))).isEqualTo(new Ledger.NotSwapped(1));
        assertThat(ledger.part("word")).containsExactly("a", "d");
    }

    @Test
    void skimmingALongHistoryFindsRecentAndOldValuesThatAreStale() {
        for (String stale : new String[] {"w598", "w1", null}) {
            laws = new ClientLaws(this::broken, false, false);
            laws.skimLongHistories();
            violations.clear();
            for (int number = 0; number < 600; number++) {
                write("w" + number);
            }
            read("w599");
            assertThat(violations).isEmpty();
            read(stale);
            assertThat(violations).singleElement().asString().startsWith("Linearizable Reads: ");
        }
    }

    private ClientRequest ask(Command command) {
        ClientRequest request = new ClientRequest(new RequestId(++clients, command.readOnly() ? -1 : 1), command);
        laws.asked(request);
        return request;
    }

    private void answer(ClientRequest request, Result result) {
        laws.replied(request.id(), new Reply.Answered(result));
    }

    private void write(String value) {
        answer(ask(Word.write(value)), new KeyValueResult.Stored());
    }

    private void read(String value) {
        answer(ask(Word.read()), new KeyValueResult.Found(Optional.ofNullable(value)));
    }

    private void broken(String law, String how) {
        violations.add(law + ": " + how);
    }
}
