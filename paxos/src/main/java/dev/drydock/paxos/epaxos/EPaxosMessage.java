package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Message;
import java.util.List;

/**
 * The messages of EPaxos, named as in the paper's Figures 2 and 3. Those of TryPreAccept follow the description in
 * section 4.4, and Validate and Waiting in EPaxos*; those for catching up are specific to this implementation.
 */
public sealed interface EPaxosMessage extends Message {

    /** Phase 1: the command leader proposes a command with its attributes, in its own ballot. */
    record PreAccept(Instance instance, ClientRequest command, Attributes attributes) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 16 + command.bytes() + attributes.bytes();
        }

        @Override
        public int carriedEntries() {
            return 1;
        }
    }

    /** Phase 1: the command is pre-accepted with these attributes. */
    record PreAcceptReply(Instance instance, Attributes attributes) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 16 + attributes.bytes();
        }
    }

    /** Phase 2, Paxos-Accept. */
    record Accept(Instance instance, Ballot ballot, Value value) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 28 + value.bytes();
        }

        @Override
        public int carriedEntries() {
            return 1;
        }
    }

    /** Phase 2: the value is accepted. */
    record AcceptReply(Instance instance, Ballot ballot) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 28;
        }
    }

    /** The commit phase: the value is decided. */
    record Commit(Instance instance, Value value) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 16 + value.bytes();
        }

        @Override
        public int carriedEntries() {
            return 1;
        }
    }

    /** Explicit Prepare: asks a replica to join a ballot and to report what it knows about the instance. */
    record Prepare(Instance instance, Ballot ballot) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 28;
        }
    }

    /**
     * The reply to a {@link Prepare}.
     *
     * @param known what the sender knew about the instance when it was asked
     * @param leads whether the sender is the command leader, which would know if it had committed the instance
     */
    record PrepareReply(Instance instance, Ballot ballot, InstanceState known, boolean leads) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 29 + known.bytes();
        }
    }

    /** Asks whether the command may have been committed on the fast path with its initial attributes. */
    record TryPreAccept(Instance instance, Ballot ballot, ClientRequest command, Attributes attributes)
            implements EPaxosMessage {
        @Override
        public int bytes() {
            return 28 + command.bytes() + attributes.bytes();
        }

        @Override
        public int carriedEntries() {
            return 1;
        }
    }

    /** The reply to a {@link TryPreAccept}: the instances that conflict with it. */
    record TryPreAcceptReply(Instance instance, Ballot ballot, List<Conflict> conflicts) implements EPaxosMessage {
        public TryPreAcceptReply {
            conflicts = List.copyOf(conflicts);
        }

        @Override
        public int bytes() {
            return 28 + 13 * conflicts.size();
        }
    }

    /**
     * An interfering instance outside a command's dependencies that does not depend on the command either.
     *
     * @param committed whether it is committed with these dependencies, or may still be
     */
    record Conflict(Instance instance, boolean committed) {}

    /**
     * The recovery of this instance is waiting for another instance.
     *
     * @param unchanged number of replicas in the recovery's quorum that had pre-accepted it with its initial attributes
     */
    record Deferred(Instance instance, int unchanged) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 20;
        }
    }

    /** The sender has promised a greater ballot. */
    record Nack(Instance instance, Ballot promised) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 28;
        }
    }

    /**
     * The sender's progress: for each replica, the instances that the sender has committed, and those in its durable
     * checkpoint.
     */
    record Progress(Deps committed, Deps durable) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 8 + committed.bytes() + durable.bytes();
        }
    }

    /** Requests the decisions of these instances. */
    record Fetch(List<Instance> instances) implements EPaxosMessage {
        public Fetch {
            instances = List.copyOf(instances);
        }

        @Override
        public int bytes() {
            return 8 + 12 * instances.size();
        }
    }

    /**
     * The sender's checkpoint, for a replica that requested instances which the sender has dropped.
     *
     * @param trimmed for each replica, the number up to which the sender has dropped its instances
     * @param kept the instances above that, up to {@link Checkpoint#executed}
     */
    record Snapshot(Checkpoint checkpoint, Deps trimmed, List<Commit> kept) implements EPaxosMessage {
        public Snapshot {
            kept = List.copyOf(kept);
        }

        @Override
        public int bytes() {
            return 8
                    + checkpoint.bytes()
                    + trimmed.bytes()
                    + kept.stream().mapToInt(Commit::bytes).sum();
        }
    }

    /** A thrifty replica measures its round trips, from this reading of its clock. */
    record Ping(long sentAt) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 12;
        }
    }

    /**
     * One of the two replies to a {@link Ping}.
     *
     * @param ready false for the one sent at once, true for the one sent after the pending writes
     */
    record Pong(long sentAt, boolean ready) implements EPaxosMessage {
        @Override
        public int bytes() {
            return 13;
        }
    }
}
