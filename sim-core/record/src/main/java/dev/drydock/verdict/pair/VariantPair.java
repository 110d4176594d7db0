package dev.drydock.verdict.pair;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.MeanDifference;
import dev.drydock.verdict.Drawback;
import dev.drydock.verdict.Losses;
import dev.drydock.verdict.Variants;
import dev.drydock.verdict.pair.MeasurePair.Caveat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A variant that two runs have in common, or one with the variant that it replaces. */
public final class VariantPair {
    private static final List<String> LOSSES = List.of(Measures.LOST, Measures.LOST_OPERATIONS, Measures.ERRORS);

    private final String label;
    private final String replaces;
    private final VariantTrials a;
    private final VariantTrials b;
    private final boolean sameSeeds;
    private final List<MeasurePair> measures;

    /**
     * A compared variant.
     *
     * @param label empty without a sweep
     * @param replaces the name of the first run's variant, if it is another one
     */
    public record Judged(
            String label,
            String replaces,
            Map<String, String> settings,
            int trialsA,
            int trialsB,
            boolean sameSeeds,
            boolean identical,
            List<VerdictPair> verdicts,
            Optional<Loss> loses,
            List<MeasurePair.Judged> measures) {

        /** Returns true if each measure is shown to be equal or within the margin. */
        public boolean isSame() {
            return identical
                    || measures.stream()
                            .allMatch(each -> each.result() == MeasurePair.Result.EQUAL
                                    || each.result() == MeasurePair.Result.WITHIN_MARGIN);
        }
    }

    /** The mean shares of requests that are lost in two runs. */
    public record Loss(String measure, double a, double b) {}

    /** @param wanted names of measures; the shares of lost requests are compared in any case */
    VariantPair(String label, String replaces, VariantTrials a, VariantTrials b, Predicate<String> wanted) {
        this.label = label;
        this.replaces = replaces;
        this.a = a;
        this.b = b;
        this.sameSeeds = a.record().trials().stream()
                .anyMatch(one -> b.record().trials().stream()
                        .anyMatch(other -> one.number() == other.number() && one.seed() == other.seed()));
        this.measures = shared(b.record(), a.record()).summary().stream()
                .map(MeasureSummary::measure)
                .filter(measure -> wanted.test(measure.name()) || isLoss(measure))
                .sorted(Comparator.comparing(measure -> !isLoss(measure)))
                .map(measure -> new MeasurePair(measure, a, b, sameSeeds))
                .toList();
    }

    private static boolean isLoss(Measure measure) {
        return LOSSES.contains(measure.plainName());
    }

    /** Returns a variant with only the measures that the other has too. */
    private static VariantRecord shared(VariantRecord variant, VariantRecord other) {
        return variant.withSummary(variant.summary().stream()
                .filter(summary ->
                        Variants.summary(other, summary.measure().name()).isPresent())
                .toList());
    }

    /** Returns the names of the measures that the first variant has and the second lacks. */
    static Stream<String> onlyIn(VariantRecord variant, VariantRecord other) {
        return variant.summary().stream()
                .map(summary -> summary.measure().name())
                .filter(name -> Variants.summary(other, name).isEmpty());
    }

    VariantRecord a() {
        return a.record();
    }

    VariantRecord b() {
        return b.record();
    }

    /** Returns the differences that can be tested. */
    Stream<MeanDifference> differences() {
        return measures.stream().flatMap(measure -> measure.difference().stream());
    }

    private static boolean losesLess(MeasurePair.Judged loss, Measure latency) {
        return loss.result() == MeasurePair.Result.BETTER
                && LOSSES.stream().map(latency::sibling).anyMatch(loss.measure()::equals);
    }

    /** As in a ranking, a run with a drawback is not the better one, nor is a run worse than one that failed a check. */
    private static MeasurePair.Judged earned(
            MeasurePair.Judged judged, Measure measure, VariantRecord before, VariantRecord after) {
        if (judged.result() == MeasurePair.Result.WORSE
                && !Variants.failedChecks(before).isEmpty()
                && Variants.failedChecks(after).isEmpty()) {
            return judged.excused(Caveat.A_FAILED_CHECK);
        } else if (judged.result() != MeasurePair.Result.BETTER) {
            return judged;
        }
        return switch (Drawback.of(measure, List.of(after), List.of(before, after))
                .getFirst()) {
            case NONE -> judged;
            case NO_STEADY_STATE -> judged.excused(Caveat.B_NO_STEADY_STATE);
            case LEAVES_UNFINISHED -> judged.excused(Caveat.B_LEAVES_UNFINISHED);
            case LOSES_MORE -> judged.excused(Caveat.B_LOSES_MORE);
            case REFUSED -> judged.excused(Caveat.B_REFUSED);
            case FAILED_CHECK -> judged.excused(Caveat.B_FAILED_CHECK);
        };
    }

    /** @param corrected from which it takes one for each of its {@link #differences} */
    Judged judged(Iterator<MeanDifference.Corrected> corrected, double confidence, double margin) {
        VariantRecord before = shared(a(), b());
        VariantRecord after = shared(b(), a());
        boolean identical = sameSeeds && new TrialMatch(a, b).isSame();
        List<MeasurePair.Judged> judged = new ArrayList<>();
        List<Loss> losses = new ArrayList<>();
        for (MeasurePair pair : measures) {
            // A loss need not be significant to discredit a lower latency, but it must be to make the run worse.
            boolean losesMore =
                    pair.measure().is(Traits.Kind.LATENCY) && new Losses(pair.measure()).isMore(after, before);
            MeasurePair.Judged one = pair.judged(
                    pair.difference().map(any -> corrected.next()), confidence, margin, losesMore, identical);
            one = earned(one, pair.measure(), before, after);
            // The losses come first, so it is known by now whether the first run had significantly more.
            if (pair.measure().is(Traits.Kind.LATENCY)
                    && one.result() == MeasurePair.Result.WORSE
                    && judged.stream().anyMatch(each -> losesLess(each, pair.measure()))) {
                one = one.excused(Caveat.A_LOSES_MORE);
            }
            judged.add(one);
            if (isLoss(pair.measure()) && one.result() == MeasurePair.Result.WORSE) {
                losses.add(new Loss(one.measure(), one.a(), one.b()));
            }
        }
        return new Judged(
                label,
                replaces,
                a().settings(),
                a.size(),
                b.size(),
                sameSeeds,
                identical,
                VerdictPair.of(a(), b()),
                losses.stream().findFirst(),
                judged);
    }
}
