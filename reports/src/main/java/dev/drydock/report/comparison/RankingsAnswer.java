package dev.drydock.report.comparison;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.comparison.Contest.Drawback;
import dev.drydock.report.comparison.Contest.Row;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Relation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sums up several rankings, one for each setting of the other swept keys: who leads where, and the worst loss. Each has
 * its own sentence, with values, beside its table.
 *
 * @param contests those that have a ranking
 * @param all number of comparisons, with those that have none
 */
record RankingsAnswer(RunRecord run, List<Contest> contests, int all) {
    private static final int MOST_NAMED = 3;

    String sentences() {
        List<String> sentences = new ArrayList<>();
        rankedLast(Drawback.FAILED_CHECK, "that failed a check").ifPresent(sentences::add);
        rankedLast(Drawback.REFUSED, "that the real system refuses").ifPresent(sentences::add);
        losses().ifPresent(sentences::add);

        rankedLast(Drawback.LEAVES_UNFINISHED, "that only leave the work unfinished")
                .ifPresent(sentences::add);
        if (contests.stream()
                .anyMatch(
                        contest -> !contest.comparison().orElseThrow().leftOut().isEmpty())) {
            sentences.add("variants without a value in every trial are not ranked");
        }
        return leads()
                + sentences.stream().map(each -> " " + Words.sentence(each)).collect(Collectors.joining());
    }

    private Optional<String> rankedLast(Drawback drawback, String which) {
        List<Contest> some =
                contests.stream().filter(contest -> contest.has(drawback)).toList();
        return some.isEmpty()
                ? Optional.empty()
                : Optional.of(where(some) + ", variants " + which + " are ranked last");
    }

    private Measure measure() {
        return contests.getFirst().comparison().orElseThrow().measure();
    }

    private String leads() {
        Map<String, List<Contest>> byLeader = new LinkedHashMap<>();
        contests.forEach(contest -> byLeader.computeIfAbsent(
                        leader(contest, row -> contest.spelledOut(row).name(), " leads"), key -> new ArrayList<>())
                .add(contest));
        List<String> parts = byLeader.entrySet().stream()
                .limit(MOST_NAMED)
                .map(each -> each.getKey() + " " + where(each.getValue()))
                .collect(Collectors.toCollection(ArrayList::new));
        int rest =
                byLeader.values().stream().skip(MOST_NAMED).mapToInt(List::size).sum();
        if (rest > 0) {
            parts.add("see below for " + CountText.grouped(rest, "more comparison"));
        }
        return "Ranked by " + measure().phrase() + ": " + String.join("; ", parts) + ".";
    }

    /** Names the best variant, and those that the trials do not tell from it. */
    static String leader(Contest contest, Function<Row, String> name) {
        return leader(contest, name, "");
    }

    private static String leader(Contest contest, Function<Row, String> name, String verb) {
        List<Row> competing = contest.rows().stream().filter(Row::competes).toList();
        List<String> best = competing.stream()
                .filter(row -> row.isBesideBest()
                        || row.againstBest().map(contest.ranking()::relation).equals(Optional.of(Relation.EQUAL)))
                .map(name)
                .sorted()
                .toList();
        if (best.isEmpty()) {
            return "no ranking";
        } else if (best.size() > MOST_NAMED || (best.size() > 1 && best.size() == competing.size())) {
            return "no clear best";
        }
        return best.size() > 1 || contest.winner().isPresent()
                ? ListText.of(best, "or") + verb
                : best.getFirst() + verb + (competing.size() == 1 ? " (the only eligible one)" : " (not certain)");
    }

    /** Names the largest loss of a ranked variant, if it could affect the measure. */
    private Optional<String> losses() {
        Contest worst = contests.stream()
                .max(Comparator.comparingDouble(
                        contest -> loser(contest).map(Row::lost).orElse(0.0)))
                .orElseThrow();
        boolean rankedLast = contests.stream().anyMatch(contest -> contest.has(Drawback.LOSES_MORE));
        return loser(worst)
                .filter(row -> row.lost() > LeftOut.notable(measure()) || row.drawback() == Drawback.LOSES_MORE)
                .map(row -> (rankedLast ? "variants that lose more " + measure().noun() + "s are ranked last: " : "")
                        + where(List.of(worst)) + ", " + row.name() + " lost " + Contests.lost(row)
                        + (rankedLast ? "" : " of the " + measure().noun() + "s")
                        + worst.rows().stream()
                                .filter(Row::competes)
                                .findFirst()
                                .filter(best -> best.at() != row.at())
                                .map(best -> " and " + worst.spelledOut(best).name() + " lost " + Contests.lost(best))
                                .orElse(""));
    }

    private static Optional<Row> loser(Contest contest) {
        return contest.rows().stream()
                .filter(row -> !row.isReference())
                .map(contest::spelledOut)
                .max(Comparator.comparingDouble(Row::lost));
    }

    /** Names comparisons by their settings, such as {@code with load = 90%}. */
    String where(List<Contest> some) {
        if (some.size() == all) {
            return some.size() == 2 ? "in both comparisons" : "in all " + some.size() + " comparisons";
        }
        List<VariantRecord> variants =
                some.stream().flatMap(contest -> contest.records().stream()).toList();
        return "with "
                + new SettingWords(run)
                        .exactly(variants)
                        .orElseGet(() -> some.getFirst().label()
                                + (some.size() == 1
                                        ? ""
                                        : " and in " + CountText.grouped(some.size() - 1, "more comparison")));
    }
}
