package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.multi.MultiPaxosMessage.Nack;
import dev.drydock.paxos.multi.MultiPaxosMessage.Prepare;
import dev.drydock.paxos.multi.MultiPaxosMessage.Promise;
import dev.drydock.paxos.multi.MultiPaxosMessage.TakeOver;
import dev.drydock.paxos.multi.MultiPaxosRecord.Promised;
import dev.drydock.paxos.multi.log.Acceptance;
import dev.drydock.paxos.multi.role.Candidate;
import dev.drydock.paxos.multi.role.Follower;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Phase1;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.WriteToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The candidate: phase 1, once for all slots ("Paxos Made Simple", section 3). Any node can win, even one that lacks
 * many chosen values. It learns some of them from the promises and fetches the rest before it leads (Howard and
 * Mortier, "Paxos vs Raft", 2020, section 4). There is no pre-vote, as the papers have none; instead, a candidate
 * without replies repeats its ballot.
 */
final class Campaigns {
    private final QuorumSystem quorums;
    private final Transitions transitions;
    private final Learner learner;
    private final Leading leading;

    Campaigns(MultiPaxosOptions options, Transitions transitions, Learner learner, Leading leading) {
        this.quorums = options.quorums();
        this.transitions = transitions;
        this.learner = learner;
        this.leading = leading;
    }

    /** Starts phase 1 if no leader was heard from for a leader timeout. A candidate checks its progress instead. */
    MultiPaxosState onLeaderTimeout(MultiPaxosState state, Effects<MultiPaxosMessage> effects) {
        return switch (state.role()) {
            case Follower follower when !follower.acceptor() -> askNextAcceptor(state, follower, effects);
            case Follower follower
            when LeaseGrants.isHeldAgainst(state, state.self().number()) -> {
                effects.explain(MultiPaxosReasons::leaseHolds);
                transitions.restartLeaderTimer(effects);
                yield state;
            }
            case Follower follower -> startPhase1(state, Ballot.NONE, effects);
            case Candidate candidate -> checkCampaign(state, candidate, effects);
            case Leader leader -> state;
        };
    }

    /**
     * Asks the known acceptors, one after the other, for chosen values. For a node that is only a learner as far as it
     * knows. It may have been added to the group after which none of the old acceptors remained to inform it.
     */
    private MultiPaxosState askNextAcceptor(
            MultiPaxosState state, Follower follower, Effects<MultiPaxosMessage> effects) {
        List<NodeId> others = state.configurations().others(state.self());
        if (!others.isEmpty()) {
            NodeId next = others.get(follower.asked() % others.size());
            effects.explain(() -> MultiPaxosReasons.asksNext(next));
            learner.ask(state, next, effects);
        }
        giveUpHandover(state, effects);
        transitions.restartLeaderTimer(effects);
        return state.withRole(follower.handingOver(Optional.empty()).askedAgain());
    }

    /**
     * Repeats the candidate's ballot if it gets no replies, so that a partitioned node does not return with an ever
     * higher ballot. Starts a new ballot if acceptors have promised but do not send the chosen values that they know.
     */
    private MultiPaxosState checkCampaign(
            MultiPaxosState state, Candidate candidate, Effects<MultiPaxosMessage> effects) {
        boolean stuck = state.decided() < candidate.phase1().decided() && state.decided() == candidate.decidedBefore();
        if (stuck) {
            return startPhase1(state, candidate.takesOver(), effects);
        }
        effects.explain(() -> MultiPaxosReasons.keepsBallot(state));
        transitions.restartLeaderTimer(effects);
        return state.withRole(new Candidate(candidate.phase1(), candidate.takesOver(), state.decided()));
    }

    /** Starts phase 1 at once, at the request of the leader of the promised ballot. */
    MultiPaxosState onTakeOver(
            MultiPaxosState state, NodeId from, TakeOver request, Effects<MultiPaxosMessage> effects) {
        boolean mayLead = state.role() instanceof Follower follower
                && follower.acceptor()
                && request.ballot().equals(state.promisedBallot())
                && request.ballot().proposer() == from.number();
        if (mayLead) {
            return startPhase1(state, request.ballot(), effects);
        }
        effects.explain(() -> MultiPaxosReasons.doesNotTakeOver(request.ballot()));
        return state;
    }

    /**
     * A proposer selects a proposal number n and sends a prepare request with number n to the acceptors (phase 1a),
     * here for all slots from the first that it does not know to be chosen. Its own promise counts once it is durable,
     * and no request is sent before that, since a ballot must not be used again after a crash.
     */
    private MultiPaxosState startPhase1(MultiPaxosState state, Ballot takesOver, Effects<MultiPaxosMessage> effects) {
        giveUpHandover(state, effects);
        long round =
                Math.max(state.promisedBallot().round(), state.highestBallot().round()) + 1;
        MultiPaxosState standing = state.withPromised(Ballot.of(round, state.self()));
        effects.explain(() -> MultiPaxosReasons.campaigns(standing, takesOver));
        effects.persist(new Promised(standing.promisedBallot()));
        effects.notifyPersisted(WriteToken.ofVote(round));
        transitions.restartLeaderTimer(effects);
        transitions.restartHeartbeatTimer(effects);
        Candidate candidate = new Candidate(Phase1.begun(), takesOver, state.decided());
        MultiPaxosState asked = transitions.become(state, standing, candidate, effects);
        prepare(asked, candidate.phase1(), takesOver, effects);
        return asked;
    }

