package dev.drydock.cli.bench;

import dev.drydock.protocol.text.ListText;
import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.history.BenchmarkHistory;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.scenario.text.Visible;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Wording of the steps in a history. */
final class BenchHistoryWords {
    static final String MORE_TIMES = "A step in time needs " + Steps.SHORTEST + " results before it and "
            + Steps.SHORTEST + " from it on, more if they vary.";

    private static final int NAMED_BUILDS = 3;

    private BenchHistoryWords() {}

    /**
     * Describes a step, such as {@code slower by 10 % since b81d07e (2026-05-03, after 3f2a1c9)}. Both builds are
     * named, so that the commits between them can be listed.
     */
    static String of(BenchmarkHistory own, Curve curve, Step step) {
        Point since = curve.since(step);
        String date = BenchHistoryCurves.date(since.at());
        return change(curve, step) + (curve.isTime() && own.perEvent() ? " per event" : "")
                + " since " + Visible.of(since.build()) + " (" + date + (date.isEmpty() ? "" : ", ") + "after "
                + Visible.of(curve.before(step).build()) + ")";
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

    /** Says where the steps of a benchmark are uncertain, and why. {@link #MORE_TIMES} covers too few times. */
    static List<String> doubts(BenchmarkHistory own) {
        Map<String, Map<Reason, Set<String>>> builds = new LinkedHashMap<>();
        own.curves()
                .forEach(curve -> curve.doubts().stream()
                        .filter(doubt -> doubt.reason() != Reason.TOO_FEW)
                        .forEach(doubt -> builds.computeIfAbsent(curve.quantity(), _ -> new EnumMap<>(Reason.class))
                                .computeIfAbsent(doubt.reason(), _ -> new LinkedHashSet<>())
                                .add(doubt.build())));
        List<String> sentences = new ArrayList<>();
        if (own.hasShortTimes() && !own.needsMoreTimes()) {
            // The steps of its counts need no more results, so it has no mark.
            sentences.add("time not checked: a step needs " + Steps.SHORTEST + " results on each side");
        }
        own.unchecked()
                .forEach(quantity -> sentences.add(Visible.of(quantity) + " not checked: no result has a value"));
        builds.forEach((quantity, reasons) -> reasons.forEach((reason, at) -> sentences.add(Visible.of(quantity
                + " uncertain" + (at.contains("") ? "" : " at " + ListText.some(at, NAMED_BUILDS)) + ": "
                + why(reason)))));
        return sentences;
    }

    private static String why(Reason reason) {
        return switch (reason) {
            case TOO_FEW -> MORE_TIMES;
            case NOISY -> "the count is noisy, so only clear changes are listed";
            case MISSING -> "not measured";
            case UNLINKED -> "no earlier result has its baseline";
            case UNORDERED -> "the order of builds is unclear";
            case REVERSED -> "its comparison with a later build is not used";
            case UNCONFIRMED -> "the measurements are inconclusive";
            case GRADUAL -> "the change may have begun earlier";
            case MIXED -> "its step includes the changes of other builds";
            case UNLISTED -> "a measured change has too few results for a step";
            case CREEP -> "small changes have added up to more than the margin";
            case BORROWED -> "its step was measured with another JDK or other flags";
            case ENVIRONMENT -> "the environment changed, such as the JDK";
        };
    }

    /** Title of a curve. */
    static String title(BenchmarkHistory own, Curve curve) {
        String name = Visible.of(curve.quantity());
        return curve.isTime()
                ? "Time " + (part(curve).isEmpty() ? "" : "of " + part(curve)) + (own.perEvent() ? "per event " : "")
                        + "compared with " + Visible.of(curve.reference())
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
