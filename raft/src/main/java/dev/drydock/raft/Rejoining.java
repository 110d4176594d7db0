package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.raft.RaftMessage.FollowerReply;
import dev.drydock.raft.RaftRecord.DoubtChanged;
import dev.drydock.raft.RaftRecord.TermAndVote;
import dev.drydock.raft.membership.Doubt;
import dev.drydock.raft.membership.Watch;
import dev.drydock.raft.role.Leader;
import java.util.Optional;

/**
 * Lets a node rejoin after its journal was found corrupt. It may have forgotten votes and entries that it had
 * acknowledged. The paper does not cover this case; it relies on persistent state.
 *
 * <ol>
 *   <li>The node, X, is in doubt, and persists this before it does anything else. It gives its doubt a mark that no
 *     earlier doubt had. While in doubt it neither votes nor starts elections. It reports its doubt in every reply to
 *     the leader, and the leader does not count these replies for commitment, reads or check-quorum.
 *   <li>The leader demotes X to a learner, in a configuration that carries X's mark. This configuration is committed
 *     without X.
 *   <li>X receives the log like any learner. Once it learns that a configuration with its mark is committed, it is no
 *     longer in doubt. The leader then promotes it, like any learner that has caught up.
 * </ol>
 *
 * <p>Why this is safe. Let D be the log entry that demotes X, committed in term T by a majority M of the voters without
 * X. The mark proves that D was created after X's journal was damaged.
 *
 * <ul>
 *   <li><em>Forgotten entries.</em> Let an entry be committed by a quorum Q that includes X's forgotten
 *     acknowledgement. Until D is in use X does not vote, so every majority that elects a leader meets Q in a node
 *     other than X, which has the entry. With D in use the majorities are those of the voters without X, and each of
 *     them also meets Q in a node other than X, since D changes one voter only. If several nodes are in doubt they are
 *     demoted one after the other, and each commit brings all earlier entries to a majority that counts none of them.
 *     (With joint consensus: a majority of the old voters in which X does not count is no smaller.)
 *   <li><em>A forgotten vote for a candidate C in a term above T.</em> C requested the vote before D was created. To
 *     win, C would need the vote of a node in M. If that node voted for C before it acknowledged D, it was in a later
 *     term by then and could not have acknowledged D in term T. If it is asked after it acknowledged D, its log is
 *     newer than C's, whose last entry is older than D. So C cannot win, and X may vote in that term again.
 *   <li><em>A forgotten vote in term T or below.</em> When X leaves doubt, its term is at least T, and it treats its
 *     vote in that term as given to the leader, which has already won the term.
 *   <li><em>A forgotten term.</em> X may acknowledge entries of a leader that it had helped to depose. None of this
 *     counts before D is committed, and a leader that a majority has deposed cannot commit D.
 *   <li><em>Another corruption.</em> X takes another mark. The log that it receives again contains the demotions and
 *       promotions of the first time, but they carry the old mark and prove nothing.
 * </ul>
 *
 * <p>The mark is a nonce from X's driver. X cannot derive one itself: its clock may repeat a reading, and a position in
 * the leader's log or messages would not do, because an old message may arrive again after the next corruption.
 *
 * <p>If half of the voters or more are in doubt, no leader can be elected. This is intended: entries that they
 * acknowledged may be lost.
 */
final class Rejoining {
    private Rejoining() {}

    /** Persists the doubt when a node starts with a corrupt journal, before it can promise anything. */
    static RaftState enterDoubt(RaftState state, Effects<RaftMessage> effects) {
        effects.persist(new DoubtChanged(Optional.of(Doubt.UNMARKED)));
        effects.note(new Note.Remark("the journal of " + state.self()
                + " is corrupt: votes or log entries that it had acknowledged may be missing; it takes no part in"
                + " decisions until the others have demoted it to a learner"));
        return with(state, Optional.of(Doubt.UNMARKED));
    }

