package dev.drydock.protocol;

import java.util.List;
import java.util.Optional;

/**
 * A change to the group itself, requested by an operator. It is a command so that it is sent, redirected, repeated and
 * answered like a client's, and suffers the same faults. The protocol handles it and never passes it to the state
 * machine; a protocol that does not support it refuses it. A request for what is already the case succeeds.
 */
public sealed interface Administration extends Command {

    /** Replaces the group's members by these nodes. */
    record ChangeMembers(List<NodeId> members) implements Administration {
        public ChangeMembers {
            members = List.copyOf(members);
            if (members.isEmpty()) {
                throw new IllegalArgumentException("a group must have at least one member");
            }
        }
    }

    /** Adds one member. */
    record AddMember(NodeId member) implements Administration {}

    /** Removes one member, which may be the leader. */
    record RemoveMember(NodeId member) implements Administration {}

    /** Transfers leadership to the given member or, if none is given, to the most up-to-date one. */
    record TransferLeadership(Optional<NodeId> to) implements Administration {}

    /** The result of a successful request of any kind. */
    record Done() implements Result {
        @Override
        public int bytes() {
            return 1;
        }
    }

    @Override
    default boolean readOnly() {
        return false;
    }

    @Override
    default int bytes() {
        return 16;
    }

    @Override
    default String touches() {
        return "";
    }
}
