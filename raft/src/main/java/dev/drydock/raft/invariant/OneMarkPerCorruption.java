package dev.drydock.raft.invariant;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import dev.drydock.raft.RaftState;
import dev.drydock.raft.membership.Doubt;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One Mark per Corruption: a node never gives its doubt a mark that it has used before. Otherwise it could take an old
 * demotion for proof that the group no longer relies on what it has forgotten.
 */
public final class OneMarkPerCorruption implements Invariant<RaftState> {
    private final Map<NodeId, Set<Long>> used = new TreeMap<>();

    @Override
    public String name() {
        return "One Mark per Corruption";
    }

    @Override
    public Optional<WatchedParts<RaftState>> watches() {
        return Changes.watch(Changes.CONFIGURATIONS);
    }

    @Override
    public Optional<String> started(NodeId node, RaftState state) {
        return Optional.empty();
    }

    @Override
    public Optional<String> stepped(NodeId node, RaftState before, RaftState after) {
        OptionalLong mark = mark(after);
        return mark.isEmpty()
                        || mark.equals(mark(before))
                        || used.computeIfAbsent(node, any -> new TreeSet<>()).add(mark.getAsLong())
                ? Optional.empty()
                : Optional.of(node + " gave its corrupt journal the mark of an earlier corruption");
    }

    private static OptionalLong mark(RaftState state) {
        return state.membership().doubt().map(Doubt::mark).orElse(OptionalLong.empty());
    }
}
