package dev.drydock.raft.invariant;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import dev.drydock.protocol.memory.Reach;
import dev.drydock.raft.RaftState;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Log Matching: if two logs contain an entry with the same index and term, then the logs are identical in all entries
 * up through the given index (Figure 3, §5.3).
 *
 * <p>Checked by induction: entries with the same index and term must be equal, and must follow entries of the same
 * term, in all logs at all times. This is slightly stronger than the paper's property, which compares logs at one
 * moment. It still holds, because one leader creates all entries of a term, creates each index once, and never leads
 * that term again after a crash. Remembers the entries within {@link Reach}.
 */
public final class LogMatching implements Invariant<RaftState> {
    private record Seen(LogEntry entry, long prevTerm) {}

    private final FirstEntries first = new FirstEntries();

    /** By index and term, the first entries of other terms than the very first at their index. */
    private final TreeMap<Long, TreeMap<Long, Seen>> ofOtherTerms = new TreeMap<>();

    @Override
    public String name() {
        return "Log Matching";
    }

    @Override
    public Optional<WatchedParts<RaftState>> watches() {
        return Changes.watch(Changes.LOG);
    }

    @Override
    public Optional<String> started(NodeId node, RaftState state) {
        first.seen(node, state.log());
        return check(node, state.log(), 1);
    }

    @Override
    public Optional<String> stepped(NodeId node, RaftState before, RaftState after) {
        first.seen(node, after.log());
        if (before.log().baseIndex() != after.log().baseIndex()) {
            forget(after);
        }
        long kept = after.log().commonPrefix(before.log());
        return kept == after.log().lastIndex() ? Optional.empty() : check(node, after.log(), kept + 1);
    }

    private Optional<String> check(NodeId node, Log log, long from) {
        for (long index = Math.max(from, log.baseIndex() + 1); index <= log.lastIndex(); index++) {
            if (!agrees(log, index)) {
                return Optional.of("the log of " + node + " up to entry " + index + " of term " + log.term(index)
                        + " differs from another log with such an entry");
            }
        }
        return Optional.empty();
    }

    private boolean agrees(Log log, long index) {
        if (first.agrees(log, index)) {
            return true;
        }
        long term = log.term(index);
        if (first.term(index) == term) {
            return false;
        }
        Seen seen = new Seen(log.get(index), log.term(index - 1));
        Seen other = ofOtherTerms.computeIfAbsent(index, any -> new TreeMap<>()).putIfAbsent(term, seen);
        return other == null || other.equals(seen);
    }

    private void forget(RaftState state) {
        first.forget(state.configuration().everyone().getLast());
        for (long index : new ArrayList<>(ofOtherTerms.keySet())) {
            if (!first.isInReach(index)) {
                ofOtherTerms.remove(index);
            }
        }
    }
}
