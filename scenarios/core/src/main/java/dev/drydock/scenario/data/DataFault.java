package dev.drydock.scenario.data;

import java.util.Optional;

/** An error in a data file. Its message may quote the file, and advise on the keys of a scenario. */
public final class DataFault extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final int line;
    private final String reason;

    DataFault(String message, int line, String reason) {
        super(message);
        this.line = line;
        this.reason = reason;
    }

    /** An error in a cell, whose line the table adds. */
    DataFault(String message, String reason) {
        this(message, 0, reason);
    }

    /** An error in a cell whose message quotes nothing, and names no key. */
    DataFault(String message) {
        this(message, message);
    }

    /** Counted from 1; 0 for the whole file. */
    public int line() {
        return line;
    }

    /** Returns a reason without values from the file, which can be secrets, if there is one. */
    public Optional<String> reason() {
        return Optional.of(reason).filter(text -> !text.isEmpty());
    }

    DataFault because(String plain) {
        return new DataFault(getMessage(), line, plain);
    }
}
