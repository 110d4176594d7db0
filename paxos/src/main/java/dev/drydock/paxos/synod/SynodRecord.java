package dev.drydock.paxos.synod;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.JournalRecord;

/** The journal records of an acceptor ("Paxos Made Simple", section 2.5). */
public sealed interface SynodRecord extends JournalRecord {

    /** The slot of the acceptor. */
    long slot();

    /** The acceptor of the slot promised this ballot. */
    record PromisedBallot(long slot, Ballot ballot) implements SynodRecord {
        @Override
        public int bytes() {
            return 21;
        }
    }

    /** The acceptor of the slot accepted this proposal. */
    record AcceptedProposal(long slot, Ballot ballot, Value value) implements SynodRecord {
        @Override
        public int bytes() {
            return 21 + value.bytes();
        }
    }
}
