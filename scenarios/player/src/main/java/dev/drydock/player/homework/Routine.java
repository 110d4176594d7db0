package dev.drydock.player.homework;

import java.util.regex.Pattern;

/** The remarks that concern only the form of a file, and that many files of a class have in common. */
public enum Routine {
    NO_SET_UP("commands without the story's set-up", Submission.NO_SET_UP),
    NO_DOLLAR("commands without the $", ofLines("lacks? the \\$")),
    NOTES("lines that were taken for notes", ofLines("(was|were) taken for (a note|notes)")),
    WRAPPED("wrapped lines", ofLines("(was|were) wrapped"));

    private final String words;
    private final Pattern remark;

    Routine(String words, String remark) {
        this.words = words;
        this.remark = Pattern.compile(remark);
    }

    /** Matches a remark of {@link Remarks} that names or counts lines, but quotes none. */
    private static String ofLines(String predicate) {
        return "(lines? [0-9, and]+|[0-9]+ lines) " + predicate + "( \\(the first is line [0-9]+\\))?";
    }

    /** Returns what such a file has, such as {@code wrapped lines}. */
    public String words() {
        return words;
    }

    /** True if this remark of a {@link Grade} is of this kind. */
    public boolean covers(String text) {
        return remark.matcher(text).matches();
    }
}
