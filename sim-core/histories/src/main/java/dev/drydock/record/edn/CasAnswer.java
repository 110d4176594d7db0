package dev.drydock.record.edn;

import dev.drydock.record.Action;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The store's answer to a compare-and-set, where a client has recorded it as the value of an {@code :ok}: {@code false}, {@code
 * [4 9 false]}, {@code {:swapped? false}} or {@code :precondition-failed}.
 */
enum CasAnswer {
    SWAPPED,
    NOT_SWAPPED,
    /** Anything else, such as a number: it may be a revision, the number of changed rows, or the value that was found. */
    UNCLEAR;

    private static final Set<String> YES = Set.of("true", "ok", "success", "succeeded", "swapped", "casok");
    private static final Set<String> NO = Set.of("false", "fail", "failed", "failure", "notswapped");

    /** Interprets the value of a completion, without its key or version. */
    static CasAnswer of(EdnValue answer, Action.Cas cas) {
        if (answer.isNil() || repeats(List.of(answer), cas)) {
            return SWAPPED;
        } else if (answer.isRefusal() || reason(answer).isObservation()) {
            return NOT_SWAPPED;
        }
        return switch (answer.bare()) {
            case EdnValue.Mapping map -> ofFields(map);
            case EdnValue.Sequence list -> ofList(list.elements(), cas);
            default -> ofWord(answer);
        };
    }

    /** Returns the reason that an answer gives for not swapping. A number, alone or in a list, is a value and not a code. */
    static FailureReason reason(EdnValue answer) {
        EdnValue first = answer.bare() instanceof EdnValue.Sequence list
                        && !list.elements().isEmpty()
                ? list.elements().getFirst()
                : answer.bare();
        FailureReason reason =
                first instanceof EdnValue.Scalar || first instanceof EdnValue.Sequence ? null : StoreErrors.of(answer);
        return reason != null && reason.isObservation() ? reason : FailureReason.UNSTATED;
    }

    /** Returns what the fields of a map say. A no outweighs a yes, which may mean only that the request arrived. */
    static CasAnswer ofFields(EdnValue.Mapping map) {
        CasAnswer answer = UNCLEAR;
        for (Map.Entry<EdnValue, EdnValue> entry : map.entries().entrySet()) {
            String name = Field.letters(entry.getKey().name());
            Field field = name.equals("type") ? Field.STATUS : Field.beyondJepsen(name);
            CasAnswer said = field == Field.SWAPPED || field == Field.STATUS || field == Field.OUTPUT
                    ? ofWord(entry.getValue())
                    : UNCLEAR;
            answer = answer == NOT_SWAPPED || said == UNCLEAR ? answer : said;
        }
        return answer;
    }

    private static CasAnswer ofList(List<EdnValue> elements, Action.Cas cas) {
        return !elements.isEmpty() && repeats(elements.subList(0, elements.size() - 1), cas)
                ? ofWord(elements.getLast())
                : UNCLEAR;
    }

    private static CasAnswer ofWord(EdnValue answer) {
        String word = answer instanceof EdnValue.Quoted text ? text.content() : answer.name();
        String letters = Field.letters(word);
        return word.isEmpty() || YES.contains(letters) ? SWAPPED : NO.contains(letters) ? NOT_SWAPPED : UNCLEAR;
    }

    /** Returns true for the two values of the invocation, in a list of their own or not, after the key or not. */
    private static boolean repeats(List<EdnValue> values, Action.Cas cas) {
        List<String> texts = values.stream().map(EdnValue::text).toList();
        if (texts.equals(List.of(cas.expected(), cas.value()))) {
            return true;
        } else if (values.size() > 1) {
            return texts.getFirst().equals(cas.key()) && repeats(values.subList(1, values.size()), cas);
        }
        return values.size() == 1
                && values.getFirst().bare() instanceof EdnValue.Sequence list
                && repeats(list.elements(), cas);
    }
}
