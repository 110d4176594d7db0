package dev.drydock.record.edn;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.TransactionSteps.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Reads a history as one of transactions on registers and lists, whatever the name of their function. */
final class TransactionReading implements Vocabulary {
    private static final String EXAMPLE = "[[:r 1 nil] [:w 2 5] [:append 3 6]]";
    private static final int PARTS = 3;

    private final TransactionSteps steps = new TransactionSteps();

    /** For each event, the index after its last step. */
    private final Columns.Ints ends = new Columns.Ints();

    private int events;
    private boolean beyondRegisters;

    /** The first record whose status is only "not ok", without an error; null for none. */
    private RecordPlace refused;

    /** Returns true once there is an append, or a transaction with several steps. */
    boolean isBeyondRegisters() {
        return beyondRegisters;
    }

    @Override
    public String interpret(RawOperation draft, EventType type) throws HistoryFormatException {
        add(draft, type);
        return consumed(draft);
    }

    /** Clears what {@link #add} has stored, so that the log does not store it too. Returns null, the function of any transaction. */
    static String consumed(RawOperation draft) {
        if (draft.key != null) {
            draft.unused.add("key");
        }
        draft.key = null;
        draft.value = draft.value != null && draft.value.isRefusal() ? draft.value : null;
        return null;
    }

    /** Stores the steps of the next event, and leaves it as it is. */
    void add(RawOperation draft, EventType type) throws HistoryFormatException {
        if (type == EventType.OK && draft.value != null && draft.value.isRefusal()) {
            refused = refused == null ? draft.recordPlace() : refused;
        } else if (type == EventType.INVOKE || type == EventType.OK) {
            if (draft.value == null || !(draft.value.bare() instanceof EdnValue.Sequence list)) {
                throw notOne(draft);
            }
            boolean alone = list.elements().size() == PARTS
                    && Kind.named(list.elements().getFirst()) != null;
            List<EdnValue> all = alone ? List.of(list) : list.elements();
            for (EdnValue step : all) {
                add(step, type, draft);
            }
            beyondRegisters |= all.size() > 1;
        }
        ends.set(events++, steps.size());
    }

    private static HistoryFormatException notOne(RawOperation draft) {
        return new HistoryFormatException(
                draft.place(),
                draft.syntax.words("the :value of a transaction must be a list such as " + EXAMPLE)
                        + (draft.value == null ? ", but this has none" : ", not " + draft.syntax.quote(draft.value))
                        + (draft.function == null || draft.function.name().equals("txn")
                                ? ""
                                : "; operations that are not transactions are checked without --consistency, in a"
                                        + " history of their own"));
    }

    private void add(EdnValue step, EventType type, RawOperation draft) throws HistoryFormatException {
        if (!(step instanceof EdnValue.Sequence list)) {
            throw notOne(draft);
        }
        List<EdnValue> parts = list.elements();
        Kind kind = parts.size() == PARTS ? Kind.named(parts.getFirst()) : null;
        if (kind == null) {
            throw new HistoryFormatException(
                    draft.place(),
                    draft.syntax.words(
                                    "each operation of a transaction must be [:r key value], [:w key value] or [:append key value], not ")
                            + draft.syntax.quote(step));
        }
        EdnValue value = kind == Kind.READ && type == EventType.INVOKE ? EdnValue.Scalar.NIL : parts.get(2);
        if (kind != Kind.READ && value.isNil()) {
            throw new HistoryFormatException(
                    draft.place(),
                    "a write must have a value, but " + draft.syntax.quote(step)
                            + " has none; record a deletion as a write of a value of its own");
        }
        requireReadable(parts.get(1), draft);
        requireReadable(value, draft);
        beyondRegisters |= kind == Kind.APPEND;
        steps.add(kind, parts.get(1), value, draft);
    }

