package dev.drydock.protocol;

import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Durable Before Sending: what a message claims about its sender, such as a vote or a promise, survives a crash once the
 * message has left. It is broken if a message can leave before a record that it relies on is durable, even if no crash
 * follows, and even if the disk is fast. Return it from {@link ProtocolProvider#invariants}.
 *
 * <p>Only records of {@link Effects#persist} count, since a checkpoint mostly repeats what is durable. It does not notice a
 * record that is never written.
 *
 * @param <S> the state of one node
 */
public interface DurabilityInvariant<S> extends Invariant<S> {
    /** Returns the invariant with these {@link #makesClaim} and {@link #reliesOn}. */
    static <S> DurabilityInvariant<S> of(Predicate<Message> makesClaim, BiPredicate<Message, JournalRecord> reliesOn) {
        return new DurabilityInvariant<>() {
            @Override
            public boolean makesClaim(Message message) {
                return makesClaim.test(message);
            }

            @Override
            public boolean reliesOn(Message message, JournalRecord record) {
                return reliesOn.test(message, record);
            }
        };
    }

    /** Returns false for a message that relies on no record, which then costs no further check. */
    boolean makesClaim(Message message);

    /** Returns true if a message that makes a claim must wait for this record of its sender. It must remember nothing. */
    boolean reliesOn(Message message, JournalRecord record);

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
