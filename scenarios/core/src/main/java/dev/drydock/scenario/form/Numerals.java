package dev.drydock.scenario.form;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Advice for numbers with decimal commas or thousands separators, which are ambiguous. */
public final class Numerals {
    private static final Pattern COMMA =
            Pattern.compile("([+-]?(?:\\d{1,3}(?:[ .'’_]\\d{3})+|\\d+)),(\\d+)(?![\\d,])(.*)", Pattern.DOTALL);
    private static final Pattern GROUPS =
            Pattern.compile("([+-]?\\d{1,3}(?:(?:[ ,'’_]\\d{3})+|(?:\\.\\d{3}){2,}))(?!\\d)(.*)", Pattern.DOTALL);
    private static final int LONGEST = 40;

    private Numerals() {}

    /** Says how to write a number that contains a comma or thousands separators; empty for all other texts. */
    public static Optional<String> advice(String text) {
        if (text.length() > LONGEST) {
            return Optional.empty();
        }
        Matcher comma = COMMA.matcher(text);
        if (comma.matches()) {
            String whole = plain(comma.group(1));
            String point = whole + "." + comma.group(2) + comma.group(3);
            boolean thousands = comma.group(2).length() == 3 && comma.group(1).matches("[1-9]\\d{0,2}");
            return Optional.of(
                    thousands
                            ? "the comma in '" + text + "' is ambiguous: write " + whole + comma.group(2)
                                    + comma.group(3) + " or " + point
                            : "'" + text + "' has a decimal comma: write " + point);
        }
        Matcher groups = GROUPS.matcher(text);
        return groups.matches()
                ? Optional.of("write '" + text + "' without thousands separators: " + plain(groups.group(1))
                        + groups.group(2))
                : Optional.empty();
    }

    private static String plain(String digits) {
        return digits.replaceAll("[^\\d+-]", "");
    }
}
