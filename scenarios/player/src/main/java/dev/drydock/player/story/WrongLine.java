package dev.drydock.player.story;

import dev.drydock.protocol.InputException;

/** A problem with one line of a script. The message begins with its number. */
public final class WrongLine extends InputException {
    private static final long serialVersionUID = 1;

    private final int line;
    private final boolean ofCommand;
    private final String reason;

    /** @param line from 1 */
    public WrongLine(int line, String reason) {
        this(line, reason, null);
    }

    /** @param line from 1 */
    public WrongLine(int line, String reason, Throwable cause) {
        this(line, false, reason, cause);
    }

    /** @param ofCommand true if the reason begins with the command on that line */
    WrongLine(int line, boolean ofCommand, String reason, Throwable cause) {
        super("line " + line + (ofCommand ? ": $ " : ": ") + reason, cause);
        this.line = line;
        this.ofCommand = ofCommand;
        this.reason = reason;
    }

    /** Returns the message for a script that was given as a list of commands. */
    public String amongCommands() {
        return ofCommand ? "command " + line + ": " + reason : getMessage();
    }

    /** The number of the line, from 1. */
    public int line() {
        return line;
    }
}
