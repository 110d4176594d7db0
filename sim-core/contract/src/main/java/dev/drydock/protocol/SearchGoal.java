package dev.drydock.protocol;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * A state of the group that an exhaustive search must reach. It shows that the bounds leave room for what the laws are
 * about: a protocol that never commits breaks no law either.
 *
 * @param name what holds in that state, such as {@code all commit}
 * @param holds gets the state of each node, n1 first, and the latest role that each has reported. Both are empty for a
 *     node that is down, and the lists are valid only during the call. Several threads may call it at once
 * @param <S> the state of one node
 */
public record SearchGoal<S>(String name, BiPredicate<List<Optional<S>>, List<Optional<Role>>> holds) {

    /** Returns the goal that all nodes are up and meet a condition. */
    public static <S> SearchGoal<S> all(String name, Predicate<S> condition) {
        return new SearchGoal<>(name, (states, roles) -> count(states, condition) == states.size());
    }

    /** Returns the goal that some node meets a condition. */
    public static <S> SearchGoal<S> any(String name, Predicate<S> condition) {
        return new SearchGoal<>(name, (states, roles) -> count(states, condition) > 0);
    }

    private static <S> int count(List<Optional<S>> states, Predicate<S> condition) {
        int count = 0;
        for (Optional<S> state : states) {
            count += state.isPresent() && condition.test(state.get()) ? 1 : 0;
        }
        return count;
    }
}
