package dev.drydock.raft.log;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.raft.membership.Configuration;
import java.util.List;

/** One entry of the log. Its position in the log is its index. */
public sealed interface LogEntry {

    /** The term in which a leader created the entry. */
    long term();

    /** The approximate size in a message or on disk, in bytes. */
    int bytes();

    /** An entry without effect. A leader starts its term with one (§8). */
    record NoOp(long term) implements LogEntry {
        @Override
        public int bytes() {
            return 8;
        }
    }

    /** A client's command. */
    record CommandEntry(long term, ClientRequest request) implements LogEntry {
        @Override
        public int bytes() {
            return 8 + request.bytes();
        }
    }

    /** A new configuration of the group. A node uses it as soon as its log contains the entry (§6). */
    record ConfigurationEntry(long term, Configuration configuration) implements LogEntry {
        @Override
        public int bytes() {
            return 8 + configuration.bytes();
        }
    }

    /** The approximate size of these entries together, in bytes. */
    static int bytes(List<LogEntry> entries) {
        return Entries.copyOf(entries).bytes();
    }
}
