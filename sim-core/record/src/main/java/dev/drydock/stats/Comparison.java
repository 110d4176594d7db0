package dev.drydock.stats;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.MeanDifference.Corrected;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the variants of a run pair by pair by one measure, over the trials that all of them have. Trials with the
 * same number use the same seed in every variant (common random numbers), so the differences are paired.
 *
 * <p>Variants are identified by their index in {@link dev.drydock.record.RunRecord#variants}. A variant with a trial in
 * which the measure has no value is {@link #leftOut}, because its samples cannot be paired.
 */
public final class Comparison {
    /** The probability with which the number of trials in {@link Pair#moreTrials} detects a difference. */
    public static final double POWER = 0.8;

    private final Measure measure;
    private final double confidence;
    private final int trials;
    private final SortedMap<Integer, double[]> samples = new TreeMap<>();
    private final SortedMap<Integer, Estimate> means = new TreeMap<>();
    private final List<Integer> leftOut = new ArrayList<>();
    private final List<Standing> ranking;
    private final List<Pair> pairs;

    /** The result of comparing one variant with another. */
    public enum Finding {
        BETTER,
        WORSE,
        /** The difference is not significant. */
        CANNOT_TELL
    }

    /**
     * The position of a variant in the ranking.
     *
     * @param rank from 1, the best by its mean; equal means have equal ranks
     * @param mean the mean over the compared trials
     * @param besideBest true for the first variant and for those that do not differ significantly from it
     */
    public record Standing(int variant, int rank, Estimate mean, boolean besideBest) {}

    /**
     * Two variants.
     *
     * @param difference {@code left} minus {@code right}; the interval is for this pair alone
     * @param interval the same with the interval that excludes 0 exactly if the difference is significant; it is wider,
     *     by Holm's correction, and the one to show beside a finding
     * @param adjusted p-value of the {@link MeanDifference} after Holm's correction for all pairs of the comparison
     * @param finding the result for {@code left} compared with {@code right}, based on {@code adjusted}
     * @param moreTrials number of additional trials that would detect the difference with probability {@link #POWER},
     *     at the significance level that Holm's correction leaves for this pair, if the real difference is as large as
     *     it currently appears; empty if the difference is already significant, or if none is visible
     */
    public record Pair(
            int left,
            int right,
            PairedDifference difference,
            Estimate interval,
            double adjusted,
            Finding finding,
            OptionalLong moreTrials) {
        /** Returns true if no trial differs. */
        public boolean isIdentical() {
            return interval.low() == 0 && interval.high() == 0;
        }

        private Pair reversed() {
            Finding other = finding == Finding.BETTER ? Finding.WORSE : Finding.BETTER;
            return new Pair(
                    right,
                    left,
                    difference.reversed(),
                    new Estimate(
                            -interval.value(),
                            -interval.high(),
                            -interval.low(),
                            interval.confidence(),
                            interval.samples()),
                    adjusted,
                    finding == Finding.CANNOT_TELL ? finding : other,
                    moreTrials);
        }
    }

    private Comparison(List<VariantRecord> variants, Measure measure, double confidence) {
        this.measure = measure;
        this.confidence = confidence;
        this.trials =
                variants.stream().mapToInt(VariantRecord::trialsDone).min().orElseThrow();
        for (int i = 0; i < variants.size(); i++) {
            VariantRecord variant = variants.get(i);
            Optional<MeasureSummary> summary = summary(variant, measure.name());
            if (summary.filter(found -> found.samples().size() == variant.trialsDone())
                    .isPresent()) {
                samples.put(i, first(trials, summary.orElseThrow().samples()));
                means.put(i, summary.orElseThrow().mean());
            } else {
                leftOut.add(i);
            }
        }
        List<Standing> standings = standings();
        this.pairs = pairs(standings, variants);
        this.ranking = standings.stream().map(this::besideBest).toList();
    }

    /**
     * Compares variants by a measure. Returns empty if fewer than two of them can be compared.
     *
     * @param variants all variants of the run, in the order of the record
     * @param confidence confidence level of intervals; 1 minus it is the significance level of all tests together
     * @throws IllegalArgumentException if neither higher nor lower values of the measure are better
     */
    public static Optional<Comparison> of(List<VariantRecord> variants, String measure, double confidence) {
        Optional<Measure> known = variants.stream()
                .flatMap(variant -> summary(variant, measure).stream())
                .map(MeasureSummary::measure)
                .findFirst();
        if (known.isEmpty()) {
            return Optional.empty();
        }
        if (known.get().better() == Better.NEITHER) {
            throw new IllegalArgumentException(
                    "cannot rank by " + measure + ": neither higher nor lower values are better");
        }
        return Optional.of(new Comparison(variants, known.get(), confidence)).filter(each -> each.samples.size() > 1);
    }

    private static Optional<MeasureSummary> summary(VariantRecord variant, String measure) {
        return variant.summary().stream()
                .filter(each -> each.measure().name().equals(measure))
                .findFirst();
    }

    private static double[] first(int count, List<Double> values) {
        return values.stream().limit(count).mapToDouble(Double::doubleValue).toArray();
    }

    private List<Standing> standings() {
        List<Standing> standings = new ArrayList<>();
        samples.forEach((variant, values) -> standings.add(new Standing(variant, 0, mean(variant, values), false)));
        standings.sort(Comparator.comparingDouble(each -> sign() * each.mean().value()));
        List<Standing> ranked = new ArrayList<>();
        for (Standing each : standings) {
            boolean tied = !ranked.isEmpty()
                    && ranked.getLast().mean().value() == each.mean().value();
            int rank = tied ? ranked.getLast().rank() : ranked.size() + 1;
            ranked.add(new Standing(each.variant(), rank, each.mean(), false));
        }
        return ranked;
    }

    /** Returns the mean over the compared trials: that of the summary, unless the summary covers more trials. */
    private Estimate mean(int variant, double[] values) {
        Estimate all = means.get(variant);
        return all.samples() == values.length && all.confidence() == confidence
                ? all
                : Summaries.mean(measure, Samples.of(values), confidence);
    }

    private int sign() {
        return measure.better() == Better.LOWER ? 1 : -1;
    }

    /** Returns all pairs, with the better mean on the left. */
    private List<Pair> pairs(List<Standing> standings, List<VariantRecord> variants) {
        List<int[]> sides = new ArrayList<>();
        List<PairedDifference> differences = new ArrayList<>();
        for (int i = 0; i < standings.size(); i++) {
            for (int j = i + 1; j < standings.size(); j++) {
                int left = standings.get(i).variant();
                int right = standings.get(j).variant();
                sides.add(new int[] {left, right});
                differences.add(PairedDifference.of(samples.get(left), samples.get(right), confidence));
            }
        }
        List<Corrected> tests = trials < 2
                ? differences.stream()
                        .map(each -> new Corrected(each.mean(), 1))
                        .toList()
                : MeanDifference.corrected(
                        sides.stream()
                                .map(each -> MeanDifference.of(
                                        measure,
                                        samples.get(each[1]),
                                        samples.get(each[0]),
                                        true,
                                        Resolution.of(measure, variants.get(each[0]), variants.get(each[1]))))
                                .toList(),
                        confidence);
        List<Pair> all = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++) {
            all.add(pair(sides.get(i), differences.get(i), tests.get(i)));
        }
        return List.copyOf(all);
    }

    private Pair pair(int[] sides, PairedDifference difference, Corrected test) {
        Estimate interval = test.estimate();
        boolean told = test.pValue() < 1 - confidence;
        boolean better = sign() * interval.value() < 0;
        Finding finding = !told ? Finding.CANNOT_TELL : better ? Finding.BETTER : Finding.WORSE;
        OptionalLong needed = told ? OptionalLong.empty() : difference.trialsNeeded(1 - interval.confidence(), POWER);
        OptionalLong more = needed.isEmpty() ? needed : OptionalLong.of(Math.max(1, needed.getAsLong() - trials));
        return new Pair(sides[0], sides[1], difference, interval, test.pValue(), finding, more);
    }

    private Standing besideBest(Standing standing) {
        boolean told = pairs.stream()
                .anyMatch(pair -> pair.right() == standing.variant()
                        && pair.left() == pairs.get(0).left()
                        && pair.finding() == Finding.BETTER);
        return new Standing(standing.variant(), standing.rank(), standing.mean(), !told);
    }

    public Measure measure() {
        return measure;
    }

    public double confidence() {
        return confidence;
    }

    /** Returns the number of compared trials per variant: those that all variants have. */
    public int trials() {
        return trials;
    }

    /** Returns the variants that cannot be compared, because the measure has no value in some of their trials. */
    public List<Integer> leftOut() {
        return List.copyOf(leftOut);
    }

    /** Returns the variants, best first; those with equal means are in the order of the record. */
    public List<Standing> ranking() {
        return ranking;
    }

    /** Returns each pair of variants once, with the one that is higher in {@link #ranking} on the left. */
    public List<Pair> pairs() {
        return pairs;
    }

    /** Returns the comparison of two variants, seen from {@code left}; empty if they were not compared. */
    public Optional<Pair> pair(int left, int right) {
        return pairs.stream()
                .filter(pair -> (pair.left() == left && pair.right() == right)
                        || (pair.left() == right && pair.right() == left))
                .findFirst()
                .map(pair -> pair.left() == left ? pair : pair.reversed());
    }

    /**
     * Returns the share of the gap between a worst reference (such as random) and a best one (such as a clairvoyant
     * policy) that a variant closes: 0 if it equals the worst, 1 if it equals the best. The interval is Fieller's for
     * ratios of paired means, which suits few trials and needs no random numbers. Empty if one of the three was not
     * compared, or if the references do not differ significantly.
     */
    public Optional<Estimate> shareOfGap(int variant, int worst, int best) {
        if (!samples.keySet().containsAll(List.of(variant, worst, best))) {
            return Optional.empty();
        }
        return ShareOfGap.of(samples.get(variant), samples.get(worst), samples.get(best), confidence);
    }
}
