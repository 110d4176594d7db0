package dev.drydock.record.edn;

import java.util.regex.Pattern;

/** Finds the outcome of an operation in its output, status and error, where Jepsen has a type. */
final class Outcomes {
    private static final Pattern BAD_STATUS = Pattern.compile("(?i)error|failed|[1345]\\d\\d");
    private static final Pattern GOOD_STATUS = Pattern.compile("2\\d\\d");
    private static final Pattern NO_ERROR = Pattern.compile("(?i)[\":]?(ok|success|none|<nil>|0)\"?");
    private static final Pattern NO_ANSWER = Pattern.compile("(?i)time[d _-]*out|deadline|unknown");
    private static final Pattern EMPTY = Pattern.compile("(?i)(?<![a-z])empty\"?$");
    private static final Pattern READS = Pattern.compile("(?i)read|get|r|dequeue|poll|pop");
    private static final Pattern NEEDS_KEY = Pattern.compile("(?i)contains|delete|del");

    private final ReadingNotes notes;
    private final StoreErrors errors;

    Outcomes(ReadingNotes notes, StoreErrors errors) {
        this.notes = notes;
        this.errors = errors;
    }

    /** Also sets the value of the completion. Only "fail", or an error that is the store's answer, proves that there was no effect. */
    EventType of(RawOperation draft) throws HistoryFormatException {
        boolean known = InputAndOutput.unpackOutput(draft);
        if (draft.error != null && NO_ERROR.matcher(draft.error).matches()) {
            draft.error = null;
        }
        EdnValue status = draft.status == null ? EdnValue.Scalar.NIL : draft.status;
        String problem = draft.error;
        if (BAD_STATUS.matcher(status.name()).matches()) {
            problem = problem == null || status.name().equals("404") ? status.name() : problem;
        } else if (!status.isNil()
                && !status.isBoolean()
                && !GOOD_STATUS.matcher(status.name()).matches()) {
            EventType type = named(status, draft);
            return known ? type : EventType.INFO;
        }
        if (!known) {
            return EventType.INFO;
        }
        draft.refused = problem == null && (draft.refused || status.isFalse());
        return problem == null ? EventType.OK : withProblem(draft, problem);
    }

    private static EventType named(EdnValue status, RawOperation draft) throws HistoryFormatException {
        EventType type = EventType.named(status);
        if (type == null || type == EventType.INVOKE) {
            throw new HistoryFormatException(
                    draft.place(),
                    "the status of an operation must be ok, fail (it had no effect) or unknown, not "
                            + ReadingNotes.brief(status.text()));
        }
        return type;
    }

    private EventType withProblem(RawOperation draft, String problem) {
        String example = "An error such as " + ReadingNotes.brief(problem) + " in ";
        FailureReason reason = errors.of(problem);
        String function = draft.function == null ? "" : draft.function.name();
        boolean reads = READS.matcher(function).matches();
        if (InputAndOutput.isCas(draft)
                ? reason.isObservation()
                : reason == FailureReason.NO_KEY
                        && (reads || NEEDS_KEY.matcher(function).matches())) {
            draft.error = problem;
            draft.value = reads ? EdnValue.Scalar.REFUSED : draft.value;
            return EventType.FAIL;
        }
        if (reads && EMPTY.matcher(problem).find()) {
            notes.add("not found", example, draft.recordPlace(), draft.syntax.words(" counts as the answer nil."));
            draft.value = EdnValue.Scalar.NIL;
            return EventType.OK;
        }
        if (!NO_ANSWER.matcher(problem).find()) {
            notes.add(
                    "errors",
                    example,
                    draft.recordPlace(),
                    " counts as an unknown outcome, which fits any order; if it is"
                            + " an answer, record it as a result, or with the status fail.");
        }
        return EventType.INFO;
    }
}
