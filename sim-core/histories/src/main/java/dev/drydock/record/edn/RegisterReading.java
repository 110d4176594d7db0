package dev.drydock.record.edn;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads a history as one of registers. */
final class RegisterReading implements Vocabulary {
    private static final String TRANSACTION = "txn";

    private final HistoryForm form;
    private final boolean mayAppend;
    private final Set<RegisterFunction> allowed = EnumSet.allOf(RegisterFunction.class);
    private final List<Operation> operations = new ArrayList<>();
    private final List<Operation> failed = new ArrayList<>();
    private final Map<RecordedHistory.Same, FailureReason> reasons = new LinkedHashMap<>();
    private final Set<Operation> unclear = new LinkedHashSet<>();
    private final KeyDetector evidence = new KeyDetector();

    /** True if the lines have no function, which is optional in histories of transactions. */
    private boolean nameless;

    private boolean appended;

    /** @param mayAppend true if the caller reads the events as calls if there is an append */
    RegisterReading(HistoryForm form, boolean mayAppend) {
        this.form = form;
        this.mayAppend = mayAppend;
        allowed.removeIf(function -> !function.isAmong(form.functions()));
    }

    @Override
    public String interpret(RawOperation draft, EventType type) throws HistoryFormatException {
        nameless |= draft.function == null && Transactions.isOne(draft.value);
        if (!nameless && draft.function == null && type != EventType.INVOKE) {
            return null;
        }
        String name =
                nameless ? TRANSACTION : draft.required(draft.function, "f").name();
        RegisterFunction function = RegisterFunction.named(name);
        if (function == null || Transactions.looksLikeOne(draft.value)) {
            Transactions.refuseAppends(draft);
        }
        String append = function == null && mayAppend ? CallReading.append(name) : null;
        if (append != null) {
            appended = true;
            return append;
        }
        if (name.equals(TRANSACTION) || Transactions.looksLikeOne(draft.value)) {
            Transactions.Single single = Transactions.single(draft.value, type, draft);
            function = single.call();
            draft.key = single.key();
            draft.value = single.value();
        }
        if (type == EventType.INVOKE && function == RegisterFunction.READ) {
            requireOneKey(draft);
        }
        if (function == null ? !name.equals(TRANSACTION) : !allowed.contains(function)) {
            throw new HistoryFormatException(
                    draft.functionPlace(),
                    RegisterFunction.refusal(nameless ? name : draft.function.text(), name, form.functions()));
        }
        if (type == EventType.INVOKE) {
            evidence.add(function, draft.key, draft.value);
        }
        return function == null ? null : function.name();
    }

    boolean hasAppended() {
        return appended;
    }

    /** Rejects reads of several registers at once, {@code {:x nil, :y nil}}. */
    private static void requireOneKey(RawOperation draft) throws HistoryFormatException {
        if (draft.value instanceof EdnValue.Mapping map
                && map.entries().size() > 1
                && map.get("key") == null
                && map.entries().values().stream().allMatch(EdnValue::isNil)) {
            throw new HistoryFormatException(
                    draft.place(),
                    "this reads " + map.entries().size() + " keys at once, which needs --model multi-register");
        }
    }

    RecordedHistory history(EventLog log) throws HistoryFormatException {
        PairedEvents events = new PairedEvents(log);
        HistoryForm found = new HistoryForm(form.functions(), form.keyed() || evidence.keyed());
        ActionDecoder meaning = new ActionDecoder(found.keyed(), evidence.versioned(), log.notes, log.syntax);
        HistorySource source = events.convert(pair -> add(pair, meaning, log));
        return new RecordedHistory(
                new History(operations), found, evidence.versioned(), failed, reasons, unclear, source);
    }

    private Operation add(PairedEvents.Pair pair, ActionDecoder meaning, EventLog log) throws HistoryFormatException {
        RegisterFunction function = RegisterFunction.of(pair.invocation());
        if (function == RegisterFunction.NOTHING) {
            return null;
        }
        Action action = meaning.action(pair.invocation(), pair.completion());
        FailureReason reason = pair.completion() == null
                        || (pair.outcome() == Outcome.OK && pair.completion().error() == null)
                ? FailureReason.UNSTATED
                : log.storeErrors.of(pair.completion());
        if (pair.outcome() == Outcome.FAIL) {
            return addFailed(operation(pair, action, Outcome.FAIL), function, reason);
        } else if (pair.outcome() == Outcome.OK && action instanceof Action.Cas cas) {
            return reason.isObservation()
                    ? addFailed(operation(pair, cas, Outcome.FAIL), function, reason)
                    : addAnswered(pair, cas, meaning);
        } else if (pair.outcome() == Outcome.INFO && reason == FailureReason.NO_KEY) {
            log.notes.add(
                    "unknown and missing",
                    () -> "This ignores that a key did not exist where the outcome is unknown, as in "
                            + pair.completion().where()
                            + log.syntax.words("; record :fail if that was the store's answer."));
        }
        Operation operation = operation(
                pair,
                action,
                pair.outcome() == Outcome.OK && action instanceof Action.Write write
                        ? meaning.outcome(write, pair.invocation(), pair.completion())
                        : pair.outcome());
        operations.add(operation);
        return operation;
    }

    /** Adds a compare-and-set that is recorded as a success. */
    private Operation addAnswered(PairedEvents.Pair pair, Action.Cas cas, ActionDecoder meaning)
            throws HistoryFormatException {
        CasAnswer answer = meaning.swapped(cas, pair.invocation(), pair.completion());
        if (answer == CasAnswer.NOT_SWAPPED) {
            FailureReason reason = CasAnswer.reason(meaning.answer(cas, pair.invocation(), pair.completion()));
            return addFailed(operation(pair, cas, Outcome.FAIL), RegisterFunction.CAS, reason);
        }
        Operation operation = operation(pair, cas, Outcome.OK);
        operations.add(operation);
        if (answer == CasAnswer.UNCLEAR) {
            unclear.add(operation);
        }
        return operation;
    }

    private Operation addFailed(Operation operation, RegisterFunction function, FailureReason reason) {
        boolean isCas = function == RegisterFunction.CAS;
        failed.add(operation);
        if (!isCas || reason != FailureReason.UNRELATED) {
            operations.add(operation);
        }
        // A write creates its key, so whatever it did not find was something else.
        if (isCas ? reason.isObservation() : reason == FailureReason.NO_KEY && function != RegisterFunction.WRITE) {
            reasons.put(new RecordedHistory.Same(operation), reason);
        }
        return operation;
    }

    private static Operation operation(PairedEvents.Pair pair, Action action, Outcome outcome) {
        return new Operation(
                pair.invocation().process(),
                action,
                pair.invoked(),
                pair.invoked(),
                outcome == Outcome.INFO ? Long.MAX_VALUE : pair.completed(),
                outcome);
    }
}
