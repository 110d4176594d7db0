package dev.drydock.raft;

import static dev.drydock.raft.Steps.CHECK_QUORUM;
import static dev.drydock.raft.Steps.N2;
import static dev.drydock.raft.Steps.N3;
import static dev.drydock.raft.Steps.PLAIN;
import static dev.drydock.raft.Steps.PRE_VOTE;
import static dev.drydock.raft.Steps.append;
import static dev.drydock.raft.Steps.candidate;
import static dev.drydock.raft.Steps.entry;
import static dev.drydock.raft.Steps.follower;
import static dev.drydock.raft.Steps.leader;
import static dev.drydock.raft.Steps.success;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.check.schedule.Script;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.raft.RaftMessage.AppendEntriesReply;
import dev.drydock.raft.RaftMessage.PreVote;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.RequestVoteReply;
import dev.drydock.raft.read.ReadMode;
import dev.drydock.raft.role.Follower;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** People who watch read why a node decides as it does: which facts, and which section of the paper. */
class ReasonsTest {
    private static final Odds ODDS = RaftWords.ODDS.withAdministration(12);

    static List<Path> scripts() throws IOException {
        return RaftScriptTest.scripts();
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void everyStepHasOneToThreeSentences(Path script) throws IOException {
        List<Explained.Step> steps = new ArrayList<>();
        Script.run(new RaftWords(options -> new Explained(new Raft(options), steps)), Files.readAllLines(script));

        assertThat(steps).isNotEmpty();
        assertThat(steps.stream().filter(step -> !isReadable(step.why(), 3))).isEmpty();
    }

    /** Also in states that no script reaches, and without changing anything. */
    @ParameterizedTest
    @MethodSource("options")
    void explainsWhateverHappens(RaftOptions options) {
        for (long seed = 1; seed <= 4; seed++) {
            List<Explained.Step> steps = new ArrayList<>();
            Group<RaftState, RaftMessage> watched = RaftWords.group(4, new Explained(new Raft(options), steps));
            Group<RaftState, RaftMessage> unwatched = RaftWords.group(4, new Raft(options));
            new RandomSchedule(watched, ODDS, seed).run(1_000);
            new RandomSchedule(unwatched, ODDS, seed).run(1_000);

            assertThat(steps.stream().filter(step -> !isReadable(step.why(), 6)))
                    .isEmpty();
            for (int node = 1; node <= 4; node++) {
                assertThat(watched.node(node).state())
                        .isEqualTo(unwatched.node(node).state());
            }
        }
    }

    static List<RaftOptions> options() {
        RaftOptions small = RaftOptions.DEFAULTS.withSnapshots(5, 2, 8);
        return List.of(
                PLAIN,
                small,
                small.withReads(ReadMode.LEASE),
                small.withFollowerReads(true).withMembership(MembershipChange.JOINT),
                small.withPreferredLeaders("n1"));
    }

    private static boolean isReadable(List<String> why, int most) {
        return !why.isEmpty()
                && why.size() <= most
                && why.stream().distinct().count() == why.size()
                && why.stream().allMatch(sentence -> sentence.matches("[a-z].*[^.]") && !sentence.contains("Optional"));
    }

    @Test
    void refusesItsVoteToACandidateWithAShorterLog() {
        assertThat(why(follower(2, 1, 1, 2), N2, new RequestVote(3, N2, 2, 2, false)))
                .containsExactly("refuses its vote: its log ends at 3 of term 2, n2's at 2 of term 2 (Raft §5.4.1)");
    }

    @Test
    void votesForTheLaterTermEvenIfTheLogIsShorter() {
        assertThat(why(follower(2, 1, 1, 1, 1), N2, new RequestVote(3, N2, 2, 2, false)))
                .containsExactly(
                        "votes for n2 in term 3: its log ends at 4 of term 1, n2's at 2 of term 2, and the later"
                                + " term counts more than the length (Raft §5.4.1)");
    }

    @Test
    void votesOnceInATerm() {
        RaftState voted = follower(3, 1).withTermAndVote(3, Optional.of(N3));

        assertThat(why(voted, N2, new RequestVote(3, N2, 1, 1, false)))
                .containsExactly("refuses its vote: it has voted for n3 in term 3 (Raft §5.2)");
        assertThat(why(voted, N3, new RequestVote(3, N3, 1, 1, false)))
                .containsExactly("repeats its vote for n3 in term 3 (Raft §5.2)");
        assertThat(why(voted, N2, new RequestVote(2, N2, 1, 1, false)))
                .containsExactly("refuses its vote: n2 asks in term 2, but it is in term 3 already (Raft §5.1)");
    }

    @Test
    void refusesItsVoteWhileItHearsItsLeader() {
        RaftState follower = follower(2, 1).withRole(Follower.of(N3, true));
        String heard =
                "it has heard from its leader n3 within the shortest election timeout (Raft dissertation §4.2.3)";

        assertThat(why(CHECK_QUORUM, follower, new Input.Receive<>(N2, new RequestVote(3, N2, 1, 1, false))))
                .containsExactly("refuses its vote and stays in term 2: " + heard);
        assertThat(why(PRE_VOTE, follower, new Input.Receive<>(N2, new PreVote(3, N2, 1, 1))))
                .containsExactly("would refuse its vote: " + heard);
    }

    @Test
    void namesTheVotesThatMakeALeader() {
        assertThat(why(candidate(2, 1), N3, new RequestVoteReply(2, true)).get(0))
                .isEqualTo("becomes leader of term 2: n1 and n3 voted for it, 2 of 3 (Raft §5.2)");
    }

    @Test
    void stepsDownForALaterTerm() {
        assertThat(why(leader(2, 1), N3, new RequestVoteReply(5, false)))
                .containsExactly("steps down: another node is in term 5, and it leads only term 2 (Raft §5.1)");
    }

    @Test
    void commitsAnEntryOfItsOwnTermOnly() {
        assertThat(why(leader(4, 1, 2, 4), N2, success(4, 2, 1)))
                .containsExactly(
                        "does not commit entry 2, although n1 and n2 confirmed it, 2 of 3: it is of term 2, and"
                                + " counting is only safe for entries of its own term 4 (Raft §5.4.2)");
        assertThat(why(leader(4, 1, 2, 4), N2, success(4, 3, 1)))
                .containsExactly("commits entries 1 to 3: n1 and n2 confirmed them, 2 of 3, and the last is of its own"
                        + " term 4 (Raft §5.4.2)");
    }

    @Test
    void saysWhereLogsDiffer() {
        assertThat(why(follower(3, 1, 1), N2, append(3, 5, 3, 0)))
                .contains("rejects what n2 sends after entry 5: its own log ends at 2 (Raft §5.3)");
        assertThat(why(follower(3, 1, 1), N2, append(3, 2, 2, 0)))
                .contains(
                        "rejects what n2 sends after entry 2: its own entry 2 is of term 1, n2's of term 2 (Raft §5.3)");
        assertThat(why(follower(3, 1, 1, 1), N2, append(3, 1, 1, 0, entry(2, 3))))
                .contains("deletes its entries 2 to 3, where its log differs from n2's, and appends n2's entry 2"
                        + " (Raft §5.3)");
    }

    @Test
    void skipsAWholeTermAtOnce() {
        RaftState leader = leader(8, 1, 1, 4, 4, 5);

        assertThat(why(leader, N2, new AppendEntriesReply(8, false, 0, 5, 3, 3, 1)))
                .containsExactly(
                        "goes back to entry 3 for n2, whose entry 5 is of term 3: it has none of that term, so it"
                                + " skips them all at once (Raft §5.3)");
        assertThat(why(leader, N2, new AppendEntriesReply(8, false, 0, 5, 4, 3, 1)))
                .containsExactly("goes back to entry 5 for n2, whose entry 5 is of term 4: its own last entry of that"
                        + " term is 4 (Raft §5.3)");
    }

    private static List<String> why(RaftState state, NodeId from, RaftMessage message) {
        return why(PLAIN, state, new Input.Receive<>(from, message));
    }

    private static List<String> why(RaftOptions options, RaftState state, Input<RaftMessage> input) {
        List<Explained.Step> steps = new ArrayList<>();
        new Explained(new Raft(options), steps).step(state, input, new RecordedEffects<>());
        return steps.get(0).why();
    }
}
