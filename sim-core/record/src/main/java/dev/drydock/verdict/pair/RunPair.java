package dev.drydock.verdict.pair;

import dev.drydock.record.Json;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.MeanDifference;
import dev.drydock.verdict.Variants;
import dev.drydock.verdict.pair.MeasurePair.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Two runs, compared variant by variant and measure by measure. */
public record RunPair(
        Side a, Side b, PairOutcome outcome, double confidence, double margin, List<VariantPair.Judged> variants) {

    /** The share of the first run's mean within which a difference does not matter, unless the user chooses another. */
    public static final double USUAL_MARGIN = 0.05;

    /** One of the runs. */
    @Json(name = "side", value = "One of the compared runs.")
    public record Side(
            @Json(value = "Absent for the last answer of --watch, whose files have been replaced.", omitEmpty = true)
            String folder,

            @Json("Title of its scenario.") String scenario,
            boolean interrupted,

            @Json("Variants that were not compared: the other run does not have them, or one has no trial.")
            List<String> ownVariants,

            @Json("Measures that the other run does not have in the same variant.")
            List<String> ownMeasures) {}

    /** Says which variants are compared, as the methods of {@link SettingsMatch} do. */
    public interface Matching {
        SortedMap<Integer, Integer> of(List<SortedMap<String, String>> a, List<SortedMap<String, String>> b);
    }

    /**
     * Compares two runs.
     *
     * @param measures names of those to compare; empty for all
     */
    public static RunPair of(RunTrials a, RunTrials b, Matching matching, List<String> measures, double margin) {
        Predicate<String> wanted = name -> measures.isEmpty() || measures.contains(name);
        List<VariantPair> pairs = matched(a, b, matching, wanted);
        double confidence = Math.max(Variants.confidence(a.record()), Variants.confidence(b.record()));
        Iterator<MeanDifference.Corrected> corrected = MeanDifference.corrected(
                        pairs.stream().flatMap(VariantPair::differences).toList(), confidence)
                .iterator();
        List<VariantPair.Judged> variants = new ArrayList<>();
        pairs.forEach(pair -> variants.add(pair.judged(corrected, confidence, margin)));
        Side ofA = side(a, pairs, VariantPair::a, VariantPair::b, wanted);
        Side ofB = side(b, pairs, VariantPair::b, VariantPair::a, wanted);
        return new RunPair(ofA, ofB, outcome(variants, ofA, ofB, wanted), confidence, margin, variants);
    }

    /** Two runs of one variant each are compared whatever their settings. */
    private static List<VariantPair> matched(RunTrials a, RunTrials b, Matching matching, Predicate<String> wanted) {
        List<VariantTrials> first = a.variants();
        List<VariantTrials> second = b.variants();
        boolean single = first.size() == 1 && second.size() == 1;
        List<String> labelsA = VariantNames.labels(a.record());
        List<String> labelsB = VariantNames.labels(b.record());
        Map<Integer, Integer> positions =
                single ? Collections.singletonMap(0, 0) : matching.of(settings(a), settings(b));
        List<VariantPair> pairs = new ArrayList<>();
        positions.forEach((inA, inB) -> {
            VariantTrials one = first.get(inA);
            VariantTrials other = second.get(inB);
            if (one.size() > 0 && other.size() > 0) {
                String label = single ? "" : labelsB.get(inB);
                boolean isReplaced = !single
                        && !one.record().settings().equals(other.record().settings())
                        && !label.equals(labelsA.get(inA));
                pairs.add(new VariantPair(label, isReplaced ? labelsA.get(inA) : "", one, other, wanted));
            }
        });
        return pairs;
    }

    private static List<SortedMap<String, String>> settings(RunTrials run) {
        return run.record().variants().stream().map(VariantRecord::settings).toList();
    }

    private static Side side(
            RunTrials run,
            List<VariantPair> pairs,
            Function<VariantPair, VariantRecord> own,
            Function<VariantPair, VariantRecord> other,
            Predicate<String> wanted) {
        List<String> labels = VariantNames.labels(run.record());
        List<SortedMap<String, String>> matched =
                pairs.stream().map(own).map(VariantRecord::settings).toList();
        return new Side(
                run.folder(),
                run.record().title(),
                run.record().interrupted(),
                IntStream.range(0, labels.size())
                        .filter(i ->
                                !matched.contains(run.record().variants().get(i).settings()))
                        .mapToObj(i -> labels.get(i).isEmpty() ? "no sweep" : labels.get(i))
                        .toList(),
                pairs.stream()
                        .flatMap(pair -> VariantPair.onlyIn(own.apply(pair), other.apply(pair)))
                        .filter(wanted)
                        .distinct()
                        .toList());
    }

    private static PairOutcome outcome(List<VariantPair.Judged> variants, Side a, Side b, Predicate<String> wanted) {
        List<VerdictPair> verdicts =
                variants.stream().flatMap(each -> each.verdicts().stream()).toList();
        List<MeasurePair.Judged> measures =
                variants.stream().flatMap(each -> each.measures().stream()).toList();
        List<Result> results = measures.stream().map(MeasurePair.Judged::result).toList();
        if (verdicts.stream().anyMatch(VerdictPair::isWorse) || results.contains(Result.WORSE)) {
            return PairOutcome.WORSE;
        }
        if (measures.stream().noneMatch(each -> wanted.test(each.measure()) && each.result() != Result.NOT_CHECKED)) {
            return PairOutcome.NOT_CHECKED;
        }
        if (verdicts.stream().anyMatch(VerdictPair::isBetter) || results.contains(Result.BETTER)) {
            return PairOutcome.BETTER;
        }
        if (results.contains(Result.DIFFERENT)
                || verdicts.stream()
                        .anyMatch(each -> each.a().isPresent()
                                && each.b().isPresent()
                                && !each.a().equals(each.b()))) {
            return PairOutcome.DIFFERENT;
        }
        // A measure that the second run has lost, such as the latency of reads that all fail, is no sign of equality.
        // Nor is a variant that was not compared.
        boolean shown = a.ownMeasures().isEmpty()
                && a.ownVariants().isEmpty()
                && b.ownVariants().isEmpty()
                && variants.stream().allMatch(VariantPair.Judged::isSame);
        return shown ? PairOutcome.NO_DIFFERENCE : PairOutcome.UNDECIDED;
    }
}
