package dev.drydock.report.comparison;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Circumstance;
import dev.drydock.record.Comparing;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.comparison.Contest.Drawback;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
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

    private RankingAnswer() {}

    /** Names the best variant of each comparison, and the comparisons without a ranking. */
    public static String of(RunRecord run) {
        List<Contest> all = Contest.of(run);
        List<Contest> ranked = bestFirst(all);
        List<Contest> unranked =
                all.stream().filter(contest -> contest.comparison().isEmpty()).toList();
        if (ranked.isEmpty()) {
            return "Nothing was ranked" + why(run.comparing());
        }
        RankingsAnswer several = new RankingsAnswer(run, ranked, all.size());
        Contest first = ranked.getFirst();
        return (ranked.size() > 1
                        ? several.sentences()
                        : (first.label().isEmpty() ? "" : "With " + new SettingWords(run).of(first.records()) + ", ")
                                + sentence(first, false)
                                + TitleAnswer.of(run.title(), first))
                + Circumstance.CURRENT_POLICY
                        .of(run)
                        .map(policy -> " The current policy is " + Words.code(policy) + ".")
                        .orElse("")
                + (unranked.isEmpty() ? "" : " Nothing was ranked " + several.where(unranked) + why(run.comparing()));
    }

    /** Returns the comparisons that have a ranking, beginning with the one whose leader has the best value. */
    public static List<Contest> bestFirst(List<Contest> all) {
        return all.stream()
                .filter(contest -> contest.comparison().isPresent())
                .sorted(Comparator.comparingDouble(contest -> contest.ranking().leaderCost()))
                .toList();
    }

    /** Names the best of a comparison in a few words, such as {@code jsq}, {@code jsq or random} or {@code no clear best}. */
    public static String best(Contest contest) {
        return RankingsAnswer.leader(contest, Row::name);
    }

    /** Returns true if a variant ranks first in its comparison. */
    public static boolean leads(RunRecord run, VariantRecord variant) {
        return bestFirst(Contest.of(run)).stream()
                .flatMap(contest ->
                        contest
                                .ranking()
                                .leader()
                                .map(first -> contest.records().get(first.variant()))
                                .stream())
                .anyMatch(first -> first.settings().equals(variant.settings()));
    }

    private static String why(Comparing terms) {
        return ": fewer than two variants have a value for " + Words.code(Measures.suggested(terms.measure()))
                + " in every trial.";
    }

    /**
     * Names the best variant, such as {@code `jsq` had the lowest mean latency: 49.4 ms (95 % CI 47.1–51.7 ms).}, and
     * then those that are ranked last whatever their value.
     *
     * @param alone false within an answer, where other findings name failures and the lack of a steady state
     */
    static String sentence(Contest contest, boolean alone) {
        List<Row> ranked = contest.rows().stream()
                .filter(row -> !row.isReference())
                .map(contest::spelledOut)
                .toList();
        if (ranked.isEmpty()) {
            return "Only references were compared.";
        }
        List<Row> competing = having(ranked, Drawback.NONE);
        List<String> sentences = new ArrayList<>();
        sentences.add(
                competing.isEmpty()
                        ? "There is no winner."
                        : best(contest, competing, competing.size() == ranked.size()));
        for (Drawback drawback : Drawback.values()) {
            List<Row> last = having(ranked, drawback).stream()
                    .filter(row -> alone
                            || contest.records().get(row.at()).verdicts().stream()
                                    .noneMatch(check -> check.status() == Verdict.Status.BROKEN))
                    .toList();
            if (!last.isEmpty() && drawback != Drawback.NONE && (alone || drawback != Drawback.NO_STEADY_STATE)) {
                sentences.add(Words.few(names(last.stream())) + " " + drawback(contest, last) + ".");
            }
        }
        List<String> without = contest.comparison().orElseThrow().leftOut().stream()
                .map(at -> Words.setting("", contest.names().get(at)))
                .toList();
        if (!without.isEmpty()) {
            sentences.add("There is no value to rank for " + ListText.of(without, "or") + ".");
        }
        return String.join(" ", sentences);
    }

    private static String drawback(Contest contest, List<Row> rows) {
        String things = contest.comparison().orElseThrow().measure().noun() + "s";
        boolean one = rows.size() == 1;
        return switch (rows.getFirst().drawback()) {
            case FAILED_CHECK ->
                "failed a check ("
                        + String.join(
                                ", ",
                                rows.stream()
                                        .flatMap(row -> Variants.failedChecks(
                                                contest.records().get(row.at()))
                                                .stream())
                                        .distinct()
                                        .toList())
                        + ")";
            case REFUSED -> (one ? "is" : "are") + " ranked last: the real system refuses such a setting";
            case LOSES_MORE ->
                "lost "
                        + Quantities.range(
                                        rows.getFirst().lost(), rows.getLast().lost(), Measure.Unit.SHARE)
                                .replace("–", "to")
                        + " of " + things;
            case NO_STEADY_STATE -> "never reached a steady state";
            case LEAVES_UNFINISHED ->
                (one ? "only looks" : "only look") + " better: most of the " + things
                        + " that no longer fail are never finished";
            case NONE -> "";
        };
    }

    private static List<Row> having(List<Row> rows, Drawback drawback) {
        return rows.stream().filter(row -> row.drawback() == drawback).toList();
    }

    /** @param ofAll false if others have a drawback, and may have better values */
    private static String best(Contest contest, List<Row> competing, boolean ofAll) {
        Row best = competing.getFirst();
        Comparison comparison = contest.comparison().orElseThrow();
        Measure measure = comparison.measure();
        VariantRecord variant = contest.records().get(best.at());
        boolean unended =
                Variants.summary(variant, measure.name()).orElseThrow().hasLowerBounds();
        String value = (unended ? "more than " : "") + Quantities.value(best.mean(), measure.unit())
                + (unended || (competing.size() > 1 && contest.winner().isEmpty())
                        ? ""
                        : Words.interval(best.mean(), measure.unit()))
                + LeftOut.of(measure, variant)
                        .map(out -> ", but " + LeftOutWords.clause(out))
                        .orElse("")
                + ".";
        if (competing.size() == 1) {
            return best.name() + " ranked first: its " + Words.phrase(measure) + " was " + value;
        }
        Ranking ranking = contest.ranking();
        if (competing.stream()
                .flatMap(row -> row.againstBest().stream())
                .allMatch(pair -> pair.isIdentical() && ranking.relation(pair) == Relation.EQUAL)) {
            return ListText.of(names(competing.stream()), "and") + " had the same " + Words.phrase(measure) + ": "
                    + value;
        }
        String superlative = Contests.best(measure) + (ofAll ? "" : " of the variants that qualified") + ": " + value;
        if (contest.winner().isPresent()) {
            return best.name() + " had the " + superlative;
        }
        return (competing.getLast().rank() == 1
                        ? ListText.of(names(competing.stream()), "and") + " are tied on " + Words.phrase(measure) + ": "
                                + value
                        : best.name() + " appeared to have the " + superlative)
                + ties(ranking, competing, comparison.trials());
    }

    /** Says which variants are equal to the first, and which are undecided; each sentence begins with a blank. */
    private static String ties(Ranking ranking, List<Row> competing, int trials) {
        Function<Relation, Optional<String>> those = relation -> Optional.of(names(competing.stream()
                        .filter(row -> row.againstBest().map(ranking::relation).equals(Optional.of(relation)))))
                .filter(names -> !names.isEmpty())
                .map(Words::few);
        Row first = competing.getFirst();
        String it = competing.getLast().rank() == 1 ? first.name() : "it";
        return those.apply(Relation.EQUAL)
                        .map(names -> " It is " + Contests.WITHIN + " of " + names + ".")
                        .orElse("")
                + those.apply(Relation.TOO_FEW_TRIALS)
                        .map(names ->
                                " " + (trials == 1 ? "One trial" : trials + " trials") + " cannot distinguish " + it
                                        + " from " + names + "; try "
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
