package dev.drydock.record.edn;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a history as calls of an object of any type. Calls name a key by {@code :key}, or as in Jepsen's independent tests:
 * then every invocation has a {@code :value [key value]}, and in some the value is nil or a list of lists.
 */
final class CallReading implements Vocabulary {
    static final String APPEND = "append";
    private static final String GET_AND_APPEND = "get-and-append";

    /** The functions of a string, by their numbers in Porcupine's key-value model and in MIT's labs. */
    static final List<String> NUMBERED = List.of("get", "put", APPEND, GET_AND_APPEND);

    private static final String TRANSACTION = "txn";

    private final List<String> functions;
    private final boolean ofStrings;
    private final Map<String, String> known = new HashMap<>();
    private final List<Call> calls = new ArrayList<>();
    private final List<RecordedCalls.NoKey> foundNoKey = new ArrayList<>();
    private final Recent<Object> values = new Recent<>();

    private boolean named;
    private boolean allPairs = true;
    private boolean telling;

    CallReading(List<String> functions) {
        this.functions = functions;
        this.ofStrings = functions.containsAll(NUMBERED);
        functions.forEach(function -> known.put(Field.letters(function), function));
    }

    /** Returns the function of a string that appends and has this name; null if there is none. */
    static String append(String name) {
        return switch (Field.letters(name)) {
            case APPEND -> APPEND;
            case "getandappend" -> GET_AND_APPEND;
            default -> null;
        };
    }

    @Override
    public List<String> numbered() {
        return ofStrings ? NUMBERED : List.of();
    }

    @Override
    public String interpret(RawOperation draft, EventType type) throws HistoryFormatException {
        if (ofStrings) {
            Transactions.refuseAppends(draft);
        }
        if (draft.function == null && type != EventType.INVOKE) {
            return null;
        }
        if (draft.function == null && Transactions.isOne(draft.value) && known.containsKey(TRANSACTION)) {
            return TRANSACTION;
        }
        String name = draft.required(draft.function, "f").name();
        String function = known.get(Field.letters(name));
        if (function == null) {
            throw new HistoryFormatException(
                    draft.functionPlace(), RegisterFunction.refusal(draft.function.text(), name, functions));
        }
        return function;
    }

    RecordedCalls calls(EventLog log) throws HistoryFormatException {
        PairedEvents events = new PairedEvents(log);
        events.invocations(this::look);
        HistorySource source = events.convert(pair -> add(pair, log));
        return new RecordedCalls(calls, foundNoKey, named || isInPairs(), source);
    }

    private void look(ClientEvent invocation) {
        named |= invocation.key() != null;
        List<EdnValue> pair = keyAndValue(invocation.value());
        allPairs &= pair != null;
        telling |= pair != null && (pair.get(1).isNil() || Transactions.looksLikeOne(pair.get(1)));
    }

    private boolean isInPairs() {
        return !named && allPairs && telling;
    }

    private static List<EdnValue> keyAndValue(EdnValue value) {
        List<EdnValue> pair = KeyDetector.pair(value);
        boolean ofOneEntry = pair != null && value.bare() instanceof EdnValue.Mapping map && map.get("key") == null;
        return pair == null || ofOneEntry || pair.get(0) instanceof EdnValue.Sequence ? null : pair;
    }

    private Call add(PairedEvents.Pair pair, EventLog log) throws HistoryFormatException {
        StoreErrors errors = log.storeErrors;
        ClientEvent invocation = pair.invocation();
        ClientEvent completion = pair.completion();
        EdnValue key = invocation.key();
        EdnValue input = invocation.value();
        EdnValue output = pair.outcome() == Outcome.OK ? completion.value() : null;
        if (named && key == null) {
            throw new HistoryFormatException(
                    invocation.place(), log.syntax.words("this operation must have a :key, as others have"));
        } else if (completion != null
                && completion.key() != null
                && !completion.key().equals(key)) {
            throw PairedEvents.another(invocation, completion);
        } else if (isInPairs()) {
            key = keyAndValue(input).get(0);
            input = keyAndValue(input).get(1);
            List<EdnValue> answer = keyAndValue(output);
            output = answer != null && answer.get(0).equals(key) ? answer.get(1) : output;
        }
        // An operation that says only that it was not ok, such as a dequeue from an empty queue, had no effect.
        boolean refused = EdnValue.Scalar.REFUSED.equals(output);
        Call call = new Call(
                invocation.process(),
                key == null ? "" : key.text(),
                ofStrings ? RegisterFunction.ofString(invocation.function()) : invocation.function(),
                values.shared(PlainValues.of(input, invocation.place())),
                output == null || refused ? null : values.shared(PlainValues.of(output, completion.place())),
                pair.invoked(),
                pair.completed(),
                refused ? Outcome.FAIL : pair.outcome());
        calls.add(call);
        boolean absent = ofStrings && refused && RegisterFunction.named(call.function()) == RegisterFunction.READ;
        if (absent || (pair.outcome() == Outcome.FAIL && errors.of(completion) == FailureReason.NO_KEY)) {
            foundNoKey.add(
                    new RecordedCalls.NoKey(calls.size() - 1, EdnValue.Scalar.REFUSED.equals(completion.value())));
        }
        return call;
    }
}
