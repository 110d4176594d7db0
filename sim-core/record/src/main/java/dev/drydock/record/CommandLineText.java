package dev.drydock.record;

/** Formatting of command lines. */
public final class CommandLineText {
    private CommandLineText() {}

    /** Quotes a word for a shell if necessary. */
    public static String quoted(String word) {
        return word.matches("[A-Za-z0-9_./:=@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
