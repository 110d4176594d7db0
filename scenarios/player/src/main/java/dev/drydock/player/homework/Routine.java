package dev.drydock.player.homework;

/** The remarks that concern only the form of a file, and that many files of a class have in common. */
public enum Routine {
    NO_SET_UP("commands without the story's set-up"),
    NO_DOLLAR("commands without the $"),
    NOTES("lines that were taken for notes"),
    WRAPPED("wrapped lines");

    private final String words;

    Routine(String words) {
        this.words = words;
    }

    /** Returns what such a file has, such as {@code wrapped lines}. */
    public String words() {
        return words;
    }
}