    /**
     * Reports a failed leadership transfer to the operator. This node asked another to take over, and has not heard
     * from a new leader since.
     */
    private static void giveUpHandover(MultiPaxosState state, Effects<MultiPaxosMessage> effects) {
        state.role()
                .handingOver()
                .ifPresent(handover -> handover.request()
                        .ifPresent(id -> effects.reply(id, new Reply.Refused(handover.to() + " has not taken over"))));
    }

    /** Sends Prepare to every acceptor of the next and later slots that has not promised yet. */
    static void prepare(MultiPaxosState state, Phase1 phase1, Ballot takesOver, Effects<MultiPaxosMessage> effects) {
        for (NodeId acceptor : state.configurations().others(state.self())) {
            if (!phase1.promises().contains(acceptor)) {
                effects.send(acceptor, new Prepare(state.promisedBallot(), state.decided() + 1, takesOver));
            }
        }
    }

    /** Counts the candidate's own promise, which is durable. */
    MultiPaxosState onPersisted(
            MultiPaxosState state, Candidate candidate, long token, Effects<MultiPaxosMessage> effects) {
        if (token != WriteToken.ofVote(state.promisedBallot().round())) {
            return state;
        }
        List<Acceptance> own = new ArrayList<>();
        state.log().open().forEach((slot, proposal) -> own.add(new Acceptance(slot, proposal)));
        return advance(state.withRole(candidate.with(candidate.phase1().with(state.self(), 0, own))), effects);
    }

    /** Counts a promise, and learns the chosen values in it. */
    MultiPaxosState onPromise(MultiPaxosState state, NodeId from, Promise promise, Effects<MultiPaxosMessage> effects) {
        if (!promise.ballot().equals(state.promisedBallot()) || state.role() instanceof Follower) {
            effects.explain(() -> MultiPaxosReasons.needsNoPromise(promise.ballot()));
            return state;
        }
        MultiPaxosState learned = learner.learn(state, promise.firstSlot(), promise.chosen(), effects);
        if (learned.decided() < promise.decided()) {
            learner.ask(learned, from, effects);
        }
        return switch (learned.role()) {
            case Candidate candidate ->
                advance(
                        learned.withRole(
                                candidate.with(candidate.phase1().with(from, promise.decided(), promise.accepted()))),
                        effects);
            case Leader leader -> {
                effects.explain(() -> LeaderReasons.needsNoPromise(state, from));
                yield leading.onPromise(learned, leader, from, promise, effects);
            }
            // The node learned that it has been removed from the acceptors.
            case Follower follower -> learned;
        };
    }

    /**
     * Becomes leader once a phase-1 quorum has promised and this node has every chosen value that any of them knows.
     */
    MultiPaxosState advance(MultiPaxosState state, Effects<MultiPaxosMessage> effects) {
        if (!(state.role() instanceof Candidate candidate)) {
            return state;
        }
        boolean promised = candidate.phase1().covers(state.configurations(), quorums);
        if (promised && candidate.phase1().decided() <= state.decided()) {
            return leading.begin(state, candidate.phase1(), effects);
        }
        effects.explain(() -> MultiPaxosReasons.isCandidate(state, candidate, promised));
        return state;
    }

    /** Repeats Prepare to the acceptors that have not replied. */
    MultiPaxosState onHeartbeatTimeout(MultiPaxosState state, Candidate candidate, Effects<MultiPaxosMessage> effects) {
        effects.explain(() -> MultiPaxosReasons.asksAgain(state));
        transitions.restartHeartbeatTimer(effects);
        effects.awaitPersisted();
        prepare(state, candidate.phase1(), candidate.takesOver(), effects);
        if (state.decided() < candidate.phase1().decided()) {
            learner.ask(state, candidate.phase1().source().orElseThrow(), effects);
        }
        return state;
    }

    /**
     * Abandons the ballot because a higher one has been promised, and waits a timeout to let the other candidate
     * finish.
     */
    MultiPaxosState onNack(MultiPaxosState state, NodeId from, Nack nack, Effects<MultiPaxosMessage> effects) {
        MultiPaxosState heard = state.withHeard(nack.promised());
        boolean concerned = nack.ballot().equals(state.promisedBallot())
                && nack.promised().isAfter(state.promisedBallot())
                && !(state.role() instanceof Follower);
        effects.explain(() -> MultiPaxosReasons.isRefused(nack, from, concerned));
        return concerned ? transitions.toFollower(state, heard, effects) : heard;
    }
}
