package dev.drydock.report.wording;

import dev.drydock.record.Measure;
import dev.drydock.verdict.LeftOut;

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

    private static String percentage(LeftOut out) {
        return Quantities.format(out.share(), Measure.Unit.SHARE);
    }
}
