package dev.drydock.record.edn;

import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Optional;

/** The transactions of a file, numbered from 0 in the order in which they began. Equal keys and values have equal texts. */
public final class RecordedTransactions {
    private final Rows rows;
    private final boolean sessions;
    private final HistorySource source;

    /** Null once they have been passed on. */
    private TransactionSteps steps;

    /** Takes the steps of one transaction after the other. */
    public interface Receiver {
        /** Takes a read whose value is null for nil, and in a transaction that did not commit. */
        void read(String key, String value);

        void readList(String key, List<String> values);

        void write(String key, String value);

        void append(String key, String value);

        /** Follows the steps of a transaction. */
        void end(int transaction);
    }

    /** What is kept of each transaction. */
    static final class Rows {
        private final Columns.Ints lines = new Columns.Ints();
        private final Columns.Ints processes = new Columns.Ints();
        private final Columns.Of<Outcome> outcomes = new Columns.Of<>();
        private final Columns.Of<String> errors = new Columns.Of<>();
        private final Columns.Longs began = new Columns.Longs();
        private final Columns.Longs ended = new Columns.Longs();
        private final Columns.Ints firstSteps = new Columns.Ints();
        private final Columns.Ints endSteps = new Columns.Ints();

        /** By how much the number of each place exceeds its line. */
        private final Columns.Ints shifts = new Columns.Ints();

        private PlaceUnit unit;
        private int size;

        void add(PairedEvents.Pair pair, Outcome outcome, int firstStep, int endStep) {
            ClientEvent last = pair.completion() == null ? pair.invocation() : pair.completion();
            lines.set(size, last.line());
            shifts.set(size, last.number() - last.line());
            unit = last.unit();
            processes.set(size, last.process());
            outcomes.set(size, outcome);
            errors.set(size, last.error());
            began.set(size, pair.invoked());
            ended.set(size, pair.completed());
            firstSteps.set(size, firstStep);
            endSteps.set(size++, endStep);
        }
    }

    RecordedTransactions(TransactionSteps steps, Rows rows, boolean sessions, HistorySource source) {
        this.steps = steps;
        this.rows = rows;
        this.sessions = sessions;
        this.source = source;
    }

    /**
     * Passes on all steps, and frees their memory.
     *
     * @throws IllegalStateException if it is called again
     */
    public void moveTo(Receiver receiver) {
        if (steps == null) {
            throw new IllegalStateException("the steps have been passed on already");
        }
        for (int transaction = 0; transaction < size(); transaction++) {
            for (int step = rows.firstSteps.get(transaction); step < rows.endSteps.get(transaction); step++) {
                pass(step, receiver);
            }
            receiver.end(transaction);
        }
        steps = null;
    }

    private void pass(int step, Receiver receiver) {
        String key = steps.key(step).text;
        switch (steps.kind(step)) {
            case WRITE -> receiver.write(key, steps.value(step));
            case APPEND -> receiver.append(key, steps.value(step));
            case READ -> {
                if (steps.readsList(step)) {
                    receiver.readList(key, steps.list(step));
                } else {
                    receiver.read(key, steps.value(step));
                }
            }
        }
    }

    /** Returns the number of transactions. */
    public int size() {
        return rows.size;
    }

    /** Returns the line of a transaction's completion or, without one, of its invocation. */
    public int line(int transaction) {
        return rows.lines.get(transaction);
    }

    /** Returns that place in words, such as {@code line 20}, or {@code index 19} if records share a line. */
    public String where(int transaction) {
        return rows.unit.of(line(transaction) + rows.shifts.get(transaction));
    }

    /** Returns false if the file does not say which client ran which transaction. */
    public boolean hasSessions() {
        return sessions;
    }

    /** Returns a number for the client of a transaction. */
    public int process(int transaction) {
        return rows.processes.get(transaction);
    }

    /** Returns the name of a transaction's client, if the file gives it a name instead of a number. */
    public Optional<String> processName(int transaction) {
        return sessions ? source.processName(process(transaction)) : Optional.empty();
    }

    /** Returns what sentences call a transaction: {@code line 12 (process 3)}. */
    public String name(int transaction) {
        int process = process(transaction);
        return where(transaction)
                + (sessions ? " (process " + source.processName(process).orElse(Integer.toString(process)) + ")" : "");
    }

    public Outcome outcome(int transaction) {
        return rows.outcomes.get(transaction);
    }

    /** Returns the error of a transaction as it is written. */
    public Optional<String> error(int transaction) {
        return Optional.ofNullable(rows.errors.get(transaction));
    }

    /** Returns the time at which a transaction began; see {@link HistorySource#isTimed}. */
    public long began(int transaction) {
        return rows.began.get(transaction);
    }

    /** Returns the time at which a transaction ended, unless its outcome is unknown. */
    public long ended(int transaction) {
        return rows.ended.get(transaction);
    }

    /** Returns how the file was read. It knows no origins of operations. */
    public HistorySource source() {
        return source;
    }
}
