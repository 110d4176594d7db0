package dev.drydock.record.edn;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Reads a history as one of registers. */
final class RegisterReading implements Vocabulary {
    private static final String TRANSACTION = "txn";

    private final HistoryForm form;
    private final Set<RegisterFunction> allowed = EnumSet.allOf(RegisterFunction.class);
    private final List<Operation> operations = new ArrayList<>();
    private final List<Operation> failed = new ArrayList<>();
    private final KeyDetector evidence = new KeyDetector();

    /** True if the lines have no function, which is optional in histories of transactions. */
    private boolean nameless;

    RegisterReading(HistoryForm form) {
        this.form = form;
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
        ActionDecoder meaning = new ActionDecoder(found.keyed(), evidence.versioned(), log.notes);
        HistorySource source = events.convert(pair -> add(pair, meaning, log.notes));
        return new RecordedHistory(new History(operations), found, evidence.versioned(), failed, source);
    }

    private Operation add(PairedEvents.Pair pair, ActionDecoder meaning, ReadingNotes notes)
            throws HistoryFormatException {
        RegisterFunction function = RegisterFunction.of(pair.invocation());
        if (function == RegisterFunction.NOTHING) {
            return null;
        }
        Action action = meaning.action(pair.invocation(), pair.completion());
        Outcome outcome = pair.outcome() == Outcome.OK
                ? meaning.outcome(action, pair.invocation(), pair.completion())
                : pair.outcome();
        Operation operation = new Operation(
                pair.invocation().process(),
                action,
                pair.invoked(),
                pair.invoked(),
                outcome == Outcome.INFO ? Long.MAX_VALUE : pair.completed(),
                outcome);
        if (outcome == Outcome.FAIL) {
            failed.add(operation);
            if (function == RegisterFunction.READ
                    && Outcomes.saysAbsent(pair.completion().error())) {
                notes.add(
                        "failed reads",
                        () -> "This ignores reads that failed because there was no value, as in line "
                                + pair.completion().line() + "; record them as :ok with nil to have them checked.");
            }
        }
        if (outcome != Outcome.FAIL
                || function != RegisterFunction.CAS
                || ActionDecoder.mismatched(pair.completion())) {
            operations.add(operation);
        }
        return operation;
    }
}