    private static void requireReadable(EdnValue value, RawOperation draft) throws HistoryFormatException {
        if (value instanceof EdnValue.Sequence list) {
            for (EdnValue element : list.elements()) {
                requireReadable(element, draft);
            }
        } else if (!(value instanceof EdnValue.Scalar)) {
            PlainValues.of(value, draft.place());
        }
    }

    /** Matches the events, and checks each answer against its request. */
    RecordedTransactions transactions(EventLog log) throws HistoryFormatException {
        PairedEvents paired = new PairedEvents(log);
        RecordedTransactions.Rows rows = new RecordedTransactions.Rows();
        if (refused != null) {
            log.notes.add(
                    "not ok",
                    "A transaction that is only \"not ok\", as in ",
                    refused,
                    ", may have committed; give it the status fail if it was certainly rolled back.");
        }
        HistorySource source = paired.visit((begun, ended, pair) -> {
            boolean committed = pair.outcome() == Outcome.OK
                    && !EdnValue.Scalar.REFUSED.equals(pair.completion().value());
            if (committed) {
                requireAnswer(begun, ended, pair, log.syntax);
            }
            int event = committed ? ended : begun;
            for (int step = first(event); step < ends.get(event); step++) {
                requireOneType(step, committed ? pair.completion() : pair.invocation(), log.syntax);
            }
            Outcome outcome = committed || pair.outcome() == Outcome.FAIL ? pair.outcome() : Outcome.INFO;
            rows.add(pair, outcome, first(event), ends.get(event));
        });
        return new RecordedTransactions(steps, rows, !log.anonymous, source);
    }

    private int first(int event) {
        return event == 0 ? 0 : ends.get(event - 1);
    }

    private void requireAnswer(int begun, int ended, PairedEvents.Pair pair, Syntax syntax)
            throws HistoryFormatException {
        int asked = ends.get(begun) - first(begun);
        int answered = ends.get(ended) - first(ended);
        String difference =
                asked == answered ? null : "it has " + CountText.of(answered, "operation") + ", not " + asked;
        for (int i = 0; difference == null && i < asked; i++) {
            int request = first(begun) + i;
            int answer = first(ended) + i;
            if (steps.kind(request) != steps.kind(answer)
                    || !steps.key(request).equals(steps.key(answer))
                    || (steps.kind(request) != Kind.READ
                            && !Objects.equals(steps.value(request), steps.value(answer)))) {
                difference = "operation " + (i + 1) + " differs: the request has " + quote(request, syntax)
                        + ", and this has " + quote(answer, syntax);
            }
        }
        if (difference != null) {
            throw new HistoryFormatException(
                    pair.completion().place(),
                    "a transaction that commits must repeat the operations of its request ("
                            + pair.invocation().where() + ") with the values that it read, but " + difference);
        }
    }

    private String quote(int step, Syntax syntax) {
        String form = switch (steps.kind(step)) {
            case READ -> "[:r %s %s]";
            case WRITE -> "[:w %s %s]";
            case APPEND -> "[:append %s %s]";
        };
        String value = steps.value(step);
        return String.format(
                Locale.ROOT,
                syntax.words(form),
                ReadingNotes.brief(EdnText.written(steps.key(step).text)),
                value == null ? syntax.words("nil") : ReadingNotes.brief(EdnText.written(value)));
    }

    private void requireOneType(int step, ClientEvent event, Syntax syntax) throws HistoryFormatException {
        TransactionSteps.Key key = steps.key(step);
        if (key.appended == null
                || steps.kind(step) == Kind.APPEND
                || steps.readsList(step)
                || steps.value(step) == null) {
            return;
        }
        String list = "key " + ReadingNotes.brief(key.text) + " is a list, because " + key.appended.in(event.unit())
                + " appends to it, so ";
        throw new HistoryFormatException(
                event.place(),
                steps.kind(step) == Kind.WRITE
                        ? list + syntax.words("it must not be written with :w; use another key for the register")
                        : list
                                + syntax.words("a read must return nil or all elements in order, such as [1 2], not ")
                                + ReadingNotes.brief(EdnText.written(steps.value(step))));
    }
}
