package dev.drydock.scenario.data;

/** An error in one line, thrown where the name of the file is not known. */
final class LineFault extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final int line;

    LineFault(int line, String message, Throwable cause) {
        super(message, cause);
        this.line = line;
    }

    /** Counted from 1. */
    int line() {
        return line;
    }
}
