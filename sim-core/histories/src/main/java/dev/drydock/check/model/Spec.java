package dev.drydock.check.model;

import dev.drydock.record.Call;
import java.util.List;
import java.util.Optional;

/**
 * The sequential specification of an object: a pure function from a state and a call to the next state. To use one with
 * {@code drydock check --plugin}, name its class in {@code META-INF/services/dev.drydock.check.model.Spec}.
 *
 * @param <S> the state, which must be immutable and have {@code equals} and {@code hashCode}
 */
public interface Spec<S> {
    /** Returns the word for {@code --model}, such as {@code stack}. */
    String name();

    /** Returns the functions in lower case, such as {@code push} and {@code pop}. A history with another is refused. */
    List<String> functions();

    /** Returns the state before the first call. */
    S initial();

    /**
     * Returns the state for a value of {@code --initial}.
     *
     * @throws IllegalArgumentException if there is none, with a message for the user
     */
    default S initial(Object value) {
        throw new IllegalArgumentException("the model " + name() + " has no other initial value");
    }

    /**
     * Returns the state after a call; empty if the call cannot have had its output in this state. Calls that failed are
     * never passed. Calls without an answer are, and have no output: compare with {@link Call#mayReturn}.
     *
     * @throws IllegalArgumentException if the call has values that the object cannot have, with a message for the user
     */
    Optional<S> step(S state, Call call);

    /** Returns true if a call changes no state in which it is possible, which shortens the search. */
    default boolean isReadOnly(Call call) {
        return false;
    }

    /** Describes a state in which a call was impossible, to follow the words "the stack could only be". */
    default String describe(S state, Call call) {
        return Call.text(state);
    }
}
