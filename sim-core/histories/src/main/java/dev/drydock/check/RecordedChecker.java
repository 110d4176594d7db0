package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.FailureReason;
import dev.drydock.record.edn.RecordedHistory;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks a recorded history of registers, whose operations are not all equally certain. A compare-and-set whose error says that
 * the value differed has seen another value even if other failures are {@link FailedCas#UNCERTAIN}. One whose answer was not
 * understood never causes an alarm: if there is an order once its outcome is unknown, the history is undecided.
 */
public final class RecordedChecker {
    /** The reason of a verdict that depends on {@link RecordedHistory#unclear}. */
    public static final String UNCLEAR_ANSWER = "the verdict depends on answers to cas that were not understood";

    private final RecordedHistory recorded;
    private final CheckOptions options;
    private final Observations observations;

    /** True if failed compare-and-sets count if their error gives the reason, and otherwise not. */
    private final boolean byReason;

    /**
     * Creates a checker that may use several threads.
     *
     * @param options without limits
     * @param missingKeys false if a key that did not exist says nothing, as in Knossos
     */
    public RecordedChecker(RecordedHistory recorded, CheckOptions options, boolean missingKeys) {
        this.recorded = recorded;
        this.options = options;
        observations = new Observations(recorded, options, missingKeys);
        byReason = options.failedCas() == FailedCas.UNCERTAIN && recorded.has(FailureReason.OTHER_VALUE);
    }

    public Observations observations() {
        return observations;
    }

    /** Returns the verdict; undecided if {@code stop} returns true before it is known. */
    public HistoryVerdict verdict(BooleanSupplier stop) {
        List<Operation> all = observations.operations();
        List<Operation> counted = counted(all);
        HistoryVerdict verdict = verdict(counted, byReason ? FailedCas.OBSERVED : options.failedCas(), stop);
        if (verdict instanceof HistoryVerdict.NotLinearizable(String key)
                && !recorded.unclear().isEmpty()) {
            HistoryVerdict certain = verdict(certain(all), decisive(), stop);
            return certain instanceof HistoryVerdict.Linearizable
                    ? new HistoryVerdict.Undecided(key, UNCLEAR_ANSWER)
                    : certain;
        }
        if (verdict instanceof HistoryVerdict.Linearizable && counted.size() < all.size()) {
            int keys = (int)
                    all.stream().map(each -> each.action().key()).distinct().count();
            return new HistoryVerdict.Linearizable(
                    all.size(),
                    keys,
                    verdict(all, FailedCas.OBSERVED, stop) instanceof HistoryVerdict.NotLinearizable(String key)
                            ? Optional.of(key)
                            : Optional.empty());
        }
        return verdict;
    }

    private HistoryVerdict verdict(List<Operation> operations, FailedCas reading, BooleanSupplier stop) {
        return new LinearizabilityChecker(options.withFailedCas(reading).withLimits(Long.MAX_VALUE, stop), true)
                .verdict(new History(operations));
    }

    /** Returns the reading under which the failed compare-and-sets of {@link #certain} decide the verdict. */
    public FailedCas decisive() {
        if (options.failedCas() != FailedCas.UNCERTAIN) {
            return options.failedCas();
        }
        return byReason ? FailedCas.OBSERVED : FailedCas.IGNORED;
    }

    /** Returns what is certain about some of the operations. A violation is always one of these. */
    public List<Operation> certain(List<Operation> operations) {
        return recorded.unclear().isEmpty()
                ? counted(operations)
                : counted(operations).stream()
                        .map(each -> recorded.unclear().contains(each) ? KeyOperations.open(each) : each)
                        .toList();
    }

    /** Returns some of the operations without the failed compare-and-sets that {@link #decisive} does not apply to. */
    public List<Operation> counted(List<Operation> operations) {
        return byReason
                ? operations.stream()
                        .filter(each -> each.outcome() != Outcome.FAIL
                                || !(each.action() instanceof Action.Cas)
                                || recorded.reason(each) == FailureReason.OTHER_VALUE)
                        .toList()
                : operations;
    }
}
