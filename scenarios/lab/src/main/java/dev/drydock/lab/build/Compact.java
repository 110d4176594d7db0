package dev.drydock.lab.build;

import java.util.regex.Pattern;

/** Leaves out what only a reader needs of the scripts and styles in the single page. The folder keeps them whole. */
final class Compact {
    /** A comment that begins a line; in the page's sources, no text in quotes has such a line. */
    private static final Pattern COMMENT = Pattern.compile("(?ms)^ */\\*.*?\\*/|^ *//[^\\n]*");

    /** Begins a text of several lines, whose indentation matters. It ends with a line that begins with a backtick. */
    private static final Pattern LONG_TEXT = Pattern.compile("[^`]* = `[^`]*");

    private Compact() {}

    /** Returns a script or a style sheet without comments that begin a line, indentation and empty lines. */
    static String of(String source) {
        StringBuilder kept = new StringBuilder();
        boolean inText = false;
        for (String line : COMMENT.matcher(source).replaceAll("").lines().toList()) {
            if (inText || !line.isBlank()) {
                kept.append(inText ? line : line.stripLeading()).append('\n');
            }
            inText = inText ? !line.contains("`") : LONG_TEXT.matcher(line).matches();
        }
        return kept.toString();
    }
}
