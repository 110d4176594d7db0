package dev.drydock.paxos.fast;

import dev.drydock.paxos.fast.Coordinator.Leading;
import dev.drydock.paxos.log.Decision;
import dev.drydock.paxos.log.LogKeeper;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.CommitCounts;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;

/**
 * The learners. Acceptors inform two nodes: the one that proposed the value, so that it can answer its client two
 * message delays after the proposal, and the coordinator, which informs all others and detects collisions.
 */
final class Learning {
    private final LogKeeper<FastMessage> keeper;
    private final CollisionRecovery collisionRecovery;

    Learning(LogKeeper<FastMessage> keeper, CollisionRecovery collisionRecovery) {
        this.keeper = keeper;
        this.collisionRecovery = collisionRecovery;
    }

    /** Counts a vote of this node's own acceptor, which is durable. */
    FastState onPersistedVote(FastState state, long token, Effects<FastMessage> effects) {
        long slot = WriteToken.slot(token);
        Vote vote = state.acceptor().vote(slot).orElse(null);
        return vote != null && token == WriteToken.ofVote(slot, vote.round())
                ? onAccepted(state, state.group().self(), slot, vote, effects)
                : state;
    }

    /** Counts an acceptor's vote. It may choose the value, or reveal a collision. */
    FastState onAccepted(FastState state, NodeId from, long slot, Vote vote, Effects<FastMessage> effects) {
        if (state.log().decided().isDecided(slot)) {
            effects.explain(() -> FastReasons.needsNoVote(slot));
            return state;
        }
        Tally tally = state.tally(slot).with(from, vote);
        FastState counted = state.withTallies(state.tallies().with(slot, tally));
        if (tally.chooses(vote, state.quorums())) {
            Value chosen = vote.value();
            effects.explain(() -> FastReasons.isChosen(slot, tally, chosen));
            return decide(counted, new Decision(slot, chosen), vote.round(), effects);
        }
        effects.explain(() -> FastReasons.countsVote(slot, tally, vote, state.quorums()));
        return counted.coordinator() instanceof Leading leading && vote.round().equals(Round.fast(leading.ballot()))
                ? collisionRecovery.recoverFromCollision(counted, leading, slot, effects)
                : counted;
    }

    private FastState decide(FastState state, Decision decision, Round round, Effects<FastMessage> effects) {
        if (state.coordinator() instanceof Leading) {
            effects.count(round.isFast() ? CommitCounts.FAST : CommitCounts.SLOW, 1);
            state.group().broadcast(keeper.message(decision), effects);
        }
        return state.with(keeper.decide(state.log(), decision, effects));
    }
}
