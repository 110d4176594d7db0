package dev.drydock.raft;

import dev.drydock.protocol.NodeId;
import dev.drydock.raft.Voting.Objection;
import dev.drydock.raft.log.LogPosition;
import dev.drydock.raft.role.Candidate;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.PreCandidate;
import java.util.Collection;
import java.util.Optional;

/** Explains elections: why a node stands, votes, refuses its vote, follows a leader or steps down. */
final class ElectionReasons {
    private ElectionReasons() {}

    /** Why a node is a follower after its start. */
    static String starts(RaftState state) {
        if (state.membership().doubt().isPresent()) {
            return "takes no part in decisions: its journal is corrupt, so it may have forgotten votes and entries";
        }
        if (!state.configuration().isVoter(state.self())) {
            return "waits until it is added to the group (Raft §6)";
        }
        return "starts as a follower"
                + (state.currentTerm() == 0
                        ? ", and waits for a leader"
                        : " with what its disk holds: term " + state.currentTerm()
                                + state.votedFor()
                                        .map(vote -> ", its vote for " + vote)
                                        .orElse("")
                                + " and a log that "
                                + end(state.log().lastIndex(), state.log().lastTerm()))
                + " (Raft §5.2)";
    }

    /** Why a node asks for pre-votes. */
    static String asksFirst(RaftState state) {
        return "asks whether it could win an election in term " + (state.currentTerm() + 1) + ": "
                + (state.role() instanceof Follower
                        ? "it has not heard from a leader for an election timeout"
                        : "there is still no leader after another election timeout")
                + " (Raft dissertation §9.6)";
    }

    /** Why a node becomes a candidate. */
    static String stands(RaftState state, boolean leadershipTransfer) {
        String election = " an election in term " + (state.currentTerm() + 1) + " and votes for itself";
        if (leadershipTransfer) {
            return "starts" + election + ": its leader asks it to take over (Raft dissertation §3.10)";
        }
        return switch (state.role()) {
            case PreCandidate asked -> "starts" + election + " (Raft §5.2)";
            case Candidate candidate ->
                "starts" + election + ": nobody has won term " + state.currentTerm()
                        + " within its election timeout (Raft §5.2)";
            default -> "starts" + election + ": it has not heard from a leader for an election timeout (Raft §5.2)";
        };
    }

    /** Why a node may not start an election. */
    static String barred(RaftState state) {
        return state.membership().doubt().isPresent()
                ? "its journal was corrupt, and the others must demote it first"
                : "it is not a voting member (Raft §6)";
    }

    /** What became of the votes so far. */
    static String counts(RaftState state, Collection<NodeId> votes) {
        String share = Reasons.share(state.configuration(), votes::contains, "voted for it");
        return (state.configuration().isQuorum(votes::contains)
                        ? "becomes leader of term " + state.currentTerm() + ": " + share
                        : "needs more votes: " + Reasons.tooFew(share))
                + " (Raft §5.2)";
    }

    /** What became of the question who would vote. */
    static String countsPreVotes(RaftState state, Collection<NodeId> votes) {
        String share = Reasons.share(state.configuration(), votes::contains, "would vote for it");
        return (state.configuration().isQuorum(votes::contains)
                        ? "can win an election: " + share
                        : "must hear from more nodes: " + Reasons.tooFew(share))
                + " (Raft dissertation §9.6)";
    }

    /** Why a reply to RequestVote or PreVote does not help. */
    static String noVote(RaftState state, NodeId from, boolean granted) {
        return switch (state.role()) {
            case Leader leader -> "needs no more votes: it leads term " + state.currentTerm() + " already";
            case Follower follower -> "needs no more votes: its election is over";
            default ->
                granted
                        ? "has nothing to do: it asked this before its present election"
                        : "does not get the vote of " + from + " and waits for others (Raft §5.2)";
        };
    }

