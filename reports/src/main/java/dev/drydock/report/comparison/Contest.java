package dev.drydock.report.comparison;

import dev.drydock.record.Comparing;
import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Words;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Finding;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Variants that are compared with each other, which differ only in the compared setting. The record of a run holds the
 * trials; statistics are computed whenever a report is made.
 *
 * @param label the settings that distinguish this comparison from others of the run; empty if it is the only one
 * @param variants their indices in the run
 * @param names their names, in the same order
 * @param comparison of the variants by their position in this list; empty if fewer than two have the measure
 * @param records the variants, in the same order
 */
public record Contest(
        String label,
        Comparing terms,
        List<Integer> variants,
        List<String> names,
        Optional<Comparison> comparison,
        List<VariantRecord> records) {
    /** Why the value of a variant does not count. */
    public enum Drawback {
        NONE,
        /** Its backlog kept growing. */
        NO_STEADY_STATE,
        /** It loses more requests than another variant. */
        LOSES_MORE,
        /** It failed a check, even if the scenario expects that. */
        FAILED_CHECK,
        /** The real system would refuse one of its settings. */
        REFUSED,
        /** It has fewer errors or dead letters than another variant, but never finished most of that work. */
        LEAVES_UNFINISHED
    }

    /**
     * One row of the ranking.
     *
     * @param at position in the list of variants
     * @param rank starting at 1, equal for equal means; 0 for a reference, which is not ranked
     * @param againstBest difference from the best ranked variant; empty for that variant
     * @param againstBaseline difference from the baseline; empty for the baseline and if there is none
     * @param gapShare share of the gap between the references that it closes; empty if there are none, or if they are no
     *     fair yardstick
     * @param lost share of its requests that failed or were never answered
     */
    public record Row(
            int at,
            String name,
            int rank,
            Estimate mean,
            Optional<Pair> againstBest,
            Optional<Pair> againstBaseline,
            Optional<Estimate> gapShare,
            double lost,
            Drawback drawback) {
        boolean isReference() {
            return rank == 0;
        }

        /** Returns true if it is the best or cannot be distinguished from the best. */
        boolean isBesideBest() {
            return competes()
                    && againstBest
                            .map(pair -> pair.finding() == Finding.CANNOT_TELL)
                            .orElse(true);
        }

        /** Returns true if it can be the best. */
        boolean competes() {
            return !isReference() && drawback == Drawback.NONE;
        }
    }

    /**
     * Returns the comparisons of a run, one for each combination of the other swept settings, without variants that
     * have no trial; empty if nothing is compared.
     */
    public static List<Contest> of(RunRecord run) {
        return Ranking.contenders(run).entrySet().stream()
                .map(each -> of(run, each.getKey(), each.getValue()))
                .toList();
    }

    private static Contest of(RunRecord run, SortedMap<String, String> rest, List<Integer> variants) {
        Comparing terms = run.comparing();
        String label = rest.entrySet().stream()
                .map(setting ->
                        VariantNames.shortKey(run, setting.getKey()) + " = " + VariantNames.shown(setting.getValue()))
                .collect(Collectors.joining(", "));
        List<VariantRecord> records = variants.stream().map(run.variants()::get).toList();
        List<String> names = records.stream()
                .map(variant -> VariantNames.shown(Comparing.contender(terms.keys(), variant.settings())))
                .toList();
        return new Contest(
                label,
                terms,
                variants,
                names,
                Comparison.of(records, terms.measure(), Variants.confidence(run)),
                records);
    }

    /** Position of the variant with this name. */
    OptionalInt named(String name) {
        int at = names.indexOf(VariantNames.shown(name));
        return at < 0 ? OptionalInt.empty() : OptionalInt.of(at);
    }

    /** Rows from best to worst, those with a drawback last; without variants that cannot be compared. */
    public List<Row> rows() {
        if (comparison.isEmpty()) {
            return List.of();
        }
        Ranking ranking = ranking();
        return ranking.places().stream().map(place -> row(ranking, place)).toList();
    }

    /** Returns the order of the variants; only if there is a comparison. */
    Ranking ranking() {
        return new Ranking(comparison.orElseThrow(), records, terms);
    }

    /** Returns a row under a name for sentences: a number gets its key, as in {@code timeout = 20ms}. */
    Row spelledOut(Row row) {
        String key = Words.needsKey(row.name()) ? terms.keys().getFirst().replaceAll(".*\\.", "") : "";
        return new Row(
                row.at(),
                Words.setting(key, row.name()),
                row.rank(),
                row.mean(),
                row.againstBest(),
                row.againstBaseline(),
                row.gapShare(),
                row.lost(),
                row.drawback());
    }

    /** Returns true if a compared variant has this drawback. */
    boolean has(Drawback drawback) {
        return rows().stream().anyMatch(row -> row.drawback() == drawback);
    }

    /** Returns the row that has earned the star. */
    Optional<Row> winner() {
        Ranking ranking = ranking();
        return ranking.winner().map(place -> row(ranking, place));
    }

    private Row row(Ranking ranking, Ranking.Place place) {
        int at = place.variant();
        Drawback drawback = Drawback.valueOf(place.drawback().name());
        OptionalInt worst = named(terms.worst());
        OptionalInt best = named(terms.best());
        return new Row(
                at,
                names.get(at),
                place.rank(),
                place.mean(),
                ranking.leader()
                        .filter(leader -> drawback == Drawback.NONE)
                        .flatMap(leader -> comparison.orElseThrow().pair(at, leader.variant())),
                against(at, named(terms.baseline())),
                worst.isEmpty() || best.isEmpty()
                        ? Optional.empty()
                        : ranking.shareOfGap(at, worst.getAsInt(), best.getAsInt()),
                place.lost(),
                drawback);
    }

    private Optional<Pair> against(int at, OptionalInt other) {
        return other.isEmpty() ? Optional.empty() : comparison.orElseThrow().pair(at, other.getAsInt());
    }

    /** Names of variants without the measure in some trial. */
    List<String> leftOut(RunRecord run) {
        return comparison
                .map(each -> each.leftOut().stream().map(names::get).toList())
                .orElseGet(() -> {
                    List<String> missing = new ArrayList<>();
                    for (int at = 0; at < names.size(); at++) {
                        VariantRecord variant = run.variants().get(variants.get(at));
                        Optional<MeasureSummary> summary = Variants.summary(variant, terms.measure());
                        if (summary.isEmpty() || summary.get().samples().size() < variant.trialsDone()) {
                            missing.add(names.get(at));
                        }
                    }
                    return missing;
                });
    }
}
