package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.FailureReason;
import dev.drydock.record.edn.RecordedHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the clients of a recorded history saw. Jepsen's {@code :fail} says only that an operation had no effect, but its error
 * may say more: an operation whose key did not exist has read nil.
 *
 * <p>If objects have an initial value, a store may keep no key for it. A missing key then counts only once another operation
 * has shown that the key was written.
 */
public final class Observations {
    private final RecordedHistory recorded;

    private final List<Operation> reads = new ArrayList<>();

    private final List<Operation> operations;
    private final List<String> notes = new ArrayList<>();

    /**
     * Interprets the failed operations of a history.
     *
     * @param options of which the initial value matters, and whether failed compare-and-sets are ignored
     * @param missingKeys false if a key that did not exist says nothing, as in Knossos
     */
    public Observations(RecordedHistory recorded, CheckOptions options, boolean missingKeys) {
        this.recorded = recorded;
        operations = new ArrayList<>(recorded.history().operations());
        String initial = options.initial().orElse(OperationValues.NIL);
        List<Operation> early = new ArrayList<>();
        // When each key was first known to be written, and which processes know that.
        Map<String, Long> written = new HashMap<>();
        Set<List<Object>> witnesses = new LinkedHashSet<>();
        boolean startsEmpty = initial.equals(OperationValues.NIL);
        for (int i = 0, end = recorded.has(FailureReason.NO_KEY) ? operations.size() : 0; i < end; i++) {
            Operation each = operations.get(i);
            String key = each.action().key();
            boolean isCas = each.action() instanceof Action.Cas;
            if (!startsEmpty && showsWrite(each, initial)) {
                if (written.merge(key, each.completedNanos(), Math::min) == each.completedNanos()) {
                    witnesses.add(List.of(key, each.process()));
                }
            } else if (each.outcome() == Outcome.FAIL
                    && recorded.reason(each) == FailureReason.NO_KEY
                    && (isCas ? options.failedCas() != FailedCas.IGNORED : missingKeys)) {
                boolean counts = missingKeys
                        && (startsEmpty
                                || each.invokedNanos() > written.getOrDefault(key, Long.MAX_VALUE)
                                || witnesses.contains(List.of(key, each.process())));
                operations.set(i, asRead(each, counts ? Outcome.OK : Outcome.FAIL));
                (counts ? reads : early).add(operations.get(i));
            }
        }
        if (!reads.isEmpty()) {
            notes.add("An operation whose key did not exist, as in " + where(reads.getFirst())
                    + ", counts as a read of nil.");
        }
        if (missingKeys && !early.isEmpty()) {
            notes.add("This ignores that a key did not exist before its first write, as in " + where(early.getFirst())
                    + ": the store may keep no key for the initial value.");
        }
    }

    /** Returns true if an operation wrote its key, or read what was written. */
    private boolean showsWrite(Operation each, String initial) {
        return each.outcome() == Outcome.OK
                && !recorded.unclear().contains(each)
                && !(each.action() instanceof Action.Read && initial.equals(OperationValues.seen(each)));
    }

    private static Operation asRead(Operation failed, Outcome outcome) {
        return new Operation(
                failed.process(),
                new Action.Read(failed.action().key(), Optional.empty()),
                failed.intendedNanos(),
                failed.invokedNanos(),
                failed.completedNanos(),
                outcome);
    }

    private String where(Operation operation) {
        return recorded.origin(operation).where();
    }

    /** Returns the operations of the history, with reads in place of those that found no key. */
    public List<Operation> operations() {
        return operations;
    }

    /** Returns the operations that are reads of nil in {@link #operations} because they found no key. */
    public List<Operation> foundNoKey() {
        return List.copyOf(reads);
    }

    /** Returns sentences about what was assumed or ignored. */
    public List<String> notes() {
        return List.copyOf(notes);
    }
}
