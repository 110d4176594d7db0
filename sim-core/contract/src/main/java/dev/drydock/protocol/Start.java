package dev.drydock.protocol;

import java.util.List;

/**
 * The information that a node has when it boots.
 *
 * @param self this node
 * @param members the initial members of the group, in ascending order; a node that is not among them waits to be added
 * @param journal the records that {@link Effects#persist} and {@link Effects#checkpoint} made durable before, oldest
 *     first; empty at the first boot
 * @param condition the condition of the journal, according to its checksums
 */
public record Start(NodeId self, List<NodeId> members, List<JournalRecord> journal, Condition condition) {

    /** The condition of a journal. */
    public enum Condition {
        /** All records passed their checksums. */
        INTACT,
        /** The last write was incomplete and has been cut off. It had never been reported as durable. */
        TORN,
        /**
         * A record failed its checksum. It and all records after it are missing, although they may have been durable,
         * so the node may have forgotten what it acknowledged. Further boots report this too until a new record is
         * durable.
         */
        CORRUPT
    }

    public Start {
        members = List.copyOf(members);
        journal = List.copyOf(journal);
    }

    /** Returns what a node knows at its first boot. */
    public static Start fresh(NodeId self, List<NodeId> members) {
        return new Start(self, members, List.of(), Condition.INTACT);
    }
}
