package dev.drydock.scenario.data;

/** An error in one line, thrown where the name of the file is not known. */
final class LineFault extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final int line;
    private final String reason;

    LineFault(int line, String message, String reason, Throwable cause) {
        super(message, cause);
        this.line = line;
        this.reason = reason;
    }

    /** Quotes nothing from the file. */
    String reason() {
        return reason;
    }

    /** Counted from 1. */
    int line() {
        return line;
    }
}
