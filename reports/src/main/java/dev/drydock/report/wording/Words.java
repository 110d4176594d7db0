package dev.drydock.report.wording;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import java.util.List;

/** Small pieces of English. */
public final class Words {
    private Words() {}

    /** Returns what a range is, in brackets after a blank: {@code (95 % interval 1.8 to 2.3 s)}; nothing without one. */
    public static String interval(Estimate mean, Measure.Unit unit) {
        Estimate possible =
                new Estimate(mean.value(), Math.max(0, mean.low()), mean.high(), mean.confidence(), mean.samples());
        return mean.samples() < 2 || mean.low() == mean.high()
                ? ""
                : " (" + Quantities.percent(mean.confidence()) + " interval "
                        + Quantities.interval(possible, unit).replace("–", "to") + ")";
    }

    /** Puts the service that a measure is about before a clause, unless it is the first one. */
    public static String owned(Measure measure, String clause) {
        return measure.owner().isEmpty() ? clause : "in " + measure.owner() + ", " + clause;
    }

    /** Lists the first three items, and counts the others. */
    public static String few(List<String> items) {
        return items.size() <= 3 ? ListText.of(items, "and") : ListText.first(items, 3, ", ");
    }

    /** Gives a clause its capital letter and full stop. */
    public static String sentence(String clause) {
        return RunOutcome.capital(clause) + ".";
    }
}
