package dev.drydock.paxos.fast;

import dev.drydock.paxos.fast.Coordinator.Leading;
import dev.drydock.paxos.fast.Coordinator.Proposal;
import dev.drydock.paxos.fast.FastMessage.Accept;
import dev.drydock.paxos.fast.FastMessage.Propose;
import dev.drydock.paxos.log.DecidedLog;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeMap;
import java.util.List;

/**
 * The coordinator's own proposals: in classic rounds, mainly to recover from collisions ("Fast Paxos", section 3.2).
 */
final class CollisionRecovery {
    private static final Value NO_OP = new Value.NoOp();

    private final Voting voting;

    CollisionRecovery(Voting voting) {
        this.voting = voting;
    }

    /** Phase 2a of a classic round: asks all acceptors, its own included, to accept a value. */
    FastState propose(FastState state, long slot, Round round, Value value, Effects<FastMessage> effects) {
        state.group().broadcast(new Accept(slot, round, value), effects);
        Leading leading = (Leading) state.coordinator();
        FastState proposing = state.with(leading.with(leading.proposals().with(slot, new Proposal(round, value))));
        if (!proposing.acceptor().mayAccept(slot, round)) {
            return proposing;
        }
        FastState accepted = voting.accept(proposing, slot, round, value, effects);
        effects.notifyPersisted(WriteToken.ofVote(slot, round));
        return accepted;
    }

    /**
     * Starts the next round if no value can be chosen in the fast round, whatever the remaining acceptors that are up
     * accept. This is coordinated recovery: the votes of the fast round serve as phase 1b of the next round.
     */
    FastState recoverFromCollision(FastState state, Leading leading, long slot, Effects<FastMessage> effects) {
        Round fast = Round.fast(leading.ballot());
        Tally tally = state.tally(slot);
        int voters = tally.voters(fast);
        if (voters < state.quorums().classic() || leading.proposals().contains(slot)) {
            return state;
        }
        int mayFollow = state.group().size() - voters;
        NodeMap<Boolean> up = leading.up();
        for (int place = 0; place < up.size(); place++) {
            mayFollow -= up.valueAt(place) || tally.has(up.nodes().get(place), fast) ? 0 : 1;
        }
        return tally.agreement(fast) + mayFollow < state.quorums().fast()
                ? recover(state, leading, slot, effects)
                : state;
    }

    private FastState recover(FastState state, Leading leading, long slot, Effects<FastMessage> effects) {
        List<Vote> votes = state.tally(slot).in(Round.fast(leading.ballot()));
        Value value = state.quorums().pick(votes).orElse(NO_OP);
        effects.explain(() -> FastReasons.recovers(slot, value, state.tally(slot), state.quorums()));
        return propose(state, slot, Round.recovery(leading.ballot()), value, effects);
    }

    /** Helps undecided slots that were already known at the last heartbeat. */
    FastState completeSlots(FastState state, Leading leading, Effects<FastMessage> effects) {
        DecidedLog decided = state.log().decided();
        FastState now = state;
        for (long slot = decided.firstUndecided(); slot <= leading.seen(); slot++) {
            if (!decided.isDecided(slot)) {
                long stuck = slot;
                effects.explain(() -> FastReasons.helps(stuck));
                now = complete(now, (Leading) now.coordinator(), slot, effects);
            }
        }
        return now;
    }

    private FastState complete(FastState state, Leading leading, long slot, Effects<FastMessage> effects) {
        Proposal proposal = leading.proposals().get(slot).orElse(null);
        if (proposal != null) {
            for (NodeId peer : state.group().peers()) {
                if (!state.tally(slot).has(peer, proposal.round())) {
                    effects.send(peer, new Accept(slot, proposal.round(), proposal.value()));
                }
            }
            return state;
        }
        List<Vote> votes = state.tally(slot).in(Round.fast(leading.ballot()));
        if (votes.size() >= state.quorums().classic()) {
            return recover(state, leading, slot, effects);
        }
        // Too few votes are known, and the proposer may have failed. The coordinator's own proposal may collide, but
        // makes all acceptors report what they have accepted.
        Value value = votes.isEmpty() ? NO_OP : votes.get(0).value();
        state.group().broadcast(new Propose(slot, value), effects);
        return voting.acceptOwn(state, slot, value, effects);
    }

    /** Returns the last slot of which this node knows anything. */
    long lastKnown(FastState state) {
        long last = state.log().decided().lastDecided();
        last = Math.max(last, state.tallies().lastKeyOr(0));
        return Math.max(last, state.acceptor().votes().lastKeyOr(0));
    }
}
