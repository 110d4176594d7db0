package dev.drydock.report.comparison;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.RunRecord;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Quantities;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers which variant is best, for runs that compare variants. */
public final class RankingAnswer {
    private RankingAnswer() {}

    /** Names the best variant of each comparison; empty if the run ranks nothing. */
    public static Optional<String> of(RunRecord run) {
        List<Contest> ranked = Contest.of(run).stream()
                .filter(contest -> contest.comparison().isPresent())
                .toList();
        return ranked.isEmpty()
                ? Optional.empty()
                : Optional.of(ranked.stream().map(RankingAnswer::labelled).collect(Collectors.joining(" ")));
    }

    /** Returns true if the answer of the run, which is above everything else, already contains this comparison. */
    static boolean isGiven(RunRecord run, Contest contest) {
        return contest.label().isEmpty() && Failure.of(run).isEmpty();
    }

    private static String labelled(Contest contest) {
        return (contest.label().isEmpty() ? "" : "With " + contest.label() + ", ") + sentence(contest);
    }

    /**
     * Names the best variant with its result, such as {@code jsq has the lowest 99th percentile of the sojourn time:
     * 49.4 ms (47.1 – 51.7 ms). All others are significantly worse.}
     */
    static String sentence(Contest contest) {
        List<Row> ranked =
                contest.rows().stream().filter(row -> !row.isReference()).toList();
        if (ranked.isEmpty()) {
            return "Only references were compared.";
        }
        Row best = ranked.getFirst();
        Measure measure = contest.comparison().orElseThrow().measure();
        String phrase = measure.phrase();
        String value = value(best.mean(), measure);
        if (ranked.size() == 1) {
            return best.name() + " has a " + phrase + " of " + value + ".";
        }
        if (ranked.getLast().rank() == 1) {
            return Contests.listed(ranked.stream().map(Row::name).toList()) + " have the same " + phrase + ": " + value
                    + ".";
        }
        List<String> beside =
                ranked.stream().skip(1).filter(Row::isBesideBest).map(Row::name).toList();
        String superlative = (measure.better() == Better.HIGHER ? "highest " : "lowest ") + phrase + ": " + value;
        if (beside.isEmpty()) {
            return best.name() + " has the " + superlative + ". All others are significantly worse.";
        }
        return best.name() + " seems to have the " + superlative + ". "
                + (beside.size() == ranked.size() - 1
                        ? "No difference is significant."
                        : "The difference from " + Contests.listed(beside) + " is not significant.");
    }

    private static String value(Estimate mean, Measure measure) {
        String value = Quantities.value(mean, measure.unit());
        return mean.samples() < 2 ? value : value + " (" + Quantities.interval(mean, measure.unit()) + ")";
    }
}
