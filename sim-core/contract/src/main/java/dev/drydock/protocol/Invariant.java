package dev.drydock.protocol;

import java.util.Optional;

/**
 * A property that must hold in every run of a protocol, checked after each step that changed a node's state. An
 * instance watches a single run; it sees every state of every node in order, unless it {@linkplain #watches watches}
 * only some parts, and may remember what it needs.
 *
 * @param <S> the state of one node
 */
public interface Invariant<S> {

    /** Returns its name in the paper, such as {@code Election Safety}. */
    String name();

    /**
     * Returns the parts of the state that it watches; empty, the default, if it must see every step. For a step that
     * changes none of these parts, {@link #stepped} must neither find a new violation nor have anything to remember,
     * because it may not be called. Asked once, before the run.
     */
    default Optional<WatchedParts<S>> watches() {
        return Optional.empty();
    }

    /**
     * Returns all that it remembers, for an exhaustive search, which must know when two runs have left it with the same
     * memory. The search reads the fields of the returned object, and of what they refer to, except {@code transient}
     * ones. Override this if a field cannot be read, or holds something that makes no difference to later checks.
     */
    default Object memory() {
        return this;
    }

    /**
     * Checks the state of a node that booted or recovered. Returns a sentence that describes the violation; empty if
     * the invariant holds.
     */
    Optional<String> started(NodeId node, S state);

    /** Checks a step of a node. Returns a sentence that describes the violation; empty if the invariant holds. */
    Optional<String> stepped(NodeId node, S before, S after);
}
