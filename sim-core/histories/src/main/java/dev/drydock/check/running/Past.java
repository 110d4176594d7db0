package dev.drydock.check.running;

import dev.drydock.check.HistoryChecks;
import dev.drydock.check.Linearizability;
import dev.drydock.check.OperationText;
import dev.drydock.check.cause.HistoryResult;
import dev.drydock.check.cause.Seen;
import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What is left of the operations on a key that were put in order and forgotten.
 *
 * <p>Later operations may have no order after these, but one after another order of the same. So a violation needs more:
 * the later ones must have no order together with the operations that stored the last value, and with the writes of
 * unknown outcome that were only assumed to take effect. This is sufficient, because an order of the whole history stays
 * valid without a value and all operations that store or see it. Only a failed compare-and-set may need the missing value,
 * and none that was invoked after that value was certainly replaced.
 */
final class Past {
    /** The last write, and the compare-and-sets that succeeded after it. */
    private final List<Operation> chain = new ArrayList<>(1);

    private final List<Operation> assumed = new ArrayList<>(0);

    /** A time by which all forgotten values had been replaced, in every order. */
    private long replaced = Long.MIN_VALUE;

    /**
     * Adds the next operation of the order.
     *
     * @param certain false if it might also have had no effect
     * @param witnessed when a successful operation completed that was invoked after this one took effect
     */
    void add(Operation operation, boolean certain, long witnessed) {
        if (operation.outcome() == Outcome.FAIL || operation.action() instanceof Action.Read) {
            return;
        }
        if (operation.action() instanceof Action.Write) {
            chain.clear();
        }
        chain.add(operation);
        replaced = Math.max(replaced, witnessed);
        if (!certain) {
            assumed.add(operation);
        }
    }

    /** Returns the value of the key after these operations; empty if it has none. */
    Optional<String> value() {
        return chain.isEmpty() ? Optional.empty() : Seen.made(chain.getLast());
    }

    int size() {
        return chain.size() + assumed.size();
    }

    /** Returns a violation, or that nothing is decided, for later operations that were not put in order after these. */
    HistoryResult judge(String key, List<Operation> later) {
        List<Operation> all = new ArrayList<>(chain);
        assumed.stream().filter(operation -> !chain.contains(operation)).forEach(all::add);
        later.stream()
                .filter(operation -> !KeyWindow.isFailedCas(operation) || operation.invokedNanos() > replaced)
                .forEach(all::add);
        all.sort(Comparator.comparingLong(Operation::invokedNanos));
        HistoryResult result = HistoryResult.of(new History(all));
        if (result.conflict().isPresent()) {
            Operation culprit = result.conflict()
                    .get()
                    .operations()
                    .get(result.conflict().get().culprit());
            return !chain.isEmpty() && sawMissingValue(culprit, all)
                    ? new HistoryResult(staleOrUnwritten(key, culprit), result.conflict())
                    : result;
        }
        return result.verdict().status() == Verdict.Status.UNDECIDED
                ? result
                : new HistoryResult(
                        HistoryChecks.verdict(
                                new Linearizability.Undecided(key, "its early operations were forgotten")),
                        Optional.empty());
    }

    /** @param shown one of the operations, with shortened values */
    private static boolean sawMissingValue(Operation shown, List<Operation> operations) {
        return operations.stream()
                .filter(each -> each.process() == shown.process() && each.invokedNanos() == shown.invokedNanos())
                .filter(each -> !(each.action() instanceof Action.Read read
                        && read.value().isEmpty()))
                .map(Seen::value)
                .anyMatch(value ->
                        value.isPresent() && operations.stream().map(Seen::made).noneMatch(value::equals));
    }

    private Verdict staleOrUnwritten(String key, Operation culprit) {
        return Verdict.broken(
                HistoryChecks.LINEARIZABLE,
                String.format(
                        Locale.ROOT,
                        "stale or unwritten value on key %s: client %d's %s (%.3f s) found a value that had been"
                                + " overwritten by %.3f s, or was never written",
                        key,
                        culprit.process(),
                        OperationText.of(culprit),
                        culprit.completedNanos() / 1e9,
                        replaced / 1e9),
                Violation.of("stale or unwritten value", culprit.completedNanos()));
    }
}
