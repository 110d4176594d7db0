package dev.drydock.check.model;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Calls a model, and reports what goes wrong in it with the call. */
final class SpecCalls {
    private static final int CHECKED = 1000;

    private SpecCalls() {}

    static <S> Optional<S> step(Spec<S> spec, S state, Call call) {
        try {
            return Objects.requireNonNull(spec.step(state, call), "step returned null");
        } catch (IllegalArgumentException e) {
            throw new CallException(call, String.valueOf(e.getMessage()), e);
        } catch (RuntimeException e) {
            if (spec instanceof BuiltIn || e instanceof CallException) {
                throw e;
            }
            throw new CallException(
                    call, "the model " + spec.name() + " threw " + e + " in the state " + Violation.brief(state), e);
        }
    }

    /**
     * Finds wrong values in a history, and the usual mistakes of a model, which would otherwise give a wrong verdict.
     *
     * @throws CallException for the first
     */
    static <S> void check(Spec<S> spec, S initial, List<Call> calls) {
        S state = initial;
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            if (spec instanceof BuiltIn) {
                // Their guides also look at calls that failed.
                step(spec, initial, call);
            } else if (call.outcome() != Outcome.FAIL && i < CHECKED) {
                state = checked(spec, state, call);
            }
        }
    }

    private static <S> S checked(Spec<S> spec, S state, Call call) {
        int hash = Objects.hashCode(state);
        Optional<S> after = step(spec, state, call);
        String model = "the model " + spec.name();
        if (Objects.hashCode(state) != hash) {
            throw new CallException(call, model + " must not change the state that it is given; return a copy", null);
        } else if (!after.equals(step(spec, state, call))) {
            throw new CallException(
                    call,
                    model + " must return equal states for the same step; use a record or a collection, and no fields",
                    null);
        } else if (after.isPresent() && spec.isReadOnly(call) && !after.get().equals(state)) {
            throw new CallException(call, model + " says that this call is read-only, but changes the state", null);
        } else if (after.isPresent()
                && !after.get().equals(state)
                && step(spec, state, unanswered(call)).isEmpty()) {
            throw new CallException(
                    call,
                    model + " must also accept this call without an answer; compare outputs with Call.mayReturn",
                    null);
        }
        return after.orElse(state);
    }

    private static Call unanswered(Call call) {
        return new Call(
                call.process(),
                call.key(),
                call.function(),
                call.input(),
                null,
                call.invokedNanos(),
                Long.MAX_VALUE,
                Outcome.INFO);
    }
}
