package dev.drydock.report.wording;

import dev.drydock.record.Measure;
import dev.drydock.verdict.LeftOut;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says which requests a measure does not count. */
public final class LeftOutWords {
    /** Follows a value that leaves out enough to be affected, in tables. */
    public static final String SIGN = " !";

    private LeftOutWords() {}

    /** Returns words such as {@code 12.5 % of the requests failed}. */
    public static String clause(LeftOut out) {
        return Words.owned(out.summary().measure(), withoutOwner(out));
    }

    /** Like {@link #clause}, without the name of the service. */
    public static String withoutOwner(LeftOut out) {
        return out.summary().measure().traits().clause().replace("%s", percentage(out));
    }

    /** Returns true if a text has this share of the same service's requests, or of the group's operations. */
    public static boolean isStatedIn(LeftOut out, String text) {
        Measure measure = out.summary().measure();
        String what = measure.noun() + "s";
        Matcher stated = Pattern.compile(
                        "(?:[Ii]n ([^ ]+), |^|[ (])" + Pattern.quote(percentage(out)) + " of the " + what)
                .matcher(text);
        while (stated.find()) {
            if (measure.owner().equals(Objects.requireNonNullElse(stated.group(1), ""))) {
                return true;
            }
        }
        return false;
    }

    private static String percentage(LeftOut out) {
        return Quantities.format(out.share(), Measure.Unit.SHARE);
    }
}
