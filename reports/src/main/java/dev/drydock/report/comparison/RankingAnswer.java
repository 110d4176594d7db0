package dev.drydock.report.comparison;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Comparing;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.comparison.Contest.Drawback;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Words;
import dev.drydock.stats.Comparison;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Relation;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Answers which variant is best, for runs that compare variants. */
public final class RankingAnswer {
    private static final int MOST_NAMED = 3;

    private RankingAnswer() {}

    /**
     * Names the best variant of each comparison, and the comparisons without a ranking; empty if the run ranks nothing.
     *
     * @param all the comparisons of the run
     */
    public static Optional<String> of(RunRecord run, List<Contest> all) {
        List<Contest> ranked =
                all.stream().filter(contest -> contest.comparison().isPresent()).toList();
        List<Contest> unranked =
                all.stream().filter(contest -> contest.comparison().isEmpty()).toList();
        if (ranked.isEmpty()) {
            return Optional.empty();
        }
        RankingsAnswer several = new RankingsAnswer(run, ranked, all.size());
        return Optional.of((ranked.size() == 1
                        ? TitleAnswer.of(run.title(), ranked.getFirst()) + labelled(ranked.getFirst())
                        : several.sentences())
                + (unranked.isEmpty() ? "" : " Nothing was ranked " + several.where(unranked) + why(run.comparing())));
    }

    /** Names the best of a comparison in a few words, such as {@code jsq}, {@code jsq or random} or {@code no clear best}. */
    public static String best(Contest contest) {
        return RankingsAnswer.leader(contest);
    }

    /** Returns the variants that are in no ranking, and whose losses the answer therefore does not name. */
    public static List<VariantRecord> unranked(List<Contest> all) {
        return all.stream()
                .flatMap(contest -> contest.comparison()
                        .map(comparison -> comparison.leftOut().stream().map(contest.records()::get))
                        .orElseGet(contest.records()::stream))
                .toList();
    }

    /** Returns the variants that are compared, without the references. */
    public static List<VariantRecord> contenders(List<Contest> all) {
        Stream<VariantRecord> ranked = all.stream()
                .flatMap(contest -> contest.rows().stream()
                        .filter(row -> !row.isReference())
                        .map(row -> contest.records().get(row.at())));
        return Stream.concat(ranked, unranked(all).stream()).toList();
    }

    /** Says why a run that was to rank variants ranks none; only for runs without a ranking. */
    public static Optional<String> none(RunRecord run) {
        return Optional.ofNullable(run.comparing()).map(terms -> "Nothing was ranked" + why(terms));
    }

    private static String why(Comparing terms) {
        return ": fewer than two variants have a value for " + terms.measure() + " in every trial.";
    }

    /** Returns true if the answer of the run, which is above everything else, already contains this comparison. */
    static boolean isGiven(RunRecord run, Contest contest) {
        return contest.label().isEmpty() && Failure.of(run).isEmpty();
    }

    private static String labelled(Contest contest) {
        return (contest.label().isEmpty() ? "" : "With " + contest.label() + ": ") + sentence(contest);
    }

    /**
     * Says first which variants failed a check, are refused, lose more requests or have no steady state, then names the best of the
     * others, such as {@code jsq has
     * the lowest 99th percentile of the sojourn time: 49.4 ms (95 % interval 47.1 to 51.7 ms). All others are significantly
     * worse.}
     */
    static String sentence(Contest contest) {
        List<Row> ranked = contest.rows().stream()
                .filter(row -> !row.isReference())
                .map(contest::spelledOut)
                .toList();
        if (ranked.isEmpty()) {
            return "Only references were compared.";
        }
        List<String> sentences = new ArrayList<>();
        List<Row> failed = having(ranked, Drawback.FAILED_CHECK);
        if (!failed.isEmpty()) {
            sentences.add(failures(contest, failed, failed.size() == ranked.size()));
        }
        List<Row> refused = having(ranked, Drawback.REFUSED);
        if (!refused.isEmpty()) {
            sentences.add(
                    Words.listed(names(refused.stream()), "and") + " " + CountText.form(refused.size(), "is", "are")
                            + " ranked last: the real system refuses such a setting.");
        }
        List<Row> losing = having(ranked, Drawback.LOSES_MORE);
        if (!losing.isEmpty()) {
            Row least = ranked.stream()
                    .filter(row -> !failed.contains(row) && !refused.contains(row))
                    .min(Comparator.comparingDouble(Row::lost))
                    .orElseThrow();
            Row most = losing.getLast();
            // Before "Of the other variants", a name would seem to be ruled out too.
            String lowest = having(ranked, Drawback.NONE).size() > 1
                    ? "against " + Contests.lost(least) + " at best"
                    : "and " + least.name() + " loses " + Contests.lost(least);
            sentences.add(most.name() + " loses " + Contests.lost(most) + " of the "
                    + contest.comparison().orElseThrow().measure().noun() + "s, " + lowest
                    + alsoLosing(losing.subList(0, losing.size() - 1)) + ".");
        }
        List<String> overloaded =
                having(ranked, Drawback.NO_STEADY_STATE).stream().map(Row::name).toList();
        if (!overloaded.isEmpty()) {
            sentences.add(Words.listed(overloaded, "and") + " " + CountText.form(overloaded.size(), "has", "have")
                    + " no steady state: the backlog kept growing, so latencies measure the length of the run.");
        }
        List<String> unfinished = names(having(ranked, Drawback.LEAVES_UNFINISHED).stream());
        if (!unfinished.isEmpty()) {
            sentences.add(Words.listed(unfinished, "and") + " only "
                    + CountText.form(unfinished.size(), "looks", "look") + " better: most of the "
                    + contest.comparison().orElseThrow().measure().noun()
                    + "s that no longer fail are never finished.");
        }
        List<Row> competing = having(ranked, Drawback.NONE);
        if (!competing.isEmpty()) {
            String best = best(contest, competing, losing.isEmpty());
            sentences.add(sentences.isEmpty() || competing.size() == 1 ? best : "Of the other variants, " + best);
        }
        List<String> without = contest.comparison().orElseThrow().leftOut().stream()
                .map(contest.names()::get)
                .toList();
        if (!without.isEmpty()) {
            sentences.add("Not ranked, for want of a value: " + String.join(", ", without) + ".");
        }
        return String.join(" ", sentences);
    }

