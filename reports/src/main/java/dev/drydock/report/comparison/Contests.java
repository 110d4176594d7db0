package dev.drydock.report.comparison;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Titles;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Margin;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Relation;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Wording of comparisons, shared by page and terminal. */
final class Contests {
    /** Says what equal means. */
    static final String WITHIN = "within " + Quantities.percent(Margin.SHARE);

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

    /** Words such as {@code lowest error rate}, or {@code lowest value for the longest outage}. */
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
                && contest.rows().stream().anyMatch(row -> row.lost() > LeftOut.notable(measure))
                // Errors are often all the losses.
                && contest.rows().stream()
                        .anyMatch(row -> Math.abs(row.lost() - row.mean().value()) > 1e-9);
    }

    /** Says why a variant is not compared with the best; empty if it is. */
    static String drawback(Row row) {
        return switch (row.drawback()) {
            case FAILED_CHECK -> "failed a check";
            case REFUSED -> "refused setting";
            case LOSES_MORE -> "loses more";
            case NO_STEADY_STATE -> "no steady state";
            case LEAVES_UNFINISHED -> "unfinished work";
            case NONE -> "";
        };
    }

    /** Says why a variant is not compared with the best, or that it may be as good; empty otherwise. */
    static String tag(Ranking ranking, Row row) {
        return row.againstBest()
                .filter(pair -> !row.isReference())
                .map(pair -> switch (ranking.relation(pair)) {
                    case EQUAL -> "≈ best";
                    case TOO_FEW_TRIALS -> "too few trials to tell";
                    case TOO_SHORT_TRIALS -> "trials too short to tell";
                    case BETTER, WORSE, NOT_COMPARED -> "";
                })
                .orElseGet(() -> drawback(row));
    }

    /** Difference with its sign and the interval that agrees with its test, such as {@code +22.3 ±0.9 ms}. */
    static String difference(Pair pair, Measure measure) {
        return pair.isIdentical() ? "no difference" : Quantities.signed(pair.interval(), measure.unit());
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
    static String tie(Ranking ranking, Pair pair, Measure measure) {
        return (pair.isIdentical() ? "" : difference(pair, measure) + "; ") + remedy(ranking, pair);
    }

    /** Says what would decide a tie, or separate a pair that is equal. */
    static String remedy(Ranking ranking, Pair pair) {
        Relation relation = ranking.relation(pair);
        if (relation == Relation.TOO_SHORT_TRIALS) {
            return "only a longer duration can decide";
        } else if (relation == Relation.TOO_FEW_TRIALS) {
            return "about " + CountText.grouped(MoreTrialsWords.roughly(ranking.trialsToDecide(pair)), "trial")
                    + " should decide";
        } else if (pair.moreTrials().isEmpty()) {
            return pair.isIdentical() ? "no difference was observed" : "too small a difference to matter";
        }
        long more = pair.moreTrials().getAsLong();
        return (more == 1 ? "" : "about ") + CountText.grouped(MoreTrialsWords.roughly(more), "more trial")
                + " should separate them";
    }

    /** Returns the command whose trials should decide these comparisons; empty if none needs more. */
    static Optional<String> toDecide(RunRecord run, List<Contest> contests) {
        return contests.stream()
                .filter(contest -> contest.comparison().isPresent())
                .flatMap(contest -> contest.ranking().trialsToDecide().stream().boxed())
                .max(Comparator.naturalOrder())
                .flatMap(trials -> MoreTrialsWords.command(run, trials));
    }

    /** Explains the statistics behind the comparison. */
    static String basis(RunRecord run, Contest contest) {
        Comparison comparison = contest.comparison().orElseThrow();
        int pairs = comparison.pairs().size();
        String trials = comparison.trials() == 1
                ? "A single trial cannot exclude random differences: add trials. "
                : Quantities.count(comparison.trials())
                        + " trials with common random numbers; differences are computed per trial. ";
        return trials + Quantities.percent(Variants.confidence(run)) + " confidence intervals and paired t tests"
                + (pairs == 1 ? "." : "; for differences, both have Holm's correction for the number of pairs.");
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

    /** Symbol for a relation, shown in addition to its colour. */
    static String sign(Relation relation) {
        return switch (relation) {
            case BETTER -> "✓";
            case WORSE -> "✗";
            case EQUAL -> "≈";
            case TOO_FEW_TRIALS, TOO_SHORT_TRIALS -> "?";
            case NOT_COMPARED -> "";
        };
    }
}
