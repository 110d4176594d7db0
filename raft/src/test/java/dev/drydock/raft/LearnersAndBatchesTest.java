package dev.drydock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Ledger;
import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Hold;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.raft.log.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LearnersAndBatchesTest {
    private static final NodeId N4 = new NodeId(4);
    private static final RaftOptions OPTIONS =
            RaftOptions.DEFAULTS.withPreVote(false).withCheckQuorum(false).withLearners("n4");
    private static final RaftOptions BATCHES =
            OPTIONS.withBatchDelay(Duration.ofMillis(5)).withMaxEntriesPerAppend(3);

    private Group<RaftState, RaftMessage> group;
    private long session;

    private void start(RaftOptions options) {
        group = RaftWords.group(4, new Raft(options));
        group.startAll();
        elect(1);
    }

    private void elect(int node) {
        group.timeout(node, RaftTimer.ELECTION);
        settle();
    }

    private void settle() {
        for (int round = 0; round < 6; round++) {
            group.deliverAll();
            group.timeout(group.leader().orElseThrow(), RaftTimer.HEARTBEAT);
        }
        group.deliverAll();
        assertThat(group.violations()).isEmpty();
    }

    private void ask(Administration command) {
        group.administer(group.leader().orElseThrow(), ++session, command);
        settle();
    }

    private void write() {
        group.write(1, ++session, "w" + session);
    }

    private void corruptN4() {
        group.crash(4);
        group.corrupt(4, 0);
        group.pass(1_000);
        group.start(4);
        settle();
    }

    private String members() {
        return group.state(group.leader().orElseThrow()).configuration().toString();
    }

    private Optional<Hold> hold(RaftOptions options) {
        return new RaftProvider().hold(options, group.state(1));
    }

    @ParameterizedTest
    @EnumSource(MembershipChange.class)
    void aLearnerStaysOneUntilTheOperatorNamesIt(MembershipChange way) {
        start(OPTIONS.withMembership(way).withSnapshots(1, 0, 64));
        group.crash(4);
        write();
        ask(new Administration.ChangeMembers(List.of(new NodeId(1), new NodeId(2))));
        group.crash(2);
        group.startAll();
        elect(2);
        elect(4);

        assertThat(group.leader()).contains(2);
        assertThat(members()).isEqualTo("n1 n2 learning n4");
        assertThat(group.state(4).votedFor()).isEmpty();
        assertThat(group.state(4).lastApplied()).isEqualTo(group.state(2).lastApplied());

        ask(new Administration.RemoveMember(N4));
        assertThat(members()).isEqualTo("n1 n2");
    }

    @ParameterizedTest
    @EnumSource(MembershipChange.class)
    void aCorruptJournalChangesNeitherALearnerNorOneThatWasPromoted(MembershipChange way) {
        start(OPTIONS.withMembership(way));
        corruptN4();
        assertThat(members()).isEqualTo("n1 n2 n3 learning n4");
        assertThat(group.state(4).lastApplied()).isEqualTo(1);

        ask(new Administration.AddMember(N4));
        assertThat(members()).isEqualTo("n1 n2 n3 n4");
        corruptN4();
        assertThat(members()).isEqualTo("n1 n2 n3 n4");
    }

    @Test
    void aPromotionThatFailsLeavesTheLearner() {
        start(OPTIONS.withCatchUpTimeout(Duration.ofMillis(150)));
        group.crash(4);
        write();
        ask(new Administration.AddMember(N4));
        group.timeout(1, RaftTimer.CATCH_UP);
        group.timeout(1, RaftTimer.CATCH_UP);
        group.start(4);
        settle();

        assertThat(members()).isEqualTo("n1 n2 n3 learning n4");
    }

    @Test
    void aBatchGoesWhenItIsFullOrItsTimeIsOver() {
        start(BATCHES);
        int records = group.node(1).journal().size();
        write();
        write();
        assertThat(group.messages()).isEmpty();
        assertThat(hold(BATCHES)).map(Hold::key).contains("batchDelay");

        write();
        assertThat(hold(BATCHES)).isEmpty();
        write();
        assertThat(group.messages()).hasSize(3);
        assertThat(group.node(1).journal()).hasSize(records + 1);
        settle();
        assertThat(group.acknowledged()).isEqualTo(3);

        group.timeout(1, RaftTimer.BATCH);
        settle();
        assertThat(group.acknowledged()).isEqualTo(4);
    }

    @Test
    void aWriteThatDoesNotFitBeginsTheNextBatch() {
        int bytes = new LogEntry.CommandEntry(1, new ClientRequest(new RequestId(1, 1), Word.write("w1"))).bytes();
        start(BATCHES.withMaxBytesPerAppend(bytes + 1));
        write();
        write();
        settle();

        assertThat(group.acknowledged()).isEqualTo(1);
    }

    @Test
    void aDeposedLeaderAnswersTheWritesThatItHeld() {
        start(BATCHES);
        write();
        elect(2);

        assertThat(group.node(1).answerTo(new RequestId(1, 1))).isPresent();
        assertThat(group.acknowledged()).isZero();
    }

    @Test
    void aWindowHoldsWritesUntilAMajorityOfVotersHasBeenSentThem() {
        RaftOptions narrow = OPTIONS.withMaxInflightAppends(1).withMaxEntriesPerAppend(2);
        start(narrow);
        write();
        write();
        assertThat(hold(narrow)).map(Hold::kind).contains(Hold.Kind.NEXT_BATCH);
        write();
        group.exchange(1, 4);
        assertThat(hold(narrow)).map(Hold::batchKey).contains("maxEntriesPerAppend");
        group.exchange(1, 2);
        assertThat(hold(narrow)).isEmpty();
    }

    @Test
    void aStaleReadMustStillReturnAWrittenValue() {
        List<String> broken = new ArrayList<>();
        ClientLaws laws = new ClientLaws((law, how) -> broken.add(law), true, true);
        ClientRequest write = new ClientRequest(new RequestId(1, 1), Word.write("a"));
        ClientRequest read = new ClientRequest(new RequestId(2, -1), Word.read());
        laws.asked(write);
        laws.answered(write, new Ledger.Count(1, "done"));
        laws.asked(read);
        laws.answered(read, new Ledger.Count(0, "nothing"));
        laws.answered(read, new Ledger.Count(1, "a"));
        assertThat(broken).isEmpty();

        laws.answered(read, new Ledger.Count(1, "b"));
        assertThat(broken).containsExactly(ClientLaws.WRITTEN);
    }
}
