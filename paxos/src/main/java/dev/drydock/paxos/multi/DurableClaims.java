package dev.drydock.paxos.multi;

import dev.drydock.paxos.multi.MultiPaxosMessage.Accepted;
import dev.drydock.paxos.multi.MultiPaxosMessage.Prepare;
import dev.drydock.paxos.multi.MultiPaxosMessage.Promise;
import dev.drydock.paxos.multi.MultiPaxosRecord.AcceptedValues;
import dev.drydock.paxos.multi.MultiPaxosRecord.Promised;
import dev.drydock.paxos.multi.role.Candidate;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;

/**
 * The records that messages and counted votes must wait for. The leader sends an Accept while it writes its own
 * acceptance. Other messages state facts that no crash undoes.
 */
final class DurableClaims implements DurabilityInvariant<MultiPaxosState> {
    @Override
    public boolean makesClaim(Message message) {
        return message instanceof Accepted || message instanceof Promise || message instanceof Prepare;
    }

    /** An acceptor's reply vouches for its promise, its acceptances and the changes of members that it knows. */
    @Override
    public boolean reliesOn(Message message, JournalRecord record) {
        return !(message instanceof Prepare) || record instanceof Promised;
    }

    @Override
    public boolean counts(MultiPaxosState state, JournalRecord record) {
        return switch (state.role()) {
            case Leader leader -> record instanceof AcceptedValues saved && saved.firstSlot() <= leader.durableSlot();
            case Candidate candidate ->
                record instanceof Promised && candidate.phase1().promises().contains(state.self());
            default -> false;
        };
    }
}
