package dev.drydock.report.wording;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Where a line of text can end: not between a number and its unit or option, and not within an interval, a comparison or a short setting. */
public final class LineBreaks {
    private static final Pattern BREAK = Pattern.compile("(?<= )(?=[^ ])"
            + "(?!(?<=\\d )(?:(?:ns|µs|us|ms|s|min|[KMG]iB|B)(?!\\p{L})|%|–))(?<!\\d – )(?<![<>=] )(?![<>=])"
            + "(?!(?<=--[a-z-]{1,30} )\\d)(?!(?<=: )[^ `(]{1,12}`)");

    private LineBreaks() {}

    /** Returns the parts that each belong on one line, with the blanks after them. */
    public static List<String> parts(String text) {
        return Arrays.asList(BREAK.split(text, -1));
    }

    /** Returns text for a page, in which a browser breaks lines only between these parts. */
    public static String unbroken(String text) {
        return parts(text).stream()
                .map(part -> part.stripTrailing().replace(' ', '\u00a0')
                        + part.substring(part.stripTrailing().length()))
                .collect(Collectors.joining());
    }
}
