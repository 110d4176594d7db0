package dev.drydock.paxos.multi;

import dev.drydock.paxos.multi.MultiPaxosMessage.Accept;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Progress;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import java.util.List;

/**
 * Sends the leader's proposals to the acceptors: pipelined, batched when many are unanswered, and repeated when lost.
 */
final class Replication {
    private final int maxInflight;
    private final Batches batches;

    Replication(MultiPaxosOptions options) {
        this.maxInflight = options.maxInflightAccepts();
        this.batches = new Batches(options);
    }

    /** Sends every acceptor the proposals that are due to it. */
    Leader sendValues(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        return leader.withProgress(leader.progress()
                .map((peer, progress) -> sendValues(state, leader.dueTo(peer), peer, progress, false, effects)));
    }

    /**
     * Sends new proposals to an acceptor that has just replied. Heartbeats alone do not keep its window shut: if they are more
     * frequent than round trips, a small one would never open.
     */
    Leader sendValues(MultiPaxosState state, Leader leader, NodeId peer, Effects<MultiPaxosMessage> effects) {
        Progress before = leader.progressOf(peer);
        Progress sent = sendValues(state, leader.dueTo(peer), peer, before, true, effects);
        return sent.equals(before)
                ? leader
                : leader.withProgress(leader.progress().with(peer, sent));
    }

    private Progress sendValues(
            MultiPaxosState state,
            long lastSlot,
            NodeId peer,
            Progress progress,
            boolean replied,
            Effects<MultiPaxosMessage> effects) {
        Progress latest = progress.from(state.log().trimmed() + 1);
        while (latest.nextSlot() <= lastSlot && (latest.maySend(maxInflight) || (replied && latest.hasAllSent()))) {
            long first = latest.nextSlot();
            List<Value> batch = batches.of(state.log(), first, lastSlot);
            latest = latest.sentValues(first + batch.size() - 1);
            effects.send(peer, accept(state, first, batch, latest.sent()));
        }
        return latest;
    }

    /** Sends heartbeats, which report the chosen slots and whose replies reveal lost messages. */
    Leader sendHeartbeats(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        return leader.withProgress(
                leader.progress().map((peer, progress) -> sendHeartbeat(state, peer, progress, effects)));
    }

    /** Sends a heartbeat to one acceptor. */
    Progress sendHeartbeat(MultiPaxosState state, NodeId peer, Progress progress, Effects<MultiPaxosMessage> effects) {
        Progress sent = progress.sentHeartbeat();
        effects.send(peer, accept(state, progress.accepted().upTo() + 1, List.of(), sent.sent()));
        return sent;
    }

    private static Accept accept(MultiPaxosState state, long first, List<Value> values, long sequence) {
        Leader leader = (Leader) state.role();
        long repeatsFrom = Math.max(leader.firstSlot(), state.log().trimmed() + 1);
        return new Accept(state.promisedBallot(), first, values, state.decided(), repeatsFrom, sequence);
    }
}
