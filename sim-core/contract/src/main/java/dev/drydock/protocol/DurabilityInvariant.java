package dev.drydock.protocol;

import java.util.Optional;

/**
 * Durable Before Sending: what a message claims about its sender, such as a vote or a promise, survives a crash once the
 * message has left. It is broken if a message can leave before a record that it relies on is durable, even if no crash
 * follows, and even if the disk is fast. Nor may a node {@linkplain #counts count} a record of its own before
 * it is durable. Return it from {@link ProtocolProvider#invariants}.
 *
 * <p>Only records of {@link Effects#persist} count, since a checkpoint mostly repeats what is durable. It does not notice a
 * record that is never written.
 *
 * @param <S> the state of one node
 */
public interface DurabilityInvariant<S> extends Invariant<S> {
    /** Returns false for a message that relies on no record, which then costs no further check. */
    boolean makesClaim(Message message);

    /** Returns true if a message that makes a claim must wait for this record of its sender. It must remember nothing. */
    boolean reliesOn(Message message, JournalRecord record);

    /**
     * Returns true if a node in this state treats a record as durable, for example by counting its own vote. After each {@link
     * Input.Persisted}, it is asked about the first few records that are still being written.
     */
    default boolean counts(S state, JournalRecord record) {
        return false;
    }

    @Override
    default String name() {
        return "Durable Before Sending";
    }

    @Override
    default Object memory() {
        return name();
    }

    @Override
    default Optional<String> started(NodeId node, S state) {
        return Optional.empty();
    }

    @Override
    default Optional<String> stepped(NodeId node, S before, S after) {
        return Optional.empty();
    }
}
