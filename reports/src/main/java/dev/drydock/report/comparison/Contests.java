package dev.drydock.report.comparison;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Finding;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Wording of comparisons, shared by page and terminal. */
final class Contests {
    private static final double MIN_P = 0.001;

    private Contests() {}

    /** Title of the measure, such as {@code Sojourn time, p99}. */
    static String measure(Contest contest) {
        return contest.comparison()
                .map(each -> each.measure().title())
                .orElse(contest.terms().measure());
    }

    /** Heading, such as {@code Ranked by sojourn time, p99; lower is better}. */
    static String heading(Contest contest) {
        Better better = contest.comparison().orElseThrow().measure().better();
        return "Ranked by " + Titles.lower(measure(contest)) + "; " + (better == Better.HIGHER ? "higher" : "lower")
                + " is better";
    }

    /** Words such as {@code lowest share of errors}, or {@code lowest value for the longest outage}. */
    static String best(Measure measure) {
        return (measure.better() == Better.HIGHER ? "highest " : "lowest ")
                + (measure.phrase().matches("(longest|lowest|highest) .*") ? "value for the " : "")
                + measure.phrase();
    }

    /** Prefix for a mean that is only a lower bound; otherwise empty. */
    static String mark(RunRecord run, Contest contest, Row row) {
        return Variants.summary(
                                run.variants().get(contest.variants().get(row.at())),
                                contest.terms().measure())
                        .filter(MeasureSummary::hasLowerBounds)
                        .isPresent()
                ? "≥ "
                : "";
    }

    /** Formats the share of its requests that a variant loses. */
    static String lost(Row row) {
        return Quantities.format(row.lost(), Measure.Unit.SHARE);
    }

    /** Returns true if the ranking needs a column for lost requests. */
    static boolean showsLosses(Contest contest) {
        Measure measure = contest.comparison().orElseThrow().measure();
        return !measure.is(Traits.Kind.LOSS)
                && contest.rows().stream().anyMatch(row -> row.lost() > LeftOut.notable(measure));
    }

    /** Says why a variant is not compared with the best, or that it may be as good; empty otherwise. */
    static String tag(Row row) {
        return switch (row.drawback()) {
            case LOSES_MORE -> "loses more";
            case NO_STEADY_STATE -> "no steady state";
            case NONE ->
                row.isOpen()
                        ? "too few trials to tell"
                        : row.againstBest().isPresent() && row.isBesideBest() ? "≈ best" : "";
        };
    }

    /** Difference with its sign and half its interval, such as {@code +22.3 ±0.9 ms}. */
    static String difference(Pair pair, Measure measure) {
        return pair.difference().mean().value() == 0
                ? "no difference"
                : Quantities.signed(pair.difference().mean(), measure.unit());
    }

    /** Difference relative to the reference value, such as {@code +36 %}; may be empty. */
    static String relative(Row row, Pair pair) {
        double other = row.mean().value() - pair.difference().mean().value();
        if (other <= 0 || pair.difference().mean().value() == 0) {
            return "";
        }
        double percent = 100 * pair.difference().mean().value() / other;
        String format = Math.abs(percent) < 9.95 ? "%+,.1f %%" : "%+,.0f %%";
        return String.format(Locale.ROOT, format, percent).replace('-', '−');
    }

    /**
     * Formats a p-value, such as {@code p < 0.001} or {@code p = 0.21}.
     */
    static String significance(Pair pair) {
        return pair.adjusted() < MIN_P ? "p < 0.001" : String.format(Locale.ROOT, "p = %.2g", pair.adjusted());
    }

    /** Share of the gap closed, such as {@code 85 %}, or a dash. */
    static String share(Row row) {
        return row.gapShare().map(share -> shareText(share.value())).orElse("–");
    }

    /** Formats a share that may be negative, such as {@code −185 %}. */
    static String shareText(double share) {
        return String.format(Locale.ROOT, "%,.0f %%", 100 * share)
                .replaceFirst("^-", "−")
                .replaceFirst("^−0 ", "0 ");
    }

    /** Describes a tie, such as {@code +0.4 ±0.6 ms; about 45 more trials should separate them}. */
    static String tie(Pair pair, Measure measure) {
        if (pair.difference().mean().value() == 0) {
            return moreTrials(pair);
        }
        return difference(pair, measure) + "; " + moreTrials(pair)
                + (pair.moreTrials().isEmpty() ? "" : " should separate them");
    }

    /** Estimates how many more trials separate a pair. */
    static String moreTrials(Pair pair) {
        if (pair.difference().mean().value() == 0) {
            return "no difference was observed";
        }
        return pair.moreTrials().isEmpty()
                ? "one trial is not enough"
                : (pair.moreTrials().getAsLong() == 1 ? "" : "about ")
                        + CountText.grouped(roughly(pair.moreTrials().getAsLong()), "more trial");
    }

    /** Rounds to two digits, because the number is an estimate. */
    private static long roughly(long trials) {
        long unit = 1;
        while (trials / unit >= 100) {
            unit *= 10;
        }
        return (trials + unit - 1) / unit * unit;
    }

    /** Explains the statistics behind the comparison. */
    static String basis(RunRecord run, Contest contest) {
        Comparison comparison = contest.comparison().orElseThrow();
        int pairs = comparison.pairs().size();
        String trials = comparison.trials() == 1
                ? "A single trial cannot exclude random differences: add trials. "
                : Quantities.count(comparison.trials())
                        + " trials with common random numbers; differences are computed per trial. ";
        return trials + Quantities.percent(Variants.confidence(run)) + " confidence intervals; p-values of"
                + " paired t tests with Holm's correction for "
                + (pairs == 1 ? "one pair." : "all " + pairs + " pairs.");
    }

    /** Explains the references and the share of the gap; empty if there are none. */
    static String references(Contest contest) {
        boolean shown = contest.rows().stream().anyMatch(row -> row.gapShare().isPresent());
        return shown
                ? "Gap closed: position between " + contest.terms().worst() + " (0 %) and "
                        + contest.terms().best()
                        + " (100 %), an oracle that knows every queue and the work of each request."
                : "";
    }

    /** Lists the variants that could not be ranked, in a sentence; empty if there are none. */
    static String leftOut(RunRecord run, Contest contest) {
        List<String> names = contest.leftOut(run);
        return names.isEmpty()
                ? ""
                : "Not ranked, because at least one trial has no "
                        + contest.terms().measure() + ": " + names.stream().collect(Collectors.joining(", ")) + ".";
    }

    /** Symbol for a finding, shown in addition to its colour. */
    static String sign(Finding finding) {
        return switch (finding) {
            case BETTER -> "✓";
            case WORSE -> "✗";
            case CANNOT_TELL -> "≈";
        };
    }
}
