package dev.drydock.paxos.fast;

import dev.drydock.paxos.fast.FastMessage.Accepted;
import dev.drydock.paxos.fast.FastMessage.Prepare;
import dev.drydock.paxos.fast.FastMessage.Promise;
import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;

/**
 * The records that messages and counted votes must wait for. Proposals leave while their sender writes its own vote, and
 * a refusal promises nothing.
 */
final class DurableClaims implements DurabilityInvariant<FastState> {
    @Override
    public boolean makesClaim(Message message) {
        return message instanceof Accepted || message instanceof Promise || message instanceof Prepare;
    }

    @Override
    public boolean reliesOn(Message message, JournalRecord record) {
        return message instanceof Accepted reply
                ? record instanceof FastRecord.AcceptedVote saved && saved.slot() == reply.slot()
                : record instanceof FastRecord.PromisedBallot;
    }

    @Override
    public boolean counts(FastState state, JournalRecord record) {
        NodeId self = state.group().self();
        return record instanceof FastRecord.AcceptedVote saved
                ? state.tally(saved.slot()).has(self, saved.vote().round())
                : record instanceof FastRecord.PromisedBallot
                        && state.coordinator() instanceof Coordinator.Preparing preparing
                        && preparing.has(self);
    }
}
