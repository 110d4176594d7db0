package dev.drydock.check.model;

import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a violation by the first call whose end no order gets past, and the states that were possible then. */
record SearchStory<S>(Spec<S> spec, S initial, List<Call> calls) {
    private static final int MOST_STATES = 4;
    private static final int MOST_IN_ORDER = 6;
    private static final int LOOKED_BACK = 200;
    private static final int LONGEST_STATE = 60;
    private static final int PLAIN_STEPS = 10_000;

    /** Searches without a guide, which excludes states by what happens later; if that is slow, with only its steps. */
    Violation violation(Guide<S> guide, BooleanSupplier stop) {
        CallSearch<S> search = new CallSearch<>(spec, initial, calls, new Guide<>() {});
        CallSearch.Result result = search.run(guide.mergesStates() ? PLAIN_STEPS : Long.MAX_VALUE, stop);
        if (result == CallSearch.Result.UNDECIDED && guide.mergesStates() && !stop.getAsBoolean()) {
            search = new CallSearch<>(spec, initial, calls, new Guide<>() {
                @Override
                public Optional<S> step(Spec<S> model, S before, Call call, int position) {
                    return guide.step(model, before, call, position);
                }
            });
            result = search.run(Long.MAX_VALUE, stop);
        }
        boolean finished = result == CallSearch.Result.IMPOSSIBLE;
        Call culprit = search.culprit();
        List<Call> order = new ArrayList<>();
        for (Step<S> step = search.deepest(); step.before != null && order.size() < MOST_IN_ORDER; step = step.before) {
            order.addFirst(calls.get(step.call));
        }
        List<Call> around = around(culprit, calls);
        if (!finished) {
            return new Violation(
                    Violation.UNEXPLAINED, List.of("no order was found that gets past ", culprit, "."), around, order);
        }
        List<String> states = search.possible();
        List<Object> words = new ArrayList<>(List.of(
                culprit,
                " succeeded at a time when the " + spec.name() + " could only be "
                        + either(states, search.hasMoreStates())));
        if (states.size() == 1 && !search.hasMoreStates()) {
            lastChange(search.deepest(), culprit).ifPresent(call -> words.addAll(List.of(", after ", call)));
        }
        words.add(".");
        return new Violation(
                spec instanceof BuiltIn<S> builtIn ? builtIn.title(culprit) : "Impossible " + culprit.function(),
                words,
                around,
                order);
    }

    /** Returns the first few answered calls that overlap the culprit. */
    static List<Call> around(Call culprit, List<Call> calls) {
        return calls.stream()
                .filter(call -> call.isAnswered()
                        && call.invokedNanos() <= culprit.completedNanos()
                        && call.completedNanos() >= culprit.invokedNanos())
                .limit(MOST_IN_ORDER)
                .toList();
    }

    private static String either(List<String> states, boolean more) {
        return states.stream()
                        .limit(MOST_STATES)
                        .map(state -> ShortText.of(state, LONGEST_STATE))
                        .collect(Collectors.joining(" or "))
                + (more || states.size() > MOST_STATES ? " or in other states that do not fit" : "");
    }

    private Optional<Call> lastChange(Step<S> end, Call culprit) {
        String now = spec.describe(end.state, culprit);
        return Stream.iterate(end, step -> step.before != null, step -> step.before)
                .limit(LOOKED_BACK)
                .filter(step -> !spec.describe(step.before.state, culprit).equals(now))
                .findFirst()
                .map(step -> calls.get(step.call));
    }
}
