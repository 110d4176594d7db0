package dev.drydock.report.wording;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Means over trials for tables: marked if some trials ended before the measured time did, and with the number of trials
 * that have a value if some have none.
 */
public final class Means {
    /** Explains the stars in a table of variants. */
    public static final String STAR =
            "★ marks a clear winner, whose interval overlaps no other. A variant gets no ★ if it fails a"
                    + " check, has an invalid setting, loses more requests than the others or has no steady state.";

    /** Prefix for a lower bound. */
    public static final String AT_LEAST = "≥ ";

    /** Follows a latency that is still rising. */
    public static final String RISING = " ↑";

    /** Explains {@link #RISING}. */
    public static final String RISING_REASON =
            "the backlog kept growing, so the value depends on the length of the run.";

    private static final String[][] SYMBOLS = {
        {LeftOutWords.SIGN, "counts successes only"},
        {RISING, "grows with the length of the run"},
        {"  " + AT_LEAST, "lower bound"}
    };

    private Means() {}

    /** Returns true for a period, or a trial's largest or smallest value. The mean of these would be taken for something that happened. */
    public static boolean isExtreme(Measure measure) {
        return (measure.unit() == Unit.NANOSECONDS && !measure.is(Traits.Kind.LATENCY))
                || measure.name().matches(".*[.](max|min|longest|lag)");
    }

    /** Returns true if the name of a measure would not suggest a mean over trials. */
    public static boolean hidesMean(Measure measure) {
        return isExtreme(measure) && !measure.name().endsWith(".mean");
    }

    /** Returns true if a sentence about such a measure must say that its values are means over trials. */
    public static boolean needsSaying(RunRecord run, Measure measure) {
        return hidesMean(measure)
                && Variants.summaries(run, measure.name()).anyMatch(summary -> summary.min() < summary.max());
    }

    /** Returns words such as {@code 215 ms over all trials together}. */
    public static String pooled(PooledPercentile pooled) {
        return Quantities.time(pooled.nanos()) + " over all trials together";
    }

    /** Formats a mean, such as {@code 61.2 ms}, {@code ≥ 4.91 s} or {@code 61.2 ms (3 of 60)}. */
    public static String value(VariantRecord variant, MeasureSummary summary) {
        return marked(
                variant,
                summary,
                Quantities.value(summary.mean(), summary.measure().unit()));
    }

    /** Like {@link #value}, without the further digits that only make sense beside an interval. */
    public static String rounded(VariantRecord variant, MeasureSummary summary) {
        return marked(
                variant,
                summary,
                Quantities.format(summary.mean().value(), summary.measure().unit()));
    }

    /** Like {@link #value}, with half the interval, such as {@code 61.2 ±1.1 ms}. */
    public static String plusMinus(VariantRecord variant, MeasureSummary summary) {
        return summary.hasLowerBounds()
                ? value(variant, summary)
                : marked(
                        variant,
                        summary,
                        Quantities.plusMinus(summary.mean(), summary.measure().unit()));
    }

    private static String marked(VariantRecord variant, MeasureSummary summary, String mean) {
        int values = summary.samples().size();
        return (summary.hasLowerBounds() ? AT_LEAST : "")
                + mean
                + (Overload.affects(summary.measure(), variant) ? RISING : "")
                + (LeftOut.of(summary.measure(), variant).isPresent() ? LeftOutWords.SIGN : "")
                + (values < variant.trialsDone() ? " " + someTrials(values, variant.trialsDone()) : "");
    }

    /**
     * Interval of the mean; only its lower end if the mean is a lower bound. No measure is negative, although records of
     * older versions have intervals that are.
     */
    public static String interval(MeasureSummary summary) {
        Estimate mean = summary.mean();
        Unit unit = summary.measure().unit();
        return summary.hasLowerBounds() && mean.samples() > 1
                ? AT_LEAST + Quantities.value(lowerEnd(mean), unit)
                : Quantities.interval(
                        new Estimate(
                                mean.value(), Math.max(0, mean.low()), mean.high(), mean.confidence(), mean.samples()),
                        unit);
    }

    private static Estimate lowerEnd(Estimate mean) {
        double half = (mean.high() - mean.low()) / 2;
        return new Estimate(mean.low(), mean.low() - half, mean.low() + half, mean.confidence(), mean.samples());
    }

    /** Number of trials with a value, and how many of them are lower bounds: {@code 60, 58 of them ≥}. */
    public static String trials(VariantRecord variant, MeasureSummary summary) {
        int values = summary.samples().size();
        String count =
                values < variant.trialsDone() ? of(values, variant.trialsDone()) : Quantities.count((long) values);
        return summary.hasLowerBounds()
                ? count + ", " + Quantities.count((long) summary.censored().size()) + " of them " + AT_LEAST.strip()
                : count;
    }

