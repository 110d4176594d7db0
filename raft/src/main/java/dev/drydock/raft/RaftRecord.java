package dev.drydock.raft;

import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.raft.log.Entries;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.membership.Doubt;
import dev.drydock.raft.snapshot.Snapshot;
import java.util.List;
import java.util.Optional;

/** The journal records of a Raft node: changes of its persistent state (Figure 2). */
public sealed interface RaftRecord extends JournalRecord {

    /** The node entered this term, or voted in it. */
    record TermAndVote(long currentTerm, Optional<NodeId> votedFor) implements RaftRecord {
        @Override
        public int bytes() {
            return 13;
        }
    }

    /** The node began or ceased to be in doubt about its earlier promises. */
    record DoubtChanged(Optional<Doubt> doubt) implements RaftRecord {
        @Override
        public int bytes() {
            return 10;
        }
    }

    /** The log was replaced by a snapshot and has no entries after it. */
    record SavedSnapshot(Snapshot snapshot) implements RaftRecord {
        @Override
        public int bytes() {
            return snapshot.bytes();
        }
    }

    /** The log was cut after {@code prevIndex}, and these entries were appended. */
    record AppendedEntries(long prevIndex, List<LogEntry> entries) implements RaftRecord {
        public AppendedEntries {
            entries = Entries.copyOf(entries);
        }

        @Override
        public int bytes() {
            return 12 + LogEntry.bytes(entries);
        }
    }
}
