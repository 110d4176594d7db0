package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.raft.RaftMessage.PreVote;
import dev.drydock.raft.RaftMessage.PreVoteReply;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.RequestVoteReply;
import dev.drydock.raft.RaftRecord.TermAndVote;
import dev.drydock.raft.log.LogPosition;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.PreCandidate;
import java.util.Optional;

/** Replies to candidates: the receiver's side of RequestVote (Figure 2, §5.2, §5.4.1) and of PreVote. */
final class Voting {
    private final RaftOptions options;
    private final Transitions transitions;

    /** A reason to refuse a vote. {@link ElectionReasons#objection} puts them into words. */
    enum Objection {
        /** The node has heard from a current leader within the minimum election timeout. */
        HEARS_LEADER,
        /** The node may have forgotten a vote; see {@link Rejoining}. */
        IN_DOUBT,
        /** Reply false if term < currentTerm (§5.1). */
        OLD_TERM,
        /** Each server votes for at most one candidate in a term, first come, first served (§5.2). */
        VOTED,
        /** The candidate's log must be at least as up-to-date as the voter's (§5.4.1). */
        OLD_LOG,
        /** In a ranked election, the higher number wins among nodes with the same log. */
        OUTRANKED
    }

    Voting(RaftOptions options, Transitions transitions) {
        this.options = options;
        this.transitions = transitions;
    }

    RaftState onRequestVote(RaftState state, RequestVote request, Effects<RaftMessage> effects) {
        NodeId candidate = request.candidateId();
        LogPosition last = new LogPosition(request.lastLogIndex(), request.lastLogTerm());
        if (options.checkQuorum() && !request.leadershipTransfer() && hearsLeader(state)) {
            // Within the minimum election timeout of hearing from a current leader, do not update the term or grant the
            // vote (dissertation §4.2.3), unless the leader asked for the election (§3.10).
            effects.explain(() -> ElectionReasons.disregards(state));
            effects.send(candidate, new RequestVoteReply(state.currentTerm(), false));
            return state;
        }
        boolean newTerm = request.term() > state.currentTerm();
        RaftState voter = newTerm
                ? transitions.toFollower(Transitions.released(state), request.term(), Optional.empty(), effects)
                : state;
        if (newTerm && !(state.role() instanceof Follower)) {
            effects.explain(() -> ElectionReasons.laterTerm(state, request.term()));
        }
        Optional<Objection> objection = objection(voter, candidate, request.term(), last);
        if (objection.isEmpty()) {
            effects.explain(() -> ElectionReasons.vote(voter, candidate, last));
            return grant(voter, candidate, effects);
        }
        effects.explain(() -> "refuses its vote: "
                + ElectionReasons.objection(objection.get(), voter, candidate, request.term(), last));
        if (newTerm) {
            effects.persist(new TermAndVote(voter.currentTerm(), Optional.empty()));
        }
        effects.send(candidate, new RequestVoteReply(voter.currentTerm(), false));
        return voter;
    }

    private RaftState grant(RaftState voter, NodeId candidate, Effects<RaftMessage> effects) {
        Optional<NodeId> vote = Optional.of(candidate);
        if (voter.votedFor().equals(vote)) {
            // A repeated request. The vote may still be being written, and this reply promises it too.
            effects.awaitPersisted();
        } else {
            effects.persist(new TermAndVote(voter.currentTerm(), vote));
        }
        effects.send(candidate, new RequestVoteReply(voter.currentTerm(), true));
        // Only granting a vote resets the election timer; a request alone does not (Figure 2, "Rules for Servers").
        transitions.awaitWinner(effects);
        return voter.withTermAndVote(voter.currentTerm(), vote);
    }

    /** Replies like {@link #onRequestVote}, but changes and promises nothing (dissertation §9.6). */
    RaftState onPreVote(RaftState state, PreVote request, Effects<RaftMessage> effects) {
        NodeId candidate = request.candidateId();
        LogPosition last = new LogPosition(request.lastLogIndex(), request.lastLogTerm());
        // No pre-vote while heartbeats of a valid leader arrive (dissertation §9.6).
        Optional<Objection> objection = hearsLeader(state)
                ? Optional.of(Objection.HEARS_LEADER)
                : objection(state, candidate, request.term(), last).or(() -> outranked(state, candidate, last));
        boolean granted = objection.isEmpty();
        effects.explain(() -> ElectionReasons.preVote(objection, state, candidate, request.term(), last));
        long term = granted ? request.term() : state.currentTerm();
        effects.send(candidate, new PreVoteReply(term, granted));
        // In a ranked election, a node withdraws in favour of a better one.
        return granted && options.ranked() && state.role() instanceof PreCandidate
                ? transitions.toFollower(state, state.currentTerm(), Optional.empty(), effects)
                : state;
    }

    private Optional<Objection> outranked(RaftState voter, NodeId candidate, LogPosition last) {
        return options.ranked()
                        && voter.mayStand()
                        && voter.self().number() > candidate.number()
                        && voter.log().lastIndex() == last.index()
                        && voter.log().lastTerm() == last.term()
                ? Optional.of(Objection.OUTRANKED)
                : Optional.empty();
    }

    /** Returns the first objection to a vote in this term for a candidate whose log ends at this position. */
    private static Optional<Objection> objection(RaftState voter, NodeId candidate, long term, LogPosition last) {
        if (voter.membership().doubt().isPresent()) {
            return Optional.of(Objection.IN_DOUBT);
        }
        if (term < voter.currentTerm()) {
            return Optional.of(Objection.OLD_TERM);
        }
        boolean voted = term == voter.currentTerm() && voter.votedFor().isPresent();
        if (voted && !voter.votedFor().get().equals(candidate)) {
            return Optional.of(Objection.VOTED);
        }
        return voter.log().isNotNewerThan(last.index(), last.term())
                ? Optional.empty()
                : Optional.of(Objection.OLD_LOG);
    }

    private static boolean hearsLeader(RaftState state) {
        return switch (state.role()) {
            case Leader leader -> true;
            case Follower follower -> follower.hearsLeader();
            default -> false;
        };
    }
}
