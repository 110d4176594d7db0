package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a history is linearizable. A history of many objects is linearizable if and only if that of each
 * object is (locality: Herlihy and Wing 1990, section 3.1; Horn and Kroening, "Faster linearizability checking via
 * P-compositionality", 2015), so each key is searched separately.
 *
 * <p>An operation that is {@link dev.drydock.record.Outcome#OK} took effect exactly once between its invocation and its
 * completion; {@code INFO} at any time after its invocation or never; {@code FAIL} never (for a failed compare-and-set
 * see {@link FailedCas}). An operation precedes another if it completed before the other was invoked, or if both are of
 * the same process and it completed exactly when the other was invoked; all others are concurrent.
 */
public final class LinearizabilityChecker {
    private static final long STEPS_FOR_EACH_OPERATION = 4;

    private final CheckOptions options;
    private final boolean parallel;

    /** Creates a checker that runs on the calling thread. */
    public LinearizabilityChecker(CheckOptions options) {
        this(options, false);
    }

    /**
     * Creates a checker that may use several threads. The result is the same, unless the time runs out.
     *
     * @param parallel true to search keys on as many threads as there are processors; each of them calls {@link
     *     CheckOptions#stop}
     */
    public LinearizabilityChecker(CheckOptions options, boolean parallel) {
        this.options = options;
        this.parallel = parallel;
    }

    /**
     * Checks a history, and explains a violation: {@link #verdict}, then {@link #explain} with the same limits.
     *
     * @throws IllegalArgumentException if the model does not support an operation of the history
     */
    public Linearizability check(History history) {
        return switch (verdict(byKey(history), options)) {
            case HistoryVerdict.Linearizable yes -> new Linearizability.Linearizable(yes.operations(), yes.keys());
            case HistoryVerdict.NotLinearizable no ->
                explain(history, no.key(), options.stop()).wrong();
            case HistoryVerdict.Undecided open -> new Linearizability.Undecided(open.key(), open.reason());
        };
    }

    /**
     * Decides whether a history is linearizable. A violation in one key is reported even if another key is undecided.
     *
     * @throws IllegalArgumentException if the model does not support an operation of the history
     */
    public HistoryVerdict verdict(History history) {
        Map<String, List<Operation>> byKey = byKey(history);
        if (options.failedCas() == FailedCas.UNCERTAIN) {
            // An order for the stricter reading answers both questions, and most histories have one that is easy to
            // find.
            long steps = STEPS_FOR_EACH_OPERATION * history.operations().size();
            CheckOptions strict = options.withFailedCas(FailedCas.OBSERVED)
                    .withLimits(Math.min(steps, options.maxSteps()), options.stop());
            if (verdict(byKey, strict) instanceof HistoryVerdict.Linearizable yes) {
                return yes;
            }
        }
        HistoryVerdict verdict = verdict(byKey, options);
        if (options.failedCas() == FailedCas.UNCERTAIN && verdict instanceof HistoryVerdict.Linearizable yes) {
            return new HistoryVerdict.Linearizable(yes.operations(), yes.keys(), wrongIfObserved(byKey));
        }
        return verdict;
    }

    private Optional<String> wrongIfObserved(Map<String, List<Operation>> byKey) {
        Map<String, List<Operation>> withFailures = new LinkedHashMap<>(byKey);
        withFailures
                .values()
                .removeIf(operations -> operations.stream().noneMatch(LinearizabilityChecker::isFailedCas));
        return verdict(withFailures, options.withFailedCas(FailedCas.OBSERVED))
                        instanceof HistoryVerdict.NotLinearizable(String key)
                ? Optional.of(key)
                : Optional.empty();
    }

    private static boolean isFailedCas(Operation operation) {
        return operation.outcome() == Outcome.FAIL && operation.action() instanceof Action.Cas;
    }

    private HistoryVerdict verdict(Map<String, List<Operation>> byKey, CheckOptions reading) {
        List<String> keys = List.copyOf(byKey.keySet());
        List<List<Operation>> operations = List.copyOf(byKey.values());
        KeySearches.Found found = new KeySearches(operations, reading, parallel).run();
        return switch (found.result()) {
            case ORDERED ->
                new HistoryVerdict.Linearizable(
                        operations.stream().mapToInt(List::size).sum(), keys.size(), Optional.empty());
            case IMPOSSIBLE -> new HistoryVerdict.NotLinearizable(keys.get(found.key()));
            case UNDECIDED -> new HistoryVerdict.Undecided(keys.get(found.key()), found.reason());
        };
    }

    /**
     * Explains why a key's operations have no order. To explain {@link HistoryVerdict.Linearizable#wrongIfObserved},
     * use a checker with {@link FailedCas#OBSERVED}.
     *
     * @param key a key in which {@link #verdict} found a violation
     * @param stop checked periodically; if it returns true, the result is what is known so far
     * @throws IllegalArgumentException if the history has no operation on the key
     */
    public Explanation explain(History history, String key, BooleanSupplier stop) {
        List<Operation> operations = byKey(history).get(key);
        if (operations == null) {
            throw new IllegalArgumentException("the history must have an operation on key " + key);
        }
        return new ConflictFinder(key, options, stop).of(operations);
    }

    private Map<String, List<Operation>> byKey(History history) {
        Map<String, List<Operation>> byKey = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            Action action = operation.action();
            if (!options.model().has(action)) {
                throw new IllegalArgumentException("the model " + options.model() + " does not support " + action);
            }
            byKey.computeIfAbsent(action.key(), key -> new ArrayList<>()).add(operation);
        }
        return byKey;
    }
}
