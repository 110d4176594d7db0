package dev.drydock.verdict;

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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Orders compared variants: by their {@link Drawback}, then by their means. Variants are identified by their position. */
public final class Ranking {
    private final Comparison comparison;
    private final List<VariantRecord> variants;
    private final Comparing terms;
    private final Losses losses;
    private final List<Drawback> drawbacks;
    private final List<Place> places;

    /**
     * The place of a variant.
     *
     * @param rank from 1, equal for equal means; 0 for a reference, which is not ranked
     * @param lost share of its requests that failed or were never answered
     */
    public record Place(int variant, int rank, Estimate mean, double lost, Drawback drawback) {
        /** Returns true if it can be the best. */
        public boolean competes() {
            return rank > 0 && drawback == Drawback.NONE;
        }
    }

    /** Ranks the variants of a comparison. References are shown for orientation only, and set no standard for the others. */
    public Ranking(Comparison comparison, List<VariantRecord> variants, Comparing terms) {
        this.comparison = comparison;
        this.variants = variants;
        this.terms = terms;
        this.losses = new Losses(comparison.measure());
        List<VariantRecord> ranked = comparison.ranking().stream()
                .map(Standing::variant)
                .filter(at -> !isReference(at))
                .map(variants::get)
                .toList();
        this.drawbacks = Drawback.of(comparison.measure(), variants, ranked.isEmpty() ? variants : ranked);
        this.places = ordered();
    }

    private List<Place> ordered() {
        List<Standing> standings = comparison.ranking().stream()
                .sorted(Comparator.comparing((Standing each) -> drawbacks.get(each.variant()))
                        .thenComparingDouble(each ->
                                drawbacks.get(each.variant()) == Drawback.LOSES_MORE ? lost(each.variant()) : 0))
                .toList();
        List<Place> all = new ArrayList<>();
        int ranked = 0;
        Standing before = null;
        int rank = 0;
        for (Standing standing : standings) {
            int at = standing.variant();
            if (!isReference(at)) {
                ranked++;
                boolean tied = before != null
                        && before.rank() == standing.rank()
                        && drawbacks.get(before.variant()) == drawbacks.get(at);
                rank = tied ? rank : ranked;
                before = standing;
            }
            all.add(new Place(at, isReference(at) ? 0 : rank, standing.mean(), lost(at), drawbacks.get(at)));
        }
        return List.copyOf(all);
    }

    /** Returns the settings that a variant shares with those that it is compared with. */
    public static SortedMap<String, String> sharedSettings(Comparing terms, VariantRecord variant) {
        SortedMap<String, String> shared = new TreeMap<>(variant.settings());
        shared.keySet().removeAll(terms.keys());
        return shared;
    }

    /** Returns the positions of the variants that have a trial, by the settings that those of one ranking share. */
    public static Map<SortedMap<String, String>, List<Integer>> contenders(RunRecord run) {
        Map<SortedMap<String, String>, List<Integer>> byShared = new LinkedHashMap<>();
        for (int i = 0; run.comparing() != null && i < run.variants().size(); i++) {
            if (run.variants().get(i).trialsDone() > 0) {
                byShared.computeIfAbsent(
                                sharedSettings(run.comparing(), run.variants().get(i)), any -> new ArrayList<>())
                        .add(i);
            }
        }
        return byShared;
    }

    private static Stream<Ranking> of(RunRecord run) {
        return contenders(run).values().stream()
                .map(at -> at.stream().map(run.variants()::get).toList())
                .flatMap(some -> Comparison.of(some, run.comparing().measure(), Variants.confidence(run))
                        .map(comparison -> new Ranking(comparison, some, run.comparing()))
                        .stream());
    }

    static Stream<VariantRecord> winners(RunRecord run) {
        return of(run).flatMap(each -> each.winner().map(place -> each.variants.get(place.variant())).stream());
    }

    /**
     * Returns the best variant of several rankings; empty if there is only one ranking, if it beats no other variant, or
     * if losses or a drawback need explaining.
     */
    static Optional<VariantRecord> bestOfSeveral(RunRecord run) {
        List<Ranking> all =
                of(run).sorted(Comparator.comparingDouble(Ranking::leaderCost)).toList();
        boolean plain = all.stream()
                .flatMap(each -> each.places.stream())
                .allMatch(place -> place.drawback() == Drawback.NONE && place.lost() == 0);
        return all.size() > 1 && plain ? all.getFirst().leaderAheadOfAny() : Optional.empty();
    }

    private Optional<VariantRecord> leaderAheadOfAny() {
        return leader().map(Place::variant)
                .filter(leader -> places.stream()
                        .filter(Place::competes)
                        .flatMap(place -> comparison.pair(place.variant(), leader).stream())
                        .anyMatch(pair -> pair.finding() != Finding.CANNOT_TELL))
                .map(variants::get);
    }

    /** Returns the leader's value with such a sign that lower is better; infinite without a leader. */
    public double leaderCost() {
        int sign = comparison.measure().better() == Better.HIGHER ? -1 : 1;
        return leader().map(place -> sign * place.mean().value()).orElse(Double.POSITIVE_INFINITY);
    }

