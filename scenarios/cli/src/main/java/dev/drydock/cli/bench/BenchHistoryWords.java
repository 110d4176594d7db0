package dev.drydock.cli.bench;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.scenario.text.Visible;
import dev.drydock.stats.Steps.Step;
import java.util.Locale;

/** Wording of the steps in a history. */
final class BenchHistoryWords {

    private BenchHistoryWords() {}

    /**
     * Describes a step, such as {@code slower by 10 % since b81d07e (2026-05-03, after 3f2a1c9)}. Both builds are
     * named, so that the commits between them can be listed.
     */
    static String of(Curve curve, Step step) {
        Point since = curve.since(step);
        String date = BenchHistoryCurves.date(since.at());
        return change(curve, step) + " since " + Visible.of(since.build()) + " (" + date + (date.isEmpty() ? "" : ", ")
                + "after " + Visible.of(curve.before(step).build()) + ")";
    }

    /** Returns the words with which the description of a step begins. */
    static String change(Curve curve, Step step) {
        if (curve.isTime() && BenchWords.isManyTimes(step.change())) {
            return part(curve) + BenchWords.byFactor(step.change() > 0 ? "slower" : "faster", step.change());
        }
        if (curve.isTime()) {
            double change = 100 * Math.abs(step.change());
            String size = String.format(Locale.ROOT, change < 9.95 ? "%.1f" : "%.0f", change);
            return part(curve) + (step.change() > 0 ? "slower by " : "faster by ") + size.replaceFirst("\\.0$", "")
                    + " %";
        }
        return BenchWords.beside(step.after(), step.before()) + " " + Visible.of(curve.quantity()) + " instead of "
                + BenchWords.beside(step.before(), step.after());
    }

    /** Title of a curve. */
    static String title(Curve curve) {
        String name = Visible.of(curve.quantity());
        return curve.isTime()
                ? "Time " + (part(curve).isEmpty() ? "" : "of " + part(curve)) + "compared with "
                        + Visible.of(curve.reference())
                : (curve.quantity().equals(AllocatedBytes.NAME) ? "Allocated bytes" : "Exact count of " + name)
                        + " per operation";
    }

    /** Returns the name of the part whose time a curve shows, and a blank; empty for the score. */
    private static String part(Curve curve) {
        return curve.quantity().startsWith(Curve.TIME_OF)
                ? Visible.of(curve.quantity().substring(Curve.TIME_OF.length())) + " "
                : "";
    }
}