    /** Why a node votes for a candidate whose log ends at this position. */
    static String vote(RaftState voter, NodeId candidate, LogPosition last) {
        return voter.votedFor().isPresent()
                ? "repeats its vote for " + candidate + " in term " + voter.currentTerm() + " (Raft §5.2)"
                : "votes for " + candidate + " in term " + voter.currentTerm() + ": " + logs(voter, candidate, last)
                        + " (Raft §5.4.1)";
    }

    /** Why a node would vote for a candidate, or refuse its vote. */
    static String preVote(
            Optional<Objection> objection, RaftState voter, NodeId candidate, long term, LogPosition last) {
        return objection
                .map(present -> "would refuse its vote: " + objection(present, voter, candidate, term, last))
                .orElseGet(() -> "would vote for " + candidate + " in term " + term + ": "
                        + logs(voter, candidate, last) + " (Raft dissertation §9.6)");
    }

    /** Why a node neither votes nor enters a candidate's term. */
    static String disregards(RaftState voter) {
        return "refuses its vote and stays in term " + voter.currentTerm() + ": " + hearsLeader(voter);
    }

    /** Puts an objection to a vote into words. */
    static String objection(Objection objection, RaftState voter, NodeId candidate, long term, LogPosition last) {
        return switch (objection) {
            case HEARS_LEADER -> hearsLeader(voter);
            case IN_DOUBT -> "its journal was corrupt, so it may have forgotten another vote";
            case OLD_TERM ->
                candidate + " asks in term " + term + ", but it is in term " + voter.currentTerm()
                        + " already (Raft §5.1)";
            case VOTED -> {
                NodeId vote = voter.votedFor().orElseThrow();
                yield "it has voted for " + (vote.equals(voter.self()) ? "itself" : vote) + " in term " + term
                        + " (Raft §5.2)";
            }
            case OUTRANKED -> "it has the same log as " + candidate + " and a higher number, so it stands itself";
            case OLD_LOG -> logs(voter, candidate, last) + " (Raft §5.4.1)";
        };
    }

    private static String hearsLeader(RaftState state) {
        String why = switch (state.role()) {
            case Leader leader -> "it leads term " + state.currentTerm();
            case Follower follower
            when follower.leader().isPresent() ->
                "it has heard from its leader " + follower.leader().get() + " within the shortest election timeout";
            default -> "it has just started, and may have heard from a leader shortly before";
        };
        return why + " (Raft dissertation §4.2.3)";
    }

    /** Compares the ends of a voter's and a candidate's log, which decide between them. */
    private static String logs(RaftState voter, NodeId candidate, LogPosition last) {
        long index = voter.log().lastIndex();
        long term = voter.log().lastTerm();
        if (index == last.index() && term == last.term()) {
            return index == 0 ? "both logs are empty" : "both logs end at " + index + " of term " + term;
        }
        boolean termDecides = index > last.index() ? last.term() > term : index < last.index() && last.term() < term;
        return "its log " + end(index, term) + ", " + candidate + "'s "
                + (last.index() == 0 ? "is empty" : "at " + last.index() + " of term " + last.term())
                + (termDecides ? ", and the later term counts more than the length" : "");
    }

    private static String end(long index, long term) {
        return index == 0 ? "is empty" : "ends at " + index + " of term " + term;
    }

    /** What a node does when it hears of a later term. */
    static String laterTerm(RaftState state, long term) {
        return switch (state.role()) {
            case Leader leader ->
                "steps down: another node is in term " + term + ", and it leads only term " + state.currentTerm()
                        + " (Raft §5.1)";
            case Follower follower -> "enters term " + term + ", as another node is in it already (Raft §5.1)";
            default -> "gives up its election: another node is in term " + term + " already (Raft §5.1)";
        };
    }

    /** Why a node begins to follow a leader. */
    static String follows(RaftState state, long term, NodeId leader) {
        return switch (state.role()) {
            case Leader led ->
                "steps down and follows " + leader + ", which leads term " + term + ", later than its own term "
                        + state.currentTerm() + " (Raft §5.1)";
            case Follower follower -> "follows " + leader + ", the leader of term " + term + " (Raft §5.2)";
            default -> "gives up its election and follows " + leader + ", the leader of term " + term + " (Raft §5.2)";
        };
    }
}
