package dev.drydock.record.edn;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The events of a history in the order of its file. They are stored in columns, at about 35 bytes each. */
final class EventLog {

    final EventTimes times = new EventTimes();
    final NemesisLog nemesis = new NemesisLog();
    final ReadingNotes notes = new ReadingNotes();
    final StoreErrors storeErrors = new StoreErrors();

    /** The names of the processes -1, -2 and so on. */
    final List<String> processNames = new ArrayList<>();

    /** True if each record of the file is a whole operation, whose completion is the event after its invocation. */
    boolean ofWholeOperations;

    /** True if each operation counts as a process of its own. */
    boolean anonymous;

    /** True if the first event is a transaction. */
    boolean ofTransactions;

    /** The notation of the latest event. */
    Syntax syntax = Syntax.EDN;

    private final Columns.Ints lines = new Columns.Ints();
    private final Columns.Ints indents = new Columns.Ints();
    private final Columns.Of<EventType> types = new Columns.Of<>();
    private final Columns.Ints processes = new Columns.Ints();
    private final Columns.Of<String> functions = new Columns.Of<>();
    private final Columns.Of<EdnValue> keys = new Columns.Of<>();
    private final Columns.Of<EdnValue> values = new Columns.Of<>();
    private final Columns.Of<String> errors = new Columns.Of<>();
    private final Columns.Longs indexes = new Columns.Longs();
    private final BitSet indexed = new BitSet();
    private final Recent<EdnValue> recentMaps = new Recent<>();
    private final Recent<String> recentErrors = new Recent<>();

    /** By how much the position of each event's record exceeds its line; mostly 0, which takes no memory. */
    private final Columns.Ints entries = new Columns.Ints();

    private int size;
    private int records;
    private int lastLine;
    private boolean sharesLines;
    private boolean indexesAscend = true;

    /** Counts a record of the file, before its events are added. */
    void count(RawOperation draft) {
        draft.entry = ++records;
        sharesLines |= draft.line == lastLine;
        lastLine = draft.line;
    }

    /** Adds an event; the arguments are described in {@link ClientEvent}. */
    void add(RawOperation draft, EventType type, int process, String function) {
        syntax = draft.syntax;
        lines.set(size, draft.line);
        indents.set(size, draft.column - 1);
        entries.set(size, records - draft.line);
        indexesAscend &= draft.index > (size == 0 ? -1 : index(size - 1)) && draft.index <= Integer.MAX_VALUE;
        types.set(size, type);
        processes.set(size, process);
        functions.set(size, function);
        keys.set(size, draft.key);
        values.set(size, draft.value instanceof EdnValue.Mapping ? recentMaps.shared(draft.value) : draft.value);
        errors.set(size, recentErrors.shared(draft.error));
        if (draft.index != ClientEvent.UNKNOWN) {
            indexes.set(size, draft.index);
            indexed.set(size);
        }
        times.set(size++, draft.time, draft, unit());
    }

    int size() {
        return size;
    }

    ClientEvent get(int event) {
        return new ClientEvent(
                line(event),
                indents.get(event) + 1,
                type(event),
                process(event),
                functions.get(event),
                keys.get(event),
                values.get(event),
                errors.get(event),
                indexed.get(event) ? index(event) : ClientEvent.UNKNOWN,
                unit(),
                number(event));
    }

    /** Returns an event for the last time, and frees its value. */
    ClientEvent take(int event) {
        ClientEvent taken = get(event);
        values.set(event, null);
        return taken;
    }

    int line(int event) {
        return lines.get(event);
    }

    /** Returns what names the events so far. */
    PlaceUnit unit() {
        return !sharesLines ? PlaceUnit.LINE : indexesAscend && !ofWholeOperations ? PlaceUnit.INDEX : PlaceUnit.ENTRY;
    }

    private int number(int event) {
        return switch (unit()) {
            case LINE -> line(event);
            case INDEX -> (int) index(event);
            case ENTRY -> line(event) + entries.get(event);
        };
    }

    /** Returns the place of an event in words. */
    String where(int event) {
        return unit().of(number(event));
    }

    /** Returns the places of two events, such as {@code lines 3 and 7}. */
    String where(int one, int other) {
        return unit().plural() + " " + number(one) + " and " + number(other);
    }

    EventType type(int event) {
        return types.get(event);
    }

    int process(int event) {
        return processes.get(event);
    }

    void process(int event, int process) {
        processes.set(event, process);
    }

    long index(int event) {
        return indexes.get(event);
    }

    boolean isIndexed() {
        return indexed.cardinality() == size;
    }
}