    /**
     * Explains in one line the symbols that the means in some tables have; empty if they have none.
     *
     * @param shown converts a symbol to the characters of the terminal
     */
    public static String legend(String tables, UnaryOperator<String> shown) {
        List<String> parts = new ArrayList<>();
        for (String[] symbol : SYMBOLS) {
            if (tables.contains(shown.apply(symbol[0]))) {
                parts.add(symbol[0].strip() + " " + symbol[1]);
            }
        }
        if (tables.replaceAll("\\d[\\d,]*", "0").contains(someTrials(0, 0))) {
            parts.add("in brackets: trials with a value");
        }
        return String.join("; ", parts);
    }

    /** Explains the symbols in a table that has these measures of all variants. */
    public static List<String> notesOfAll(RunRecord run, List<Measure> measures) {
        return notes(
                run,
                measures.stream()
                        .flatMap(measure -> Variants.summaries(run, measure.name()))
                        .toList());
    }

    /** Explains the symbols in a table of these measures, in sentences; empty if there are none. */
    public static List<String> notes(RunRecord run, List<MeasureSummary> shown) {
        if (run.variants().size() == 1) {
            return notes(run.variants().get(0), shown);
        }
        List<String> notes = new ArrayList<>();
        if (shown.stream().anyMatch(MeasureSummary::hasLowerBounds)) {
            notes.add("≥ The value is a lower bound, because some trials ended before it was known.");
        }
        List<Measure> measures =
                shown.stream().map(MeasureSummary::measure).distinct().toList();
        if (run.variants().stream()
                .anyMatch(variant -> measures.stream().anyMatch(measure -> Overload.affects(measure, variant)))) {
            notes.add(RISING.strip() + " " + RunOutcome.capital(RISING_REASON));
        }
        if (run.variants().stream()
                .anyMatch(variant -> measures.stream()
                        .anyMatch(measure -> LeftOut.of(measure, variant).isPresent()
                                && Variants.summary(variant, measure.name()).isPresent()))) {
            notes.add(LeftOutWords.SIGN.strip() + " The value excludes lost "
                    + (Variants.isOfServices(run) ? Variants.noun(run) : "request")
                    + "s and may be biased.");
        }
        boolean missing = run.variants().stream()
                .anyMatch(variant -> variant.summary().stream()
                        .anyMatch(summary -> summary.samples().size() < variant.trialsDone()
                                && measures.contains(summary.measure())));
        if (missing) {
            notes.add("The brackets show how many trials have a value; the others had nothing to measure.");
        }
        return notes;
    }

    private static List<String> notes(VariantRecord variant, List<MeasureSummary> shown) {
        Map<String, List<String>> titles = new LinkedHashMap<>();
        for (MeasureSummary summary : shown) {
            reasons(variant, summary)
                    .forEach(reason -> titles.computeIfAbsent(reason, some -> new ArrayList<>())
                            .add(
                                    summary.measure().is(Traits.Kind.LATENCY)
                                                    && summary.samples().size() == variant.trialsDone()
                                            ? "Latencies"
                                            : summary.measure().title()));
        }
        return titles.entrySet().stream()
                .map(each ->
                        String.join("; ", each.getValue().stream().distinct().toList()) + ": " + each.getKey())
                .toList();
    }

    /** Explains the symbols next to a mean, with the numbers of trials; empty if there are none. */
    public static List<String> reasons(VariantRecord variant, MeasureSummary summary) {
        int trials = variant.trialsDone();
        int values = summary.samples().size();
        List<String> reasons = new ArrayList<>();
        if (summary.hasLowerBounds()) {
            reasons.add(
                    trials == 1
                            ? "lower bound, because the trial ended first."
                            : "lower bound, because " + of(summary.censored().size(), trials) + " trials ended first.");
        }
        if (values < trials) {
            reasons.add(of(values, trials) + " trials have a value; the others had nothing to measure.");
        }
        if (Overload.affects(summary.measure(), variant)) {
            reasons.add(RISING_REASON);
        }
        LeftOut.of(summary.measure(), variant)
                .ifPresent(out -> reasons.add("values marked '" + LeftOutWords.SIGN.strip() + "' cover only successes; "
                        + LeftOutWords.clause(out) + "."));
        return reasons;
    }

    private static String of(int some, int all) {
        return Quantities.count((long) some) + " of " + Quantities.count((long) all);
    }

    private static String someTrials(int some, int all) {
        return "(" + of(some, all) + ")";
    }
}