    /** Returns true if a variant runs along without being ranked. */
    public static boolean isReference(Comparing terms, VariantRecord variant) {
        String name = VariantNames.shown(Comparing.contender(terms.keys(), variant.settings()));
        return terms.references().stream().map(VariantNames::shown).anyMatch(name::equals);
    }

    private boolean isReference(int variant) {
        return isReference(terms, variants.get(variant));
    }

    private double lost(int variant) {
        return losses.share(variants.get(variant));
    }

    /** Returns the variants from best to worst, without those that cannot be compared. */
    public List<Place> places() {
        return places;
    }

    /** Returns the first variant that can be the best, however small its lead. */
    public Optional<Place> leader() {
        return places.stream().filter(Place::competes).findFirst();
    }

    /**
     * Returns the variant that has earned the star: it has no drawback, is significantly better than all others that have
     * none, and if there are no such others, better than the rest.
     */
    public Optional<Place> winner() {
        List<Place> ranked = places.stream().filter(place -> place.rank() > 0).toList();
        if (ranked.size() < 2 || !ranked.getFirst().competes()) {
            return Optional.empty();
        }
        Place first = ranked.getFirst();
        boolean alone = !ranked.get(1).competes();
        boolean wins = ranked.stream()
                .skip(1)
                .filter(place -> alone || place.competes())
                .map(place -> comparison.pair(first.variant(), place.variant()).orElseThrow())
                .allMatch(pair -> byValue(pair) == Relation.BETTER);
        return wins ? Optional.of(first) : Optional.empty();
    }

    /** Returns how the left variant of a pair compares with the right one. */
    public Relation relation(Pair pair) {
        return drawbacks.get(pair.left()) == Drawback.NONE && drawbacks.get(pair.right()) == Drawback.NONE
                ? byValue(pair)
                : Relation.NOT_COMPARED;
    }

    private Relation byValue(Pair pair) {
        boolean leftOpen = summary(pair.left()).hasLowerBounds();
        boolean rightOpen = summary(pair.right()).hasLowerBounds();
        boolean noticeable = Margin.isNoticeable(summary(pair.left()), summary(pair.right()));
        if (noticeable && pair.finding() == Finding.BETTER) {
            return leftOpen ? Relation.TOO_SHORT_TRIALS : Relation.BETTER;
        } else if (noticeable && pair.finding() == Finding.WORSE) {
            return rightOpen ? Relation.TOO_SHORT_TRIALS : Relation.WORSE;
        } else if (leftOpen || rightOpen) {
            return Relation.TOO_SHORT_TRIALS;
        }
        return margin(pair).contains(pair.interval()) ? Relation.EQUAL : Relation.TOO_FEW_TRIALS;
    }

    private MeasureSummary summary(int variant) {
        return Variants.summary(variants.get(variant), comparison.measure().name())
                .orElseThrow();
    }

    private Margin margin(Pair pair) {
        return Margin.between(
                comparison.measure(),
                summary(pair.left()).mean().value(),
                summary(pair.right()).mean().value());
    }

    /** Returns the pairs of ranked variants that are undecided, then those that are equal; of each, the best first. */
    public List<Pair> ties() {
        return comparison.pairs().stream()
                .filter(pair -> !isReference(pair.left()) && !isReference(pair.right()))
                .filter(pair -> relation(pair).isUndecided() || relation(pair) == Relation.EQUAL)
                .sorted(Comparator.comparing(pair -> relation(pair) == Relation.EQUAL))
                .toList();
    }

    /** Returns the total number of trials that should decide a pair with {@linkplain Relation#TOO_FEW_TRIALS too few}. */
    public long trialsToDecide(Pair pair) {
        return margin(pair).trialsToDecide(pair.interval());
    }

    /**
     * Returns the total number of trials that should decide which variant is the best, or if that is known, the order of the
     * others; empty if no pair needs more.
     */
    public OptionalLong trialsToDecide() {
        List<Pair> open = ties().stream()
                .filter(pair -> relation(pair) == Relation.TOO_FEW_TRIALS)
                .toList();
        List<Pair> withLeader = open.stream()
                .filter(pair -> pair.left() == leader().orElseThrow().variant())
                .toList();
        return (withLeader.isEmpty() ? open : withLeader)
                .stream().mapToLong(this::trialsToDecide).max();
    }

    /** Returns the share of the gap between two references that a variant closes; empty if they are no fair yardstick. */
    public Optional<Estimate> shareOfGap(int variant, int worst, int best) {
        List<VariantRecord> three =
                Stream.of(variant, worst, best).map(variants::get).toList();
        boolean fair = comparison
                        .pair(worst, best)
                        .filter(pair -> (pair.difference().mean().value() > 0)
                                == (comparison.measure().better() == Better.LOWER))
                        .isPresent()
                && Drawback.of(comparison.measure(), three, three).stream().allMatch(Drawback.NONE::equals);
        return fair ? comparison.shareOfGap(variant, worst, best) : Optional.empty();
    }
}
