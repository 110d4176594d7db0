package dev.drydock.paxos.invariant;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import java.util.Optional;

/**
 * An invariant over the {@link News} of a step. It watches the kinds of news that it reads.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public abstract class NewsLaw<S, B extends Comparable<B>, V> implements Invariant<S> {
    private final String name;
    private final transient Changes<S, B, V> changes;
    private final int watched;

    NewsLaw(String name, Changes<S, B, V> changes, int watched) {
        this.name = name;
        this.changes = changes;
        this.watched = watched;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final Optional<WatchedParts<S>> watches() {
        return changes.watch(watched);
    }

    @Override
    public final Optional<String> started(NodeId node, S state) {
        return checkStart(node, state, changes.all(state));
    }

    @Override
    public final Optional<String> stepped(NodeId node, S before, S after) {
        return check(node, after, changes.between(before, after));
    }

    /** Checks a node that booted or recovered; by default like a step that added all that it holds. */
    Optional<String> checkStart(NodeId node, S state, News<B, V> news) {
        return check(node, state, news);
    }

    /** Returns a sentence that describes the violation; empty if there is none. */
    abstract Optional<String> check(NodeId node, S state, News<B, V> news);

    final Evidence<S, B, V> evidence() {
        return changes.evidence();
    }
}
