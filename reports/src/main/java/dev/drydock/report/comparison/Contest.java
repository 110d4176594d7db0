package dev.drydock.report.comparison;

import dev.drydock.record.Comparing;
import dev.drydock.record.Estimate;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Finding;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.stats.Comparison.Standing;
import dev.drydock.stats.PairedDifference;
import dev.drydock.verdict.Losses;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    /** A variant is about as good as the best if it cannot be worse by more than this fraction. */
    private static final double CLOSE = 0.1;

    /** Why the value of a variant does not count. */
    public enum Drawback {
        NONE,
        /** Its backlog kept growing. */
        NO_STEADY_STATE,
        /** It loses more requests than another variant. */
        LOSES_MORE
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

        /** Returns true if it is not significantly worse than the best only because the trials are too few. */
        boolean isOpen() {
            return isBesideBest() && mayBeFarFromBest();
        }

        /** Returns true if the interval of its difference from the best is wide; also for a reference. */
        boolean mayBeFarFromBest() {
            return againstBest
                    .map(Pair::difference)
                    .map(PairedDifference::mean)
                    .filter(more -> more.samples() < 2
                            ? more.value() != 0
                            : Math.max(more.high(), -more.low()) > CLOSE * (mean.value() - more.value()))
                    .isPresent();
        }
    }

    /**
     * Returns the comparisons of a run, one for each combination of the other swept settings, without variants that
     * have no trial; empty if nothing is compared.
     */
    public static List<Contest> of(RunRecord run) {
        Comparing terms = run.comparing();
        if (terms == null) {
            return List.of();
        }
        Map<SortedMap<String, String>, List<Integer>> byRest = new LinkedHashMap<>();
        for (int i = 0; i < run.variants().size(); i++) {
            if (run.variants().get(i).trialsDone() == 0) {
                continue;
            }
            SortedMap<String, String> rest = new TreeMap<>(run.variants().get(i).settings());
            rest.keySet().removeAll(terms.keys());
            byRest.computeIfAbsent(rest, key -> new ArrayList<>()).add(i);
        }
        List<Contest> contests = new ArrayList<>();
        byRest.forEach((rest, variants) -> contests.add(of(run, rest, variants)));
        return contests;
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
        List<Drawback> drawbacks = drawbacks();
        List<Standing> standings = comparison.get().ranking().stream()
                .sorted(Comparator.comparing((Standing each) -> drawbacks.get(each.variant()))
                        .thenComparingDouble(each ->
                                drawbacks.get(each.variant()) == Drawback.LOSES_MORE ? lost(each.variant()) : 0))
                .toList();
        Optional<Standing> best = standings.stream()
                .filter(each -> !isReference(each.variant()) && drawbacks.get(each.variant()) == Drawback.NONE)
                .findFirst();
        List<Row> rows = new ArrayList<>();
        int ranked = 0;
        Standing before = null;
        int rank = 0;
        for (Standing standing : standings) {
            Drawback drawback = drawbacks.get(standing.variant());
            if (isReference(standing.variant())) {
                rows.add(row(standing, 0, best, drawback));
                continue;
            }
            ranked++;
            rank = before != null && before.rank() == standing.rank() && drawbacks.get(before.variant()) == drawback
                    ? rank
                    : ranked;
            rows.add(row(standing, rank, best, drawback));
            before = standing;
        }
        return rows;
    }

    /** Returns a row under a name for sentences: a number gets its key, as in {@code timeout = 20ms}. */
    Row spelledOut(Row row) {
        return !row.name().matches("\\d.*|true|false")
                ? row
                : new Row(
                        row.at(),
                        terms.keys().getFirst().replaceAll(".*\\.", "") + " = " + row.name(),
                        row.rank(),
                        row.mean(),
                        row.againstBest(),
                        row.againstBaseline(),
                        row.gapShare(),
                        row.lost(),
                        row.drawback());
    }

    Losses losses() {
        return new Losses(comparison.orElseThrow().measure());
    }

    private double lost(int at) {
        return losses().share(records.get(at));
    }

    /** Returns the drawback of each variant. References set no standard for losses. */
    List<Drawback> drawbacks() {
        List<VariantRecord> ranked = comparison.orElseThrow().ranking().stream()
                .map(Standing::variant)
                .filter(at -> !isReference(at))
                .map(records::get)
                .toList();
        VariantRecord least = losses().least(ranked.isEmpty() ? records : ranked);
        return records.stream()
                .map(variant -> losses().isMore(variant, least)
                        ? Drawback.LOSES_MORE
                        : Overload.affects(comparison.get().measure(), variant)
                                ? Drawback.NO_STEADY_STATE
                                : Drawback.NONE)
                .toList();
    }

    /**
     * Returns the row that has earned the star: it has no drawback, is significantly better than all others that have
     * none, and if there are no such others, better than the rest.
     */
    Optional<Row> winner() {
        List<Row> ranked = rows().stream().filter(row -> !row.isReference()).toList();
        if (ranked.size() < 2 || !ranked.getFirst().competes()) {
            return Optional.empty();
        }
        Row first = ranked.getFirst();
        boolean alone = !ranked.get(1).competes();
        boolean wins = ranked.stream()
                .skip(1)
                .filter(row -> alone || row.competes())
                .allMatch(row -> comparison
                                .orElseThrow()
                                .pair(first.at(), row.at())
                                .orElseThrow()
                                .finding()
                        == Finding.BETTER);
        boolean ended = !Variants.summary(records.get(first.at()), terms.measure())
                .orElseThrow()
                .hasLowerBounds();
        return wins && ended ? Optional.of(first) : Optional.empty();
    }

    private Row row(Standing standing, int rank, Optional<Standing> best, Drawback drawback) {
        int at = standing.variant();
        boolean counts = drawback == Drawback.NONE;
        return new Row(
                at,
                names.get(at),
                rank,
                standing.mean(),
                best.filter(other -> counts)
                        .flatMap(other -> comparison.orElseThrow().pair(at, other.variant())),
                against(at, named(terms.baseline())),
                gapShare(at),
                lost(at),
                drawback);
    }

    private Optional<Pair> against(int at, OptionalInt other) {
        return other.isEmpty() ? Optional.empty() : comparison.orElseThrow().pair(at, other.getAsInt());
    }

    private Optional<Estimate> gapShare(int at) {
        OptionalInt worst = named(terms.worst());
        OptionalInt best = named(terms.best());
        if (worst.isEmpty() || best.isEmpty()) {
            return Optional.empty();
        }
        Comparison all = comparison.orElseThrow();
        List<VariantRecord> three = Stream.of(at, worst.getAsInt(), best.getAsInt())
                .map(records::get)
                .toList();
        boolean fair = all.pair(worst.getAsInt(), best.getAsInt())
                        .filter(pair -> (pair.difference().mean().value() > 0)
                                == (all.measure().better() == Better.LOWER))
                        .isPresent()
                && three.stream()
                        .noneMatch(variant -> losses().isMore(variant, losses().least(three))
                                || Overload.affects(all.measure(), variant));
        return fair ? all.shareOfGap(at, worst.getAsInt(), best.getAsInt()) : Optional.empty();
    }

    private boolean isReference(int at) {
        return terms.references().stream()
                .anyMatch(name -> VariantNames.shown(name).equals(names.get(at)));
    }

    /** Pairs of ranked variants that the trials do not distinguish, the best first. */
    List<Pair> ties() {
        List<Drawback> drawbacks = comparison.isEmpty() ? List.of() : drawbacks();
        return comparison.stream()
                .flatMap(each -> each.pairs().stream())
                .filter(pair ->
                        drawbacks.get(pair.left()) == Drawback.NONE && drawbacks.get(pair.right()) == Drawback.NONE)
                .filter(pair -> pair.finding() == Finding.CANNOT_TELL)
                .filter(pair -> !isReference(pair.left()) && !isReference(pair.right()))
                .toList();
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