    /** Draws a nonce for the doubt's mark, if it has none yet. For every start in doubt. */
    static void requestMark(RaftState state, Effects<RaftMessage> effects) {
        if (state.membership().doubt().equals(Optional.of(Doubt.UNMARKED))) {
            effects.drawNonce();
        }
    }

    /**
     * Sets the doubt's mark. If a crash loses it, the next start chooses another; nothing has relied on the lost one.
     */
    static RaftState onNonce(RaftState state, long nonce, Effects<RaftMessage> effects) {
        if (!state.membership().doubt().equals(Optional.of(Doubt.UNMARKED))) {
            effects.explain(() -> "no longer needs its clock: it has stepped down");
            return state;
        }
        effects.explain(() -> "marks its doubt with a new number, so that the others can tell it from an earlier one");
        Optional<Doubt> marked = Optional.of(Doubt.marked(nonce));
        effects.persist(new DoubtChanged(marked));
        return with(state, marked);
    }

    /** Ends the doubt once a configuration with its mark is committed. */
    static RaftState onCommitted(RaftState state, Effects<RaftMessage> effects) {
        Optional<Doubt> doubt = state.membership().doubt();
        boolean answered = doubt.isPresent()
                && doubt.get().isAnsweredBy(state.membership().configurations().at(state.commitIndex()), state.self());
        if (!answered) {
            return state;
        }
        effects.explain(() -> "may be relied on again: a majority of the others has committed that it is a learner");
        Optional<NodeId> vote = state.votedFor().or(state.role()::leaderHint);
        effects.persist(new TermAndVote(state.currentTerm(), vote));
        effects.persist(new DoubtChanged(Optional.empty()));
        effects.note(new Note.Remark(state.self() + " has been demoted and may be relied on again"));
        return with(state.withTermAndVote(state.currentTerm(), vote), Optional.empty());
    }

    /** Explains in the trace why this node does not start an election after an election timeout. */
    static RaftState waitForLeader(RaftState state, Effects<RaftMessage> effects) {
        if (state.membership().doubt().isPresent()) {
            effects.note(new Note.Remark(state.self() + " hears no leader, and may neither vote nor stand: its journal"
                    + " was corrupt, and a majority of the others must demote it first"));
        }
        return state;
    }

    private static RaftState with(RaftState state, Optional<Doubt> doubt) {
        return state.withMembership(state.membership().withDoubt(doubt));
    }

    /**
     * Whether a reply may have been sent before the node's journal was damaged, though the leader already knows of the
     * damage.
     */
    static boolean isOutdated(Leader leader, NodeId from, FollowerReply reply) {
        return reply.doubt().isEmpty()
                && leader.tasks().doubts(from)
                && reply.sequence() <= leader.tasks().watch(from).orElseThrow().heardAt();
    }

    /**
     * Updates the leader's knowledge of the sender's doubt. A node in doubt may have lost entries that it had
     * acknowledged.
     */
    static Leader updateDoubt(
            Leader leader, NodeId from, FollowerReply reply, long lastIndex, Effects<RaftMessage> effects) {
        if (reply.doubt().isEmpty() && leader.tasks().isIdle()) {
            return leader;
        }
        Watch watch = leader.tasks().watch(from).orElse(Watch.of(from));
        if (watch.doubt().equals(reply.doubt())) {
            return leader;
        }
        effects.explain(() -> reply.doubt().isEmpty()
                ? "counts the replies of " + from + " again"
                : "does not count the replies of " + from
                        + ": its journal was corrupt, so it may have forgotten entries");
        long latest = leader.progress().get(from).orElseThrow().sent();
        Leader updated = leader.withTasks(leader.tasks().with(watch.withDoubt(reply.doubt(), latest)));
        return reply.doubt().isEmpty()
                ? updated
                : updated.withProgress(updated.progress()
                        .with(from, updated.progress().get(from).orElseThrow().forgotten(lastIndex)));
    }
}
