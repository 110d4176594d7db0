package dev.drydock.report.live;

import dev.drydock.record.Circumstance;
import dev.drydock.record.Estimate;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.course.LowerBounds;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.LiveMeasure;
import dev.drydock.verdict.Variants;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers how far the simulation was from a live run, for the measure that the scenario is about. */
public final class LiveAnswer {
    private LiveAnswer() {}

    /**
     * Returns the answer in a sentence; a second names another key measure that the simulation got wrong, and one more
     * the ranking of variants. Empty if the runs have no measure in common.
     */
    public static Optional<String> of(RunRecord live, LiveComparison comparison) {
        return LiveMeasure.answering(live, comparison).map(found -> of(live, found));
    }

    /** Returns the answer for a measure that has been chosen. */
    public static String of(RunRecord live, Finding.Explanation.Live found) {
        String where =
                Circumstance.SYSTEM.of(live).map(system -> " with " + system).orElse(" in the live run");
        return "The " + sentence(live, found.first(), where)
                + (found.first().status() == Status.OUTSIDE ? "" : but(live, LiveMeasure.of(live, found.comparison())))
                + ranking(found.comparison());
    }

    /** Agreement in one measure must not hide that another is far off: no errors, but no answers either. */
    private static String but(RunRecord live, List<LiveMeasure> keys) {
        return keys.stream()
                .flatMap(key -> key.hasIntervals()
                        ? Stream.of(key)
                                .filter(each -> each.status() == Status.OUTSIDE)
                                .map(each -> sentence(live, each, " in the live run"))
                        : zeroInOne(key))
                .findFirst()
                .map(sentence -> " However, the " + sentence)
                .orElse("");
    }

    /** States the values of a measure that is 0 in just one of the runs, and so has no ratio. */
    private static Stream<String> zeroInOne(LiveMeasure key) {
        return key.variants().stream()
                .filter(each ->
                        (each.measured().value() == 0) != (each.simulated().value() == 0))
                .map(each -> key.measure().phrase() + " was "
                        + Quantities.format(each.measured().value(), each.unit())
                        + " in the live run and "
                        + simulated(each)
                        + " in the simulation"
                        + (key.variants().size() > 1 || !key.everywhere() ? ", for one variant." : "."));
    }

    private static String sentence(RunRecord live, LiveMeasure key, String where) {
        List<Compared> all = key.variants();
        String phrase = LiveWords.phrase(key);
        if (all.size() == 1) {
            Compared only = all.getFirst();
            String value = phrase + " was " + Quantities.format(only.measured().value(), only.unit());
            boolean unended = Variants.summaries(live, only.name()).anyMatch(MeasureSummary::hasLowerBounds);
            String measured = value + (unended ? " or more" : "") + where;
            if (unended && only.status() != Status.OUTSIDE) {
                return measured + "; the trial ended too early to compare it with the simulation.";
            }
            return LiveWords.isVague(only) || LowerBounds.includes(only.simulated())
                    ? measured + " and " + simulated(only) + " in the simulation."
                    : measured + ", " + apart(only) + " the simulated " + simulated(only) + interval(only) + ".";
        }
        DoubleSummaryStatistics apart =
                all.stream().mapToDouble(each -> each.apart().value()).summaryStatistics();
        boolean isRatio = all.getFirst().basis() == Basis.RATIO;
        List<String> ends = Stream.of(apart.getMin(), apart.getMax())
                .map(end -> isRatio
                        ? String.format(Locale.ROOT, "%.2f", end)
                        : String.format(Locale.ROOT, "%+.1f", 100 * end).replace('-', '−'))
                .distinct()
                .toList();
        String range = String.join(" to ", ends);
        return phrase
                + where
                + (isRatio
                        ? " was " + range + " times the simulated value"
                        : " differed from the simulated value by " + range + " points")
                + (ends.size() == 1 ? " in every variant." : ", depending on the variant.")
                + (all.stream()
                                .flatMap(each -> Stream.of(each.simulated(), each.measured()))
                                .anyMatch(LowerBounds::includes)
                        ? " Some values are lower bounds."
                        : "");
    }

    private static String simulated(Compared compared) {
        return Quantities.format(compared.simulated().value(), compared.unit())
                + (LowerBounds.includes(compared.simulated()) ? " or more" : "");
    }

    /** States the difference, to be followed by the simulated value, such as {@code 4.2 % higher than}. */
    private static String apart(Compared compared) {
        double value = compared.apart().value();
        if (isFar(compared)) {
            return (value < 100 ? Quantities.ratio(value) : Quantities.count(Math.round(value))) + " times";
        }
        double difference = 100 * (compared.basis() == Basis.RATIO ? value - 1 : value);
        String size = String.format(Locale.ROOT, "%.1f", Math.abs(difference));
        return size.equals("0.0")
                ? "the same as"
                : size + (compared.basis() == Basis.RATIO ? " % " : " points ") + (difference < 0 ? "lower" : "higher")
                        + " than";
    }

    private static String interval(Compared compared) {
        Estimate apart = compared.apart();
        if (apart.low() == apart.high()) {
            return "";
        }
        String level = " (" + Quantities.percent(apart.confidence()) + " CI ";
        if (isFar(compared)) {
            return level + LiveWords.interval(compared) + ")";
        }
        int equal = compared.basis() == Basis.RATIO ? 1 : 0;
        return level
                + String.format(
                                Locale.ROOT,
                                "%+.1f to %+.1f",
                                100 * (apart.low() - equal),
                                100 * (apart.high() - equal))
                        .replace('-', '−')
                + (compared.basis() == Basis.RATIO ? " %)" : " points)");
    }

    /** Returns true if a percentage would be hard to imagine. */
    private static boolean isFar(Compared compared) {
        double value = compared.apart().value();
        return compared.basis() == Basis.RATIO && (value < 0.5 || value > 2);
    }

    private static String ranking(LiveComparison comparison) {
        if (!ModelVerdict.ordersAny(comparison)) {
            return "";
        }
        return switch (ModelVerdict.ranking(comparison)) {
            case HELD -> " The variants rank the same.";
            case BROKEN -> " The variants rank differently.";
            case UNDECIDED -> " The ranking is not confirmed.";
        };
    }
}
