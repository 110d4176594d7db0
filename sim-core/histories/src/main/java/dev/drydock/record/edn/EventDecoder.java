package dev.drydock.record.edn;

import java.util.HashMap;
import java.util.Map;

/**
 * Converts the records of a history to {@link ClientEvent}s and events of the nemesis. The first record of a client decides
 * whether each is an invocation or a completion, or a whole operation with its start and its end.
 */
final class EventDecoder {
    static final String EXAMPLE = "{:process 0, :type :invoke, :f :write, :value 3}";

    private final Vocabulary vocabulary;
    private final EventLog log;
    private final Outcomes outcomes;
    private final Map<String, Integer> names = new HashMap<>();
    private final UnnamedClients unnamed = new UnnamedClients();

    /** True if invocations have their time as a start, and completions as an end. */
    private boolean startsAndEnds;

    EventDecoder(Vocabulary vocabulary, EventLog log) {
        this.vocabulary = vocabulary;
        this.log = log;
        this.outcomes = new Outcomes(log.notes, log.storeErrors);
    }

    /** Adds a record. One without any field of an operation is ignored: a heading in silence, others with a note. */
    void add(RawOperation draft) throws HistoryFormatException {
        log.count(draft);
        if (draft.process == null
                && draft.type == null
                && draft.function == null
                && draft.input == null
                && !Transactions.beginsLikeOne(draft.value)) {
            if (log.size() > 0) {
                log.notes.add(
                        "records",
                        "This ignores records without a process, type or function, such as that of ",
                        draft.recordPlace(),
                        ".");
            }
            return;
        }
        if (isOfNemesis(draft)) {
            log.nemesis.add(draft, log.size());
            return;
        }
        if (log.size() == 0) {
            boolean invocation = draft.type != null && EventType.named(draft.type) == EventType.INVOKE;
            log.ofWholeOperations =
                    !invocation && (draft.start.isGiven() || (draft.time.isGiven() && draft.end.isGiven()));
            startsAndEnds = draft.start.isGiven() && !draft.time.isGiven();
        }
        if (log.ofWholeOperations) {
            addWhole(draft);
        } else {
            addEvent(draft);
        }
        if (!draft.unused.isEmpty()) {
            draft.unused.forEach(log.notes::ignores);
        }
    }

    /** Jepsen names only its nemesis by a keyword, and gives its events the type :info. Others name clients so. */
    private boolean isOfNemesis(RawOperation draft) {
        return draft.process != null
                && !(draft.process instanceof EdnValue.Scalar)
                && (draft.process.name().equals("nemesis")
                        || (draft.process instanceof EdnValue.Keyword
                                && !names.containsKey(draft.process.text())
                                && (draft.process.name().contains("nemesis")
                                        || (draft.type != null && EventType.named(draft.type) == EventType.INFO))));
    }

    private void addEvent(RawOperation draft) throws HistoryFormatException {
        if (log.size() == 0 && draft.process == null && Transactions.beginsLikeOne(draft.value)) {
            log.anonymous = true;
            log.notes.add(
                    "clients",
                    () ->
                            "The first event names no process, so events are paired by their operations, and sessions are unknown.");
        }
        EdnValue client = log.anonymous ? null : draft.required(draft.process, "process");
        if (draft.type == null) {
            throw new HistoryFormatException(
                    draft.place(),
                    draft.syntax.words("this operation has no :type, and no start and end; example: ")
                            + draft.syntax.example());
        }
        EventType type = EventType.named(draft.type);
        if (type == null) {
            throw new HistoryFormatException(
                    draft.place(),
                    draft.syntax.words("the :type of this operation must be :invoke, :ok, :fail or :info, not ")
                            + draft.syntax.quote(draft.type));
        }
        int process = client == null ? unnamed.process(draft, type, log.unit()) : number(client);
        if (startsAndEnds && !draft.time.isGiven()) {
            draft.time = type == EventType.INVOKE ? draft.start : draft.end;
        } else if (!draft.time.isGiven() && (draft.start.isGiven() || draft.end.isGiven())) {
            draft.unused.add(draft.start.isGiven() ? "start" : "return");
        }
        InputAndOutput.unpackInput(draft, vocabulary.numbered());
        InputAndOutput.unpackSwapped(draft);
        InputAndOutput.unpackCode(draft, type == EventType.FAIL);
        if (type == EventType.OK && (draft.output != null || draft.status != null)) {
            if (draft.output != null
                    && draft.value != null
                    && draft.input == null
                    && !draft.output.isBoolean()
                    && !InputAndOutput.isCas(draft)) {
                draft.unused.add("output");
                draft.output = null;
            }
            type = outcomes.of(draft);
        }
        add(draft, type, process);
    }

    private void addWhole(RawOperation draft) throws HistoryFormatException {
        GivenTime start = draft.start.isGiven() ? draft.start : draft.time;
        if (!start.isGiven()) {
            throw new HistoryFormatException(draft.place(), "this operation must have a start, as the first one has");
        }
        // Without a client, each operation is a process of its own.
        log.anonymous |= draft.process == null;
        int process = draft.process == null ? log.size() / 2 : number(draft.process);
        if (draft.type != null && draft.function == null && draft.input == null) {
            draft.function = draft.type;
        } else if (draft.status == null) {
            draft.status = draft.type;
        }
        InputAndOutput.unpackInput(draft, vocabulary.numbered());
        InputAndOutput.unpackSwapped(draft);
        InputAndOutput.unpackCode(draft, draft.status != null && EventType.named(draft.status) == EventType.FAIL);
        EdnValue key = draft.key;
        EdnValue value = draft.value;
        draft.time = start;
        add(draft, EventType.INVOKE, process);
        draft.key = key;
        draft.value = value;
        EventType type = outcomes.of(draft);
        boolean never = !draft.end.isGiven()
                || (draft.end.kind() == GivenTime.Kind.NUMBER && draft.end.whole() <= 0 && draft.end.isBefore(start));
        if (!never && draft.end.kind() == start.kind() && draft.end.isBefore(start)) {
            throw new HistoryFormatException(draft.place(), "an operation must not end before it starts, as this does");
        }
        draft.time = never ? start : draft.end;
        // Without an end, it is not known when the store saw what it answered.
        boolean answered = type == EventType.OK
                || (draft.error != null && log.storeErrors.of(draft.error).isObservation());
        add(draft, never && answered ? EventType.INFO : type, process);
    }

    private void add(RawOperation draft, EventType type, int process) throws HistoryFormatException {
        if (draft.key != null && draft.key.isNil()) {
            draft.key = null;
        }
        if (type == EventType.OK && draft.refused) {
            draft.value = EdnValue.Scalar.REFUSED;
        }
        log.ofTransactions |= log.size() == 0 && Transactions.beginsLikeOne(draft.value);
        String function = vocabulary.interpret(draft, type);
        log.add(draft, type, process, function);
    }

    /** Returns the process's number, or a unique negative number if the process has a name instead. */
    private int number(EdnValue process) {
        String text = process instanceof EdnValue.Quoted quoted ? quoted.content() : process.text();
        int number = EdnNumber.small(text);
        if (number >= 0) {
            return number;
        }
        return names.computeIfAbsent(text, name -> {
            log.processNames.add(ReadingNotes.brief(name));
            return -log.processNames.size();
        });
    }
}
