package dev.drydock.scenario.text;

import java.io.IOException;

/** Thrown for a file that cannot be read as text. Its message is for the user, such as {@code it is a folder}. */
public final class UnreadableFile extends IOException {
    private static final long serialVersionUID = 1;

    private final String reason;
    private final int line;
    private final int column;
    private final String excerpt;

    UnreadableFile(String reason) {
        this(reason, 0, 0, "");
    }

    UnreadableFile(String reason, int line, int column, String excerpt) {
        super(line > 0 ? "line " + line + ", column " + column + ": " + reason : reason);
        this.reason = reason;
        this.line = line;
        this.column = column;
        this.excerpt = excerpt;
    }

    /** The message without its position. */
    public String reason() {
        return reason;
    }

    /** Counted from 1; 0 if the error concerns the whole file. */
    public int line() {
        return line;
    }

    /** Converts this to an error at its position in the file. */
    Mistake at(String name) {
        return new Mistake(name, line, column, 1, "", reason, excerpt);
    }
}
