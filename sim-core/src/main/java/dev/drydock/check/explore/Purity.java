package dev.drydock.check.explore;

import dev.drydock.protocol.InputException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks what the search relies on when it computes a step only once: that a protocol is a function of immutable values.
 * That costs as much as the step, so it is done for the first steps and then for a sample.
 */
final class Purity {
    private static final int FIRST = 2_000;
    private static final int THEN_EVERY = 64;

    private Purity() {}

    static boolean isDue(int step) {
        return step < FIRST || step % THEN_EVERY == 0;
    }

    /** Returns what these objects hold now; empty if they cannot be read. */
    static Optional<Contents> read(Object... objects) {
        try {
            return Optional.of(Contents.of(objects));
        } catch (Contents.Unreadable unreadable) {
            return Optional.empty();
        }
    }

    static void checkUnchanged(Optional<Contents> before, Optional<Contents> after) {
        if (!before.equals(after)) {
            throw refusal("a step must not change the state or the message that it is given, but one did; return a"
                    + " new state, with copies of its lists and maps");
        }
    }

    static void checkRepeated(Object first, Supplier<Object> again) {
        Object second;
        try {
            second = again.get();
        } catch (RuntimeException thrown) {
            second = thrown;
        }
        if (!first.equals(second)) {
            throw refusal(
                    read(first).equals(read(second))
                            ? "states, messages and journal records must be values with equals, but two with the same"
                                    + " content are not equal; use records, and lists instead of arrays"
                            : "the same state and input must give the same result, but a step that was repeated gave"
                                    + " another; use no clock, no random numbers and no field of the protocol that changes");
        }
    }

    /** Checks two states that the search takes for one. */
    @SuppressWarnings("ReferenceEquality") // only saves reading them
    static void checkEqual(Object one, Object other) {
        if (one != other && !read(one).equals(read(other))) {
            throw refusal("equal states must have the same content, but two objects of "
                    + one.getClass().getName()
                    + " are equal and differ in a field; let equals compare it, or declare it"
                    + " transient if it is only a cache");
        }
    }

    private static InputException refusal(String why) {
        return new InputException("this protocol cannot be searched: " + why);
    }
}
