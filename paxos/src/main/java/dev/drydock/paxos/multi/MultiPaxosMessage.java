package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.multi.log.Acceptance;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.membership.Configurations;
import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Message;
import java.util.List;

/** The messages of Multi-Paxos. A heartbeat is an {@link Accept} without values. */
public sealed interface MultiPaxosMessage extends Message {

    /**
     * Phase 1a, for a slot and all that follow it.
     *
     * @param firstSlot the first slot that the candidate does not know to be chosen
     * @param takesOver the ballot whose leader asked the candidate to take over, so that its lease does not count;
     *     {@link Ballot#NONE} if there was no such request
     */
    record Prepare(Ballot ballot, long firstSlot, Ballot takesOver) implements MultiPaxosMessage {
        @Override
        public int bytes() {
            return 32;
        }
    }

    /**
     * Phase 1b: what the acceptor knows about the slots from {@code firstSlot} on.
     *
     * @param chosen the known chosen values from {@code firstSlot} on; not all of them if there are many or if they
     *     have been trimmed
     * @param decided the last slot up to which the acceptor knows all chosen values
     * @param accepted the proposals accepted for later slots
     */
    record Promise(Ballot ballot, long firstSlot, List<Value> chosen, long decided, List<Acceptance> accepted)
            implements MultiPaxosMessage {
        public Promise {
            chosen = List.copyOf(chosen);
            accepted = List.copyOf(accepted);
        }

        @Override
        public int bytes() {
            int bytes = 28 + Value.bytes(chosen);
            for (Acceptance acceptance : accepted) {
                bytes += acceptance.proposal().bytes();
            }
            return bytes;
        }

        @Override
        public int carriedEntries() {
            return chosen.size() + accepted.size();
        }
    }

    /**
     * Phase 2a for consecutive slots; without values, a heartbeat.
     *
     * @param firstSlot the slot of the first value
     * @param decided the last slot up to which the leader knows all chosen values
     * @param repeatsFrom the first slot whose lost messages the leader repeats by itself; values chosen before it must
     *     be requested ({@link CatchUp})
     * @param sequence the number of this message among those of its kind to this node in this ballot, from 1; returned
     *     in the reply
     */
    record Accept(Ballot ballot, long firstSlot, List<Value> values, long decided, long repeatsFrom, long sequence)
            implements MultiPaxosMessage {
        public Accept {
            values = List.copyOf(values);
        }

        @Override
        public int bytes() {
            return 44 + Value.bytes(values);
        }

        @Override
        public int carriedEntries() {
            return values.size();
        }
    }

    /**
     * Phase 2b: the acceptor has durably accepted the leader's values for these slots, or knows them to be chosen.
     * Acceptances are reported as ranges of slots, since each slot is an independent instance.
     *
     * @param lastSlot {@code firstSlot - 1} if there are none
     * @param decided the last slot up to which the acceptor knows all chosen values
     */
    record Accepted(Ballot ballot, long firstSlot, long lastSlot, long decided, long sequence)
            implements MultiPaxosMessage {
        @Override
        public int bytes() {
            return 44;
        }
    }

    /**
     * The acceptor has promised a higher ballot.
     *
     * @param ballot the ballot in the request
     */
    record Nack(Ballot ballot, Ballot promised) implements MultiPaxosMessage {
        @Override
        public int bytes() {
            return 24;
        }
    }

    /**
     * A node requests the values chosen from a slot on.
     *
     * @param snapshotSlot the last slot of the snapshot that the node has received in part, or 0
     * @param offset the size of that part, in bytes
     */
    record CatchUp(long firstSlot, long snapshotSlot, int offset) implements MultiPaxosMessage {
        @Override
        public int bytes() {
            return 20;
        }
    }

    /**
     * Chosen values of consecutive slots.
     *
     * @param decided the last slot up to which the sender knows all chosen values
     */
    record Decided(long firstSlot, List<Value> values, long decided) implements MultiPaxosMessage {
        public Decided {
            values = List.copyOf(values);
        }

        @Override
        public int bytes() {
            return 16 + Value.bytes(values);
        }

        @Override
        public int carriedEntries() {
            return values.size();
        }
    }

    /**
     * A part of a snapshot, which replaces slots whose values the sender has trimmed.
     *
     * @param slot the last slot of the snapshot
     * @param size size of the whole snapshot, in bytes
     * @param offset position of this part in the snapshot, in bytes
     */
    record SnapshotChunk(long slot, Configurations configurations, int size, int offset, Bytes part)
            implements MultiPaxosMessage {
        @Override
        public int bytes() {
            return 16 + configurations.bytes() + part.size();
        }
    }

    /** The leader of this ballot asks the receiver to start phase 1 at once. */
    record TakeOver(Ballot ballot) implements MultiPaxosMessage {
        @Override
        public int bytes() {
            return 12;
        }
    }
}
