package dev.drydock.paxos.synod;

import dev.drydock.paxos.synod.SynodMessage.Accept;
import dev.drydock.paxos.synod.SynodMessage.Accepted;
import dev.drydock.paxos.synod.SynodMessage.Promise;
import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;

/**
 * The records that messages and counted votes must wait for. Prepare may leave before the proposer's own promise is
 * durable. After a crash the ballot may be prepared again, but a promise is complete for its one slot, and nothing was
 * proposed in the ballot.
 */
final class DurableClaims implements DurabilityInvariant<SynodState> {
    @Override
    public boolean makesClaim(Message message) {
        return message instanceof Promise || message instanceof Accept || message instanceof Accepted;
    }

    @Override
    public boolean reliesOn(Message message, JournalRecord record) {
        return switch (message) {
            case Promise reply -> record.equals(new SynodRecord.PromisedBallot(reply.slot(), reply.ballot()));
            case Accept request -> record.equals(new SynodRecord.PromisedBallot(request.slot(), request.ballot()));
            case Accepted reply -> record instanceof SynodRecord.AcceptedProposal saved && saved.slot() == reply.slot();
            default -> false;
        };
    }

    @Override
    public boolean counts(SynodState state, JournalRecord record) {
        NodeId self = state.group().self();
        return switch (record) {
            case SynodRecord.PromisedBallot(var slot, var ballot) ->
                state.instance(slot)
                        .proposer()
                        .filter(own -> own.ballot().equals(ballot) && own.hasPromise(self))
                        .isPresent();
            case SynodRecord.AcceptedProposal saved ->
                state.instance(saved.slot())
                                .proposer()
                                .filter(own -> own.ballot().equals(saved.ballot()))
                                .isPresent()
                        && state.instance(saved.slot()).learner().acceptors().contains(self);
            default -> false;
        };
    }
}
