package dev.drydock.verdict;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Finding;
import dev.drydock.stats.Comparison.Pair;
import dev.drydock.stats.Comparison.Standing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Orders compared variants: by their {@link Drawback}, then by their means. Variants are identified by their position. */
public final class Ranking {
    /** A variant is about as good as the best if it cannot be worse by more than this fraction. */
    private static final double CLOSE = 0.1;

    private final Comparison comparison;
    private final List<VariantRecord> variants;
    private final IntPredicate isReference;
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

    /**
     * Ranks the variants of a comparison.
     *
     * @param isReference accepts the variants that are shown for orientation only, and set no standard for the others
     */
    public Ranking(Comparison comparison, List<VariantRecord> variants, IntPredicate isReference) {
        this.comparison = comparison;
        this.variants = variants;
        this.isReference = isReference;
        this.losses = new Losses(comparison.measure());
        List<VariantRecord> ranked = comparison.ranking().stream()
                .map(Standing::variant)
                .filter(at -> !isReference.test(at))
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
            if (!isReference.test(at)) {
                ranked++;
                boolean tied = before != null
                        && before.rank() == standing.rank()
                        && drawbacks.get(before.variant()) == drawbacks.get(at);
                rank = tied ? rank : ranked;
                before = standing;
            }
            all.add(new Place(at, isReference.test(at) ? 0 : rank, standing.mean(), lost(at), drawbacks.get(at)));
        }
        return List.copyOf(all);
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
                .allMatch(place -> comparison
                                .pair(first.variant(), place.variant())
                                .orElseThrow()
                                .finding()
                        == Finding.BETTER);
        boolean ended = !Variants.summary(
                        variants.get(first.variant()), comparison.measure().name())
                .orElseThrow()
                .hasLowerBounds();
        return wins && ended ? Optional.of(first) : Optional.empty();
    }

    /** Returns the pairs of ranked variants that the trials do not distinguish, the best first. */
    public List<Pair> ties() {
        return comparison.pairs().stream()
                .filter(pair ->
                        drawbacks.get(pair.left()) == Drawback.NONE && drawbacks.get(pair.right()) == Drawback.NONE)
                .filter(pair -> pair.finding() == Finding.CANNOT_TELL)
                .filter(pair -> !isReference.test(pair.left()) && !isReference.test(pair.right()))
                .toList();
    }

    /** Returns true if the interval of the difference between a mean and the best one is wide. */
    public static boolean mayBeFar(Estimate mean, Pair againstBest) {
        Estimate more = againstBest.difference().mean();
        return more.samples() < 2
                ? more.value() != 0
                : Math.max(more.high(), -more.low()) > CLOSE * (mean.value() - more.value());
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
