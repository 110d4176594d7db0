package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WriteToken;
import dev.drydock.raft.RaftMessage.PreVote;
import dev.drydock.raft.RaftMessage.PreVoteReply;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.RequestVoteReply;
import dev.drydock.raft.RaftMessage.TimeoutNow;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.role.Candidate;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.PreCandidate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Elections from the candidate's side (§5.2): RequestVote, and PreVote before it. */
final class Elections {
    /** As TCP's first retransmission. */
    private static final long REPEAT_NANOS = 200_000_000;

    private final RaftOptions options;
    private final Transitions transitions;
    private final Replication replication;
    private final PermanentLearners permanent;

    Elections(RaftOptions options, Transitions transitions, Replication replication) {
        this.options = options;
        this.transitions = transitions;
        this.replication = replication;
        this.permanent = PermanentLearners.of(options);
    }

    /** If the election timeout elapses, start a new election (§5.2), with pre-vote only if it could be won. */
    RaftState onElectionTimeout(RaftState state, Effects<RaftMessage> effects) {
        if (state.role() instanceof Follower follower && follower.hearsLeader()) {
            return transitions.awaitRandomPart(state, effects);
        }
        if (!state.mayStand()) {
            effects.explain(() -> "starts no election: " + ElectionReasons.barred(state));
            return Rejoining.waitForLeader(
                    transitions.toFollower(state, state.currentTerm(), Optional.empty(), effects), effects);
        }
        return options.preVote() || options.ranked()
                ? startPreVote(state, effects)
                : startElection(state, false, effects);
    }

    /**
     * Takes over at the leader's request: starts an election at once, without pre-vote, and marks its requests as a
     * transfer (dissertation §3.10, §4.2.3).
     */
    RaftState onTimeoutNow(RaftState state, NodeId from, TimeoutNow request, Effects<RaftMessage> effects) {
        boolean fromLeader =
                state.role() instanceof Follower follower && follower.leader().equals(Optional.of(from));
        if (fromLeader && request.term() == state.currentTerm() && state.mayStand()) {
            return startElection(state, true, effects);
        }
        effects.explain(() -> "does not take over: "
                + (fromLeader && request.term() == state.currentTerm()
                        ? ElectionReasons.barred(state)
                        : from + " is not its leader now"));
        return state;
    }

    /** Asks every other node whether it would vote for this one in the next term (dissertation §9.6). */
    private RaftState startPreVote(RaftState state, Effects<RaftMessage> effects) {
        effects.explain(() -> ElectionReasons.asksFirst(state));
        RaftState asking = transitions.toPreCandidate(state, effects);
        Log log = asking.log();
        for (NodeId peer : electorate(asking)) {
            effects.send(peer, new PreVote(asking.currentTerm() + 1, asking.self(), log.lastIndex(), log.lastTerm()));
        }
        return standIfWanted(asking, (PreCandidate) asking.role(), effects);
    }

    /** Votes for itself, durably, and only then sends RequestVote to all other servers (§5.2). */
    private RaftState startElection(RaftState state, boolean leadershipTransfer, Effects<RaftMessage> effects) {
        effects.explain(() -> ElectionReasons.stands(state, leadershipTransfer));
        RaftState standing = transitions.toCandidate(state, effects);
        requestVotes(standing, leadershipTransfer, effects);
        return standing;
    }

    /** Asks again within the same term, so that a lost message does not cost a whole timeout. */
    RaftState repeatRequests(RaftState standing, Effects<RaftMessage> effects) {
        effects.explain(() -> "asks again for votes in term " + standing.currentTerm() + ": a message may be lost");
        effects.awaitPersisted();
        requestVotes(standing, false, effects);
        return standing;
    }

    private void requestVotes(RaftState standing, boolean leadershipTransfer, Effects<RaftMessage> effects) {
        if (options.servesOnlyInQuorum()) {
            effects.setTimer(RaftTimer.HEARTBEAT, REPEAT_NANOS, REPEAT_NANOS);
        }
        Log log = standing.log();
        for (NodeId peer : electorate(standing)) {
            effects.send(
                    peer,
                    new RequestVote(
                            standing.currentTerm(),
                            standing.self(),
                            log.lastIndex(),
                            log.lastTerm(),
                            leadershipTransfer));
        }
    }

    /** Returns the other nodes, without permanent learners. */
    private List<NodeId> electorate(RaftState state) {
        List<NodeId> peers = new ArrayList<>(state.configuration().peersOf(state.self()));
        peers.removeIf(peer -> permanent.has(state.configuration(), peer));
        return peers;
    }

    /** The candidate's vote for itself is durable. */
    RaftState onPersisted(RaftState state, Candidate candidate, long token, Effects<RaftMessage> effects) {
        if (WriteToken.term(token) != state.currentTerm()) {
            effects.explain(() -> Reasons.lateWrite(state, token));
            return state;
        }
        return countVote(state, candidate, state.self(), effects);
    }

    RaftState onPreVoteReply(RaftState state, NodeId from, PreVoteReply reply, Effects<RaftMessage> effects) {
        if (!reply.voteGranted() && reply.term() > state.currentTerm()) {
            return transitions.adoptTerm(state, reply.term(), effects);
        }
        if (reply.voteGranted()
                && state.role() instanceof PreCandidate candidate
                && reply.term() == state.currentTerm() + 1) {
            PreCandidate counted = candidate.with(from);
            effects.explain(() -> ElectionReasons.countsPreVotes(state, counted.votes()));
            return standIfWanted(state.withRole(counted), counted, effects);
        }
        effects.explain(() -> ElectionReasons.noVote(state, from, reply.voteGranted()));
        return state;
    }

    RaftState onRequestVoteReply(RaftState state, NodeId from, RequestVoteReply reply, Effects<RaftMessage> effects) {
        if (reply.term() > state.currentTerm()) {
            return transitions.adoptTerm(state, reply.term(), effects);
        }
        if (reply.voteGranted() && state.role() instanceof Candidate candidate && reply.term() == state.currentTerm()) {
            return countVote(state, candidate, from, effects);
        }
        effects.explain(() -> ElectionReasons.noVote(state, from, reply.voteGranted()));
        return state;
    }

    private RaftState standIfWanted(RaftState state, PreCandidate candidate, Effects<RaftMessage> effects) {
        return state.configuration().isQuorum(node -> candidate.votes().contains(node))
                ? startElection(state, false, effects)
                : state;
    }

    /** If votes are received from a majority of servers: become leader (§5.2). */
    private RaftState countVote(RaftState state, Candidate candidate, NodeId voter, Effects<RaftMessage> effects) {
        Candidate counted = candidate.with(voter);
        RaftState standing = state.withRole(counted);
        effects.explain(() -> ElectionReasons.counts(state, counted.votes()));
        return state.configuration().isQuorum(node -> counted.votes().contains(node))
                ? replication.lead(standing, effects)
                : standing;
    }
}
