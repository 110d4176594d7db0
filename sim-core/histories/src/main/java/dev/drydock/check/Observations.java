package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.FailureReason;
import dev.drydock.record.edn.RecordedHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the clients of a recorded history saw. Jepsen's {@code :fail} says only that an operation had no effect, but its error
 * may say more: an operation whose key did not exist has read nil.
 *
 * <p>If objects have an initial value, a store may keep no key for it. A missing key then counts only once another operation
 * has shown that the key was written.
 */
public final class Observations {
    private final RecordedHistory recorded;

    /** For each failed operation that counts as a read, that read. */
    private final Map<Operation, Operation> reads = new LinkedHashMap<>();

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
        List<Operation> missing = recorded.reasons().entrySet().stream()
                .filter(failure -> missingKeys && failure.getValue() == FailureReason.NO_KEY)
                .map(Map.Entry::getKey)
                .filter(each -> options.failedCas() != FailedCas.IGNORED || !(each.action() instanceof Action.Cas))
                .toList();
        List<Operation> early = new ArrayList<>();
        String initial = options.initial().orElse(OperationValues.NIL);
        Map<String, Long> written = missing.isEmpty() || initial.equals(OperationValues.NIL) ? null : written(initial);
        Map<Operation, Operation> replaced = new HashMap<>();
        for (Operation each : missing) {
            if (written == null
                    || each.invokedNanos() > written.getOrDefault(each.action().key(), Long.MAX_VALUE)) {
                reads.put(each, asRead(each, Outcome.OK));
            } else {
                early.add(each);
                replaced.put(each, asRead(each, Outcome.FAIL));
            }
        }
        replaced.putAll(reads);
        operations = missing.isEmpty()
                ? recorded.history().operations()
                : recorded.history().operations().stream()
                        .map(each -> replaced.getOrDefault(each, each))
                        .toList();
        if (!reads.isEmpty()) {
            notes.add("An operation whose key did not exist, as in "
                    + where(reads.keySet().iterator().next()) + ", counts as a read of nil.");
        }
        if (!early.isEmpty()) {
            notes.add("This ignores that a key did not exist before its first write, as in " + where(early.getFirst())
                    + ": the store may keep no key for the initial value.");
        }
    }

    /** Returns, for each key, the earliest end of an operation that wrote it or read what was written. */
    private Map<String, Long> written(String initial) {
        Map<String, Long> written = new HashMap<>();
        for (Operation each : recorded.history().operations()) {
            if (each.outcome() == Outcome.OK
                    && !recorded.unclear().contains(each)
                    && !(each.action() instanceof Action.Read && initial.equals(OperationValues.seen(each)))) {
                written.merge(each.action().key(), each.completedNanos(), Math::min);
            }
        }
        return written;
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
        return List.copyOf(reads.values());
    }

    /** Returns sentences about what was assumed or ignored. */
    public List<String> notes() {
        return List.copyOf(notes);
    }
}
