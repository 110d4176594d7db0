package dev.drydock.check.model;

import dev.drydock.record.Call;
import java.util.List;
import java.util.Optional;

/** A model that knows more than its steps. Its calls must not depend on their process or their times. */
interface BuiltIn<S> extends Spec<S> {
    /** Returns a guide for the calls of one object, which are in order of invocation and include those that failed. */
    default Guide<S> guide(List<Call> calls, S initial) {
        return new Guide<>() {};
    }

    /** Returns true if those calls of an object that have different inputs do not affect each other. */
    default boolean splitsByInput(List<Call> calls) {
        return false;
    }

    /** Returns a title for a call that was impossible. */
    String title(Call culprit);

    /** Returns a sentence about values that it ignores although they may matter. */
    default Optional<String> ignored(List<Call> calls) {
        return Optional.empty();
    }

    /** Returns the output of a call that failed because its key did not exist; empty if that says nothing. */
    default Optional<Object> outputWithoutKey(Call call) {
        return Optional.empty();
    }

    /** Returns values of {@code --initial} that might explain a call that was impossible. */
    default List<Object> initialValuesFor(Call culprit) {
        return List.of();
    }
}
