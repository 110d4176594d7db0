package dev.drydock.player.story;

import dev.drydock.protocol.InputException;

/** A problem with one line of a script. The message begins with its number. */
public final class WrongLine extends InputException {
    private static final long serialVersionUID = 1;

    private final int line;

    /** @param line from 1 */
    public WrongLine(int line, String reason) {
        this(line, reason, null);
    }

    /** @param line from 1 */
    public WrongLine(int line, String reason, Throwable cause) {
        super("line " + line + ": " + reason, cause);
        this.line = line;
    }

    /** The number of the line, from 1. */
    public int line() {
        return line;
    }
}
