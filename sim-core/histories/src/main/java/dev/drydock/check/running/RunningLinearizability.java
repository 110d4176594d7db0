package dev.drydock.check.running;

import dev.drydock.check.HistoryChecks;
import dev.drydock.check.cause.HistoryResult;
import dev.drydock.record.Conflict;
import dev.drydock.record.Evidence;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.RunningCheck;
import dev.drydock.record.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether a growing history of registers is linearizable. No value may be written twice to a key.
 *
 * <p>The check holds only if an order of every operation was found, and is broken only by operations that have no order
 * whatever was forgotten. Anything else counts as not checked. The operations of the last piece are always kept, to
 * explain a violation.
 */
public final class RunningLinearizability implements RunningCheck {
    private final Map<String, KeyWindow> keys = new LinkedHashMap<>();
    private long operations;
    private boolean succeeded;

    /** The time before which the operations of all earlier pieces were invoked. */
    private long past = Long.MIN_VALUE;

    /** That of a whole history, or the violation; otherwise the first key without a decision; otherwise null. */
    private HistoryResult result;

    @Override
    public void add(List<Operation> next, List<Operation> later) {
        if (conflict().isPresent()) {
            return;
        }
        operations += next.size();
        for (Operation operation : next) {
            succeeded |= operation.outcome() == Outcome.OK;
            window(operation).add(operation);
        }
        later.forEach(operation -> window(operation).add(operation));
        long horizon = later.isEmpty() ? Long.MAX_VALUE : later.getFirst().invokedNanos();
        for (KeyWindow window : keys.values()) {
            HistoryResult found = window.check(past, horizon).orElse(null);
            if (found != null && found.conflict().isPresent()) {
                result = found;
                keys.clear();
                return;
            }
            result = result == null ? found : result;
        }
        later.forEach(operation -> window(operation).retract(operation));
        past = horizon;
    }

    @Override
    public void addWhole(List<Operation> all) {
        result = HistoryResult.of(new History(all));
    }

    private KeyWindow window(Operation operation) {
        return keys.computeIfAbsent(operation.action().key(), KeyWindow::new);
    }

    @Override
    public Verdict verdict() {
        if (result != null) {
            return result.verdict();
        }
        return succeeded
                ? Verdict.held(
                        HistoryChecks.LINEARIZABLE,
                        new Evidence(operations, "operation"),
                        String.format(Locale.ROOT, "%%s on %,d keys are linearizable", keys.size()))
                : Verdict.notChecked(HistoryChecks.LINEARIZABLE, "no operation succeeded");
    }

    @Override
    public Optional<Conflict> conflict() {
        return result == null ? Optional.empty() : result.conflict();
    }

    /** Returns the number of operations in memory. */
    int kept() {
        return keys.values().stream().mapToInt(KeyWindow::size).sum();
    }
}
