package dev.drydock.record.edn;

import dev.drydock.record.Action;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Interprets the values of a history's operations, once it is known whether they name keys. */
final class ActionDecoder {
    private static final String ONE_OBJECT = "register";

    private final boolean keyed;
    private final boolean versioned;
    private final ReadingNotes notes;
    private final Syntax syntax;
    /** Texts assembled from parts; most are repeated. */
    private final Recent<String> texts = new Recent<>();

    /**
     * @param keyed true if operations name keys, as {@code :key} or in the value
     * @param versioned true if values are pairs of a version, which is ignored, and the actual value
     */
    ActionDecoder(boolean keyed, boolean versioned, ReadingNotes notes, Syntax syntax) {
        this.syntax = syntax;
        this.notes = notes;
        this.keyed = keyed;
        this.versioned = versioned;
    }

    /**
     * Returns the action of an operation.
     *
     * @param completion null if there is none
     */
    Action action(ClientEvent invocation, ClientEvent completion) throws HistoryFormatException {
        RegisterFunction function = RegisterFunction.of(invocation);
        String key = ONE_OBJECT;
        EdnValue value = invocation.value();
        if (invocation.key() != null) {
            key = text(invocation.key());
        } else if (keyed
                && function == RegisterFunction.DELETE
                && value != null
                && !value.isNil()
                && KeyDetector.pair(value) == null) {
            key = text(value);
        } else if (keyed) {
            List<EdnValue> pair = KeyDetector.pair(value);
            if (pair == null) {
                throw new HistoryFormatException(
                        invocation.place(),
                        syntax.words("this operation has no key; give it as :key or in :value [key value]"));
            }
            key = text(pair.get(0));
            value = pair.get(1);
        }
        value = withoutVersion(value);
        if (completion != null) {
            requireKey(key, invocation, completion);
        }
        return switch (function) {
            case READ -> new Action.Read(key, returned(key, invocation, completion));
            case WRITE -> {
                if (value == null) {
                    throw new HistoryFormatException(invocation.place(), syntax.words("a write must have a :value"));
                }
                yield new Action.Write(key, text(value));
            }
            case CAS -> {
                List<EdnValue> pair = expectedAndNew(value, invocation);
                yield new Action.Cas(key, text(pair.get(0)), text(pair.get(1)));
            }
            case DELETE -> new Action.Write(key, EdnValue.Scalar.NIL.text());
            case NOTHING -> throw new IllegalStateException("an operation that does nothing has no action");
        };
    }

    private void requireKey(String key, ClientEvent invocation, ClientEvent completion) throws HistoryFormatException {
        if (completion.key() != null && !text(completion.key()).equals(key)) {
            throw PairedEvents.another(invocation, completion);
        }
    }

    /**
     * Returns the outcome of a write that is recorded as a success, whose answer may say otherwise.
     */
    Outcome outcome(Action.Write write, ClientEvent invocation, ClientEvent completion) throws HistoryFormatException {
        EdnValue answer = answer(write, invocation, completion);
        if (answer.text().equals(write.value())
                || answer.isNil()
                || List.of("true", "ok", "\"\"").contains(answer.name().toLowerCase(Locale.ROOT))) {
            return Outcome.OK;
        }
        boolean unknown =
                (answer.isFalse() || answer.isRefusal()) && RegisterFunction.of(invocation) != RegisterFunction.DELETE;
        noteIgnored(answer, invocation, completion, unknown);
        return unknown ? Outcome.INFO : Outcome.OK;
    }

    /** Returns whether a compare-and-set that is recorded as a success swapped: a client may pass on the store's answer. */
    CasAnswer swapped(Action.Cas cas, ClientEvent invocation, ClientEvent completion) throws HistoryFormatException {
        if (completion.value() instanceof EdnValue.Mapping map && CasAnswer.ofFields(map) != CasAnswer.UNCLEAR) {
            return CasAnswer.ofFields(map);
        }
        EdnValue answer = answer(cas, invocation, completion);
        CasAnswer meaning = CasAnswer.of(answer, cas);
        if (meaning == CasAnswer.UNCLEAR) {
            noteIgnored(answer, invocation, completion, false);
        }
        return meaning;
    }

    /** Returns the value of a completion without its key and version; nil if it only repeats that of the invocation. */
    EdnValue answer(Action action, ClientEvent invocation, ClientEvent completion) throws HistoryFormatException {
        EdnValue answer = completion.value();
        if (answer == null || answer.equals(invocation.value())) {
            return EdnValue.Scalar.NIL;
        }
        List<EdnValue> pair = keyed && invocation.key() == null ? KeyDetector.pair(answer) : null;
        return withoutVersion(pair != null && text(pair.get(0)).equals(action.key()) ? pair.get(1) : answer);
    }

    private void noteIgnored(EdnValue answer, ClientEvent invocation, ClientEvent completion, boolean unknown) {
        notes.add(
                invocation.function() + unknown,
                () -> "This ignores the answer " + syntax.quote(answer) + " in " + completion.where()
                        + " and others like it: the " + invocation.function().toLowerCase(Locale.ROOT)
                        + (unknown ? " may or may not have taken effect" : " counts as done")
                        + syntax.words(". Record :fail if it had no effect."));
    }

    private Optional<String> returned(String key, ClientEvent invocation, ClientEvent completion)
            throws HistoryFormatException {
        if (completion == null || completion.type() != EventType.OK || completion.value() == null) {
            return Optional.empty();
        }
        EdnValue value = completion.value();
        if (value.isRefusal()) {
            notes.add(
                    "absent",
                    () -> "A read that is not ok and has no error, as in " + completion.where()
                            + ", counts as one that found no value.");
            return Optional.empty();
        }
        if (keyed && invocation.key() == null) {
            // Some clients answer with the value only; the key is then that of the invocation.
            List<EdnValue> pair = KeyDetector.pair(value);
            if (pair != null && !text(pair.get(0)).equals(key)) {
                throw PairedEvents.another(invocation, completion);
            }
            value = pair == null ? value : pair.get(1);
        }
        value = withoutVersion(value);
        return value.isNil() ? Optional.empty() : Optional.of(text(value));
    }

    private EdnValue withoutVersion(EdnValue value) {
        return versioned
                        && value != null
                        && value.bare() instanceof EdnValue.Sequence pair
                        && pair.elements().size() == 2
                ? pair.elements().get(1)
                : value;
    }

    private List<EdnValue> expectedAndNew(EdnValue value, ClientEvent event) throws HistoryFormatException {
        EdnValue bare = value == null ? EdnValue.Scalar.NIL : value.bare();
        if (bare instanceof EdnValue.Sequence pair && pair.elements().size() == 2) {
            return pair.elements();
        }
        if (bare instanceof EdnValue.Mapping map && map.entries().size() == 2) {
            for (String before : List.of("old", "from", "expected")) {
                EdnValue after = map.get(before.equals("from") ? "to" : "new");
                if (map.get(before) != null && after != null) {
                    return List.of(map.get(before), after);
                }
            }
        }
        throw new HistoryFormatException(event.place(), syntax.words("a cas must have a :value [expected new]"));
    }

    private String text(EdnValue value) throws HistoryFormatException {
        if (value instanceof EdnValue.Scalar || value instanceof EdnValue.Quoted) {
            return value.text();
        }
        if (value instanceof EdnValue.Unreadable wrong) {
            throw new HistoryFormatException(wrong.place(), wrong.problem());
        }
        return texts.shared(value.text());
    }
}
