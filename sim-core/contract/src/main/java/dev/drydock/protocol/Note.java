package dev.drydock.protocol;

import java.util.List;

/** Information that a protocol reports about itself. It does not affect any node. */
public sealed interface Note {

    /** This node changed its role, or kept it in a new term (for Paxos, the round of its ballot). */
    record RoleChanged(Role role, long term) implements Note {}

    /** This node recognises this leader. */
    record LeaderKnown(NodeId leader, long term) implements Note {}

    /** The voting members of the group changed, and this node knows the change to be committed. */
    record MembersChanged(List<NodeId> members) implements Note {
        public MembersChanged {
            members = List.copyOf(members);
        }
    }

    /** Any other text for the trace. */
    record Remark(String text) implements Note {}
}
