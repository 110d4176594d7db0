package dev.drydock.check.explore;

import dev.drydock.protocol.InputException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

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

    /** Returns what the fields of a protocol hold now, and the static fields of its class. */
    static List<Optional<Contents>> fieldsOf(Object protocol) {
        Field[] statics = Contents.fields(protocol.getClass(), true);
        return Stream.concat(
                        Stream.of(protocol),
                        Stream.ofNullable(statics).flatMap(Stream::of).map(field -> Contents.get(field, null)))
                .map(Purity::read)
                .toList();
    }

    static void checkKeepsNothing(List<Optional<Contents>> before, Object protocol) {
        if (!before.equals(fieldsOf(protocol))) {
            throw refusal("a step must not change a field of the protocol, but one did; keep it in the node's state, or"
                    + " declare it transient if it is only a cache");
        }
    }

    static void checkRepeated(Object first, Supplier<Object> again) {
        Object second;
        try {
            second = again.get();
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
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

    /** Checks two states, or two messages, that the search takes for one. */
    @SuppressWarnings("ReferenceEquality") // only saves reading them
    static void checkEqual(Object one, Object other) {
        if (one != other && !read(one).equals(read(other))) {
            throw refusal("equal states, and equal messages, must have the same content, but two objects of "
                    + one.getClass().getName()
                    + " are equal and differ in a field, or in the order of a set or map; let equals compare the field or"
                    + " declare it transient if it is only a cache, and use a list or a sorted set or map");
        }
    }

    static InputException refusal(String why) {
        return new InputException("this protocol cannot be searched: " + why);
    }
}
