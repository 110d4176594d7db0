package dev.drydock.check.model;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Decides whether calls are linearizable for a model; each key is an object of its own. Outcomes and equal times mean the same
 * as for {@link dev.drydock.check.LinearizabilityChecker}.
 */
public final class CallChecker<S> {
    private static final int FIRST_STEPS_PER_CALL = 50;

    private final Spec<S> spec;
    private final S initial;
    private final List<Call> calls;
    private final Map<String, List<Call>> byKey = new LinkedHashMap<>();
    private final Set<String> splitKeys = new LinkedHashSet<>();

    /** The part in which a violation was found; null before. */
    private List<Call> wrong;

    /**
     * @param calls in order of invocation
     * @throws CallException if the model cannot interpret one
     */
    public CallChecker(Spec<S> spec, S initial, List<Call> calls) {
        this.spec = spec;
        this.initial = initial;
        this.calls = calls;
        calls.forEach(call ->
                byKey.computeIfAbsent(call.key(), key -> new ArrayList<>()).add(call));
        SpecCalls.check(spec, initial, calls);
        byKey.forEach((key, object) -> {
            if (spec instanceof BuiltIn<S> builtIn && builtIn.splitsByInput(object)) {
                splitKeys.add(key);
            }
        });
    }

    /**
     * Decides for each part alone; see {@link #together}. Each first gets a short search, so that a hard one does not hide a violation in another.
     *
     * @param stop checked periodically; the search ends if it returns true
     * @throws CallException if the model fails
     */
    public HistoryVerdict verdict(BooleanSupplier stop) {
        List<List<Call>> open = byKey.values().stream()
                .flatMap(object -> parts(object).stream())
                .toList();
        for (long steps = FIRST_STEPS_PER_CALL; !open.isEmpty(); steps *= 16) {
            List<List<Call>> hard = new ArrayList<>();
            for (List<Call> part : open) {
                Guide<S> guide = guide(part);
                CallSearch.Result result =
                        steps == FIRST_STEPS_PER_CALL && guide.evident().isPresent()
                                ? CallSearch.Result.IMPOSSIBLE
                                : new CallSearch<>(spec, initial, part, guide)
                                        .run(open.size() == 1 ? Long.MAX_VALUE : steps * part.size(), stop);
                if (result == CallSearch.Result.IMPOSSIBLE) {
                    wrong = part;
                    return new HistoryVerdict.NotLinearizable(part.getFirst().key());
                } else if (result == CallSearch.Result.UNDECIDED) {
                    hard.add(part);
                }
            }
            if (!hard.isEmpty() && stop.getAsBoolean()) {
                return new HistoryVerdict.Undecided(hard.getFirst().getFirst().key(), HistoryVerdict.Undecided.TIME_UP);
            }
            open = hard;
        }
        return new HistoryVerdict.Linearizable(calls.size(), byKey.size(), Optional.empty());
    }

    /** Checks whether the parts have an order together, once each has one. */
    public JointOrder together(BooleanSupplier stop) {
        return new JointOrder.Parts<Call, S>(
                        calls,
                        call -> call.outcome() != Outcome.FAIL,
                        call -> splitKeys.contains(call.key()) ? Arrays.asList(call.key(), call.input()) : call.key(),
                        spec::isReadOnly,
                        initial,
                        (state, call) -> SpecCalls.step(spec, state, call))
                .search(stop);
    }

    private Collection<List<Call>> parts(List<Call> object) {
        if (!splitKeys.contains(object.getFirst().key())) {
            return List.of(object);
        }
        Map<Object, List<Call>> byInput = new LinkedHashMap<>();
        object.forEach(call ->
                byInput.computeIfAbsent(call.input(), any -> new ArrayList<>()).add(call));
        return byInput.values();
    }

    private Guide<S> guide(List<Call> part) {
        return spec instanceof BuiltIn<S> builtIn ? builtIn.guide(part, initial) : new Guide<>() {};
    }

    /**
     * Explains the violation that {@link #verdict} found.
     *
     * @param stop if it returns true, the explanation is less specific
     */
    public Violation violation(BooleanSupplier stop) {
        if (wrong == null) {
            throw new IllegalStateException("no violation was found");
        }
        Guide<S> guide = guide(wrong);
        return guide.evident().orElseGet(() -> new SearchStory<>(spec, initial, wrong).violation(guide, stop));
    }

    /** Returns a value of the initial state with which the wrong object would have an order. */
    public Optional<Object> initialValueThatFits(Violation violation, BooleanSupplier stop) {
        return !(spec instanceof BuiltIn<S> builtIn)
                ? Optional.empty()
                : builtIn.initialValuesFor(violation.calls().getFirst()).stream()
                        .filter(value -> new CallChecker<>(spec, spec.initial(value), wrong).verdict(stop)
                                instanceof HistoryVerdict.Linearizable)
                        .findFirst();
    }

    /** Returns a sentence about values that the model ignores although they may matter. */
    public Optional<String> ignored() {
        return spec instanceof BuiltIn<S> builtIn ? builtIn.ignored(calls) : Optional.empty();
    }
}
