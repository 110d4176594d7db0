package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.epaxos.EPaxosMessage.Accept;
import dev.drydock.paxos.epaxos.EPaxosMessage.AcceptReply;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAccept;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAcceptReply;
import dev.drydock.paxos.epaxos.EPaxosMessage.Prepare;
import dev.drydock.paxos.epaxos.EPaxosMessage.PrepareReply;
import dev.drydock.paxos.epaxos.EPaxosMessage.Snapshot;
import dev.drydock.paxos.epaxos.EPaxosMessage.TryPreAccept;
import dev.drydock.paxos.epaxos.EPaxosMessage.TryPreAcceptReply;
import dev.drydock.paxos.epaxos.EPaxosRecord.InstanceChanged;
import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;

/**
 * The records that messages must wait for. Each record restates its whole instance, so a message relies only on those
 * of its own phase and ballot, and not on the later ones.
 *
 * <p>A Commit of the fast path must wait too, but is not checked: it and its record look like those of the slow path,
 * which need not wait.
 */
final class DurableClaims implements DurabilityInvariant<EPaxosState> {
    @Override
    public boolean makesClaim(Message message) {
        return message instanceof PreAccept
                || message instanceof PreAcceptReply
                || message instanceof Accept
                || message instanceof AcceptReply
                || message instanceof Prepare
                || message instanceof PrepareReply
                || message instanceof TryPreAccept
                || message instanceof TryPreAcceptReply
                || message instanceof Snapshot;
    }

    @Override
    public boolean reliesOn(Message message, JournalRecord record) {
        if (!(record instanceof InstanceChanged saved) || saved.state().isCommitted()) {
            return false;
        }
        return switch (message) {
            case PreAccept m -> prepares(saved, m.instance(), Ballot.NONE);
            case PreAcceptReply m -> prepares(saved, m.instance(), Ballot.NONE);
            case Prepare m -> prepares(saved, m.instance(), m.ballot());
            case PrepareReply m -> prepares(saved, m.instance(), m.ballot());
            case TryPreAccept m -> prepares(saved, m.instance(), m.ballot());
            case TryPreAcceptReply m -> prepares(saved, m.instance(), m.ballot());
            case Accept m -> accepts(saved, m.instance(), m.ballot());
            case AcceptReply m -> accepts(saved, m.instance(), m.ballot());
            // Its conflicts name every instance that the sender had seen, among them the sender's own.
            case Snapshot m -> true;
            default -> false;
        };
    }

    /** Whether a record is of a ballot's first phase: a promise or a pre-acceptance. */
    private static boolean prepares(InstanceChanged saved, Instance instance, Ballot ballot) {
        return isIn(saved, instance, ballot) && !accepts(saved, instance, ballot);
    }

    private static boolean accepts(InstanceChanged saved, Instance instance, Ballot ballot) {
        return isIn(saved, instance, ballot)
                && saved.state().status() == Status.ACCEPTED
                && saved.state().accepted().equals(ballot);
    }

    private static boolean isIn(InstanceChanged saved, Instance instance, Ballot ballot) {
        return saved.instance().equals(instance) && saved.state().promised().equals(ballot);
    }
}