    /** Names further variants that lose more than the best, those that lose most first. */
    private static String alsoLosing(List<Row> rows) {
        List<String> named = new ArrayList<>(rows.reversed().stream()
                .limit(MOST_NAMED)
                .map(row -> row.name() + " loses " + Contests.lost(row))
                .toList());
        if (rows.size() > MOST_NAMED) {
            named.add(CountText.of(rows.size() - MOST_NAMED, "more variant") + " "
                    + CountText.form(rows.size() - MOST_NAMED, "loses", "lose") + " too many");
        }
        return rows.isEmpty() ? "" : "; " + Words.listed(named, "and");
    }

    private static String failures(Contest contest, List<Row> failed, boolean all) {
        List<String> checks = failed.stream()
                .flatMap(row -> Variants.failedChecks(contest.records().get(row.at())).stream())
                .distinct()
                .toList();
        String what = " failed a check (" + String.join(", ", checks) + ")";
        return all
                ? "Every variant" + what + ", so none is the best."
                : Words.listed(names(failed.stream()), "and") + what + " and "
                        + CountText.form(failed.size(), "is", "are") + " ranked last.";
    }

    private static List<Row> having(List<Row> rows, Drawback drawback) {
        return rows.stream().filter(row -> row.drawback() == drawback).toList();
    }

    /** @param nameLosses true to name the share of requests that the best variant's value leaves out */
    private static String best(Contest contest, List<Row> competing, boolean nameLosses) {
        Row best = competing.getFirst();
        Comparison comparison = contest.comparison().orElseThrow();
        Measure measure = comparison.measure();
        VariantRecord variant = contest.records().get(best.at());
        boolean unended =
                Variants.summary(variant, measure.name()).orElseThrow().hasLowerBounds();
        String value = (unended ? "more than " : "") + Quantities.value(best.mean(), measure.unit())
                + (unended ? "" : Words.interval(best.mean(), measure.unit()))
                + LeftOut.of(measure, variant)
                        .map(out -> nameLosses || !measure.is(Traits.Kind.LATENCY)
                                ? ", but " + LeftOutWords.clause(out)
                                : " for the " + measure.noun() + "s that succeed")
                        .orElse("")
                + ".";
        if (competing.size() == 1) {
            return "The " + measure.phrase() + " with " + best.name() + " is " + value;
        }
        Ranking ranking = contest.ranking();
        if (competing.stream()
                .flatMap(row -> row.againstBest().stream())
                .allMatch(pair -> pair.isIdentical() && ranking.relation(pair) == Relation.EQUAL)) {
            return Words.listed(names(competing.stream()), "and") + " have the same " + measure.phrase() + ": " + value;
        }
        String superlative = Contests.best(measure) + ": " + value;
        if (contest.winner().isPresent()) {
            return best.name() + " has the " + superlative
                    + (competing.size() == 2
                            ? " " + competing.getLast().name() + " is"
                            : nameLosses
                                            && competing.size()
                                                    == contest.rows().stream()
                                                            .filter(row -> !row.isReference())
                                                            .count()
                                    ? " All others are"
                                    : " The rest are")
                    + " significantly worse.";
        }
        return (competing.getLast().rank() == 1
                        ? Words.listed(names(competing.stream()), "and") + " are tied so far in the " + measure.phrase()
                                + ": " + value
                        : best.name() + " seems to have the " + superlative)
                + ties(ranking, competing, comparison.trials());
    }

    /** Says which variants are equal to the first, and which are undecided; each sentence begins with a blank. */
    private static String ties(Ranking ranking, List<Row> competing, int trials) {
        Function<Relation, Optional<String>> those = relation -> Optional.of(names(competing.stream()
                        .filter(row -> row.againstBest().map(ranking::relation).equals(Optional.of(relation)))))
                .filter(names -> !names.isEmpty())
                .map(names -> Words.listed(names, "and"));
        Row first = competing.getFirst();
        String it = competing.getLast().rank() == 1 ? first.name() : "it";
        return those.apply(Relation.EQUAL)
                        .map(names ->
                                " The difference from " + names + " is not significant, and " + Contests.WITHIN + ".")
                        .orElse("")
                + those.apply(Relation.TOO_FEW_TRIALS)
                        .map(names -> " " + (trials == 1 ? "One trial is" : trials + " trials are")
                                + " too few to tell " + it + " from " + names + "; try "
                                + MoreTrialsWords.option(
                                        ranking.trialsToDecide().orElseThrow()) + ".")
                        .orElse("")
                + those.apply(Relation.TOO_SHORT_TRIALS)
                        .map(names -> " The trials are too short to tell " + it + " from " + names
                                + "; try a longer duration.")
                        .orElse("");
    }

    private static List<String> names(Stream<Row> rows) {
        return rows.map(Row::name).toList();
    }
}
