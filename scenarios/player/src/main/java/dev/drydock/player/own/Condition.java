package dev.drydock.player.own;

import dev.drydock.protocol.text.ListText;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Something that is true or false of a group as it is now.
 *
 * @param claim in plain words, such as {@code n2 is the leader}
 * @param denial its opposite
 * @param actual says how things are, such as {@code n2 is a follower}
 */
record Condition(String claim, String denial, BooleanSupplier test, Supplier<String> actual) {

    boolean holds() {
        return test.getAsBoolean();
    }

    Condition not() {
        return new Condition(/* claim= */ denial, /* denial= */ claim, () -> !holds(), actual);
    }

    /** Returns the condition that all of these hold. */
    static Condition all(List<Condition> parts) {
        return new Condition(
                ListText.of(parts.stream().map(Condition::claim).toList(), "and"),
                ListText.of(parts.stream().map(Condition::denial).toList(), "or"),
                () -> !anyIs(false, parts),
                () -> parts.stream()
                        .filter(part -> !part.holds())
                        .findFirst()
                        .orElse(parts.getFirst())
                        .actual
                        .get());
    }

    /** Returns whether one of these conditions has this value. Searches ask this for every state. */
    static boolean anyIs(boolean value, List<Condition> conditions) {
        for (Condition condition : conditions) {
            if (condition.holds() == value) {
                return true;
            }
        }
        return false;
    }
}
