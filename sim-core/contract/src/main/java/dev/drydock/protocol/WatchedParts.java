package dev.drydock.protocol;

import java.util.Objects;

/**
 * The parts of a node's state that an {@link Invariant} watches. It need not be called for a step that changes none of
 * them.
 *
 * @param parts divides the state into parts. Invariants that are neighbours in their list and have the same instance
 *     share one comparison per step
 * @param bits one bit for each watched part
 * @param <S> the state of one node
 */
public record WatchedParts<S>(Parts<S> parts, int bits) {

    /**
     * Divides the state of a node into at most 32 parts, each with its own bit.
     *
     * @param <S> the state of one node
     */
    @FunctionalInterface
    public interface Parts<S> {
        /**
         * Returns the bits of the parts that differ between two states of a node. It may also return bits of parts that
         * are equal, so comparing references is enough.
         */
        int changed(S before, S after);
    }

    /** Checks that at least one part is watched. */
    public WatchedParts {
        Objects.requireNonNull(parts);
        if (bits == 0) {
            throw new IllegalArgumentException("an invariant must watch at least one part, but no bit is set");
        }
    }

    /** Returns true if a step changed one of the watched parts. */
    public boolean sees(S before, S after) {
        return (parts.changed(before, after) & bits) != 0;
    }
}
