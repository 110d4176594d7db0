package dev.drydock.scenario.remark;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A condition without which some keys do not do what they say: one row of a table.
 *
 * @param <T> the part of a scenario that the condition is about
 * @param keys paths below that part, separated by spaces, as {@link VariantView#matching} takes them
 * @param what as in {@link Remark}
 * @param remedy the advice besides removing the key
 */
record Need<T>(String keys, Predicate<T> met, String what, String remedy, Remark.Kind kind) {
    Need(String keys, Predicate<T> met, String what, String remedy) {
        this(keys, met, what, remedy, Remark.Kind.PLAIN);
    }

    /** Creates a row for keys that have no effect at all unless the condition is met. */
    static <T> Need<T> of(String keys, Predicate<T> met, String why, String remedy) {
        return new Need<>(keys, met, "has no effect: " + why, remedy, Remark.Kind.NO_EFFECT);
    }

    /**
     * Adds a remark for each of the keys that is set although the condition is not met.
     *
     * @param prefix the path of the part with a dot at its end; empty for the whole scenario
     */
    void check(T part, String prefix, VariantView view) {
        List<String> set = Stream.of(keys.split(" ", -1))
                .flatMap(key -> view.matching(prefix + key).stream())
                .toList();
        if (!set.isEmpty() && !met.test(part)) {
            set.forEach(key -> view.remark(new Remark(key, what, remedy + ", or remove the key", kind)));
        }
    }
}
