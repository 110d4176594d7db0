package dev.drydock.cli.stored;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.stored.MeasurePair.Result;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Json;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.stats.MeanDifference;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Two stored runs, compared variant by variant and measure by measure. */
@Json(
        name = "runPair",
        value =
                "Two stored runs, compared. Times are in nanoseconds, sizes in bytes, rates per second, shares between 0 and 1.")
public record RunPair(
        @Json(value = "Version of this format.", oneOf = "1")
        int format,

        Side a,
        Side b,
        @Json("What can be said about the second run.") Outcome outcome,

        @Json("The outcome in sentences, the most important first.")
        List<String> answer,

        @Json("Level of all intervals and tests together.") double confidence,

        @Json("Share of the first run's mean within which a difference does not matter.")
        double margin,

        List<Change> changes,
        List<VariantPair.Judged> variants) {

    /** The share of the first run's mean within which a difference does not matter, unless the user chooses another. */
    public static final double USUAL_MARGIN = 0.05;

    /** What can be said about the second run. */
    enum Outcome {
        WORSE,
        BETTER,
        DIFFERENT,
        NO_DIFFERENCE,
        UNDECIDED,
        NOT_CHECKED
    }

    /** One of the runs. */
    @Json(name = "side", value = "One of the compared runs.")
    record Side(
            @Json(value = "Absent for the last answer of --watch, whose files have been replaced.", omitEmpty = true)
            String folder,

            @Json("Title of its scenario.") String scenario,
            boolean interrupted,

            @Json("Variants that were not compared: the other run does not have them, or one has no trial.")
            List<String> ownVariants,

            @Json("Measures that the other run does not have in the same variant.")
            List<String> ownMeasures) {}

    /**
     * Compares two runs.
     *
     * @param measures names of those to compare; empty for all
     * @throws InputException if neither run has one of these measures
     */
    static RunPair of(GivenRun a, GivenRun b, List<String> measures, double margin) {
        checkMeasures(measures, a.record(), b.record());
        checkFirstService(a, b);
        return of(Input.of(a), Input.of(b), SettingsMatch::same, Change.between(a, b), measures, margin);
    }

    /** A run to compare, whose folder is empty if it is not stored. */
    record Input(String folder, StoredResults results) {
        static Input of(GivenRun run) {
            return new Input(run.folder().path().toString(), StoredResults.of(run.record(), run.folder()));
        }

        RunRecord record() {
            return results.record();
        }
    }

    /** Says which variants are compared, as the methods of {@link SettingsMatch} do. */
    interface Matching {
        SortedMap<Integer, Integer> of(List<SortedMap<String, String>> a, List<SortedMap<String, String>> b);
    }

    static RunPair of(Input a, Input b, Matching matching, List<Change> changes, List<String> measures, double margin) {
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
        Outcome outcome = outcome(variants, ofA, ofB, wanted);
        return new RunPair(
                1,
                ofA,
                ofB,
                outcome,
                new PairAnswer(variants, ofA, ofB, margin).sentences(outcome),
                confidence,
                margin,
                changes,
                variants);
    }

    private static void checkMeasures(List<String> names, RunRecord a, RunRecord b) {
        List<String> known = Stream.concat(Variants.measures(a).stream(), Variants.measures(b).stream())
                .map(Measure::name)
                .distinct()
                .toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new InputException(
                        "--measure must name a measure of these runs, not '" + name + "'" + Nearest.hint(name, known));
            }
        }
    }

    /** The measures of the first service have no prefix, so they would be compared with those of another service. */
    static boolean isReordered(List<String> ofA, List<String> ofB) {
        return !ofA.isEmpty() && !ofB.isEmpty() && (ofA.indexOf(ofB.getFirst()) > 0 || ofB.indexOf(ofA.getFirst()) > 0);
    }

    private static void checkFirstService(GivenRun a, GivenRun b) {
        List<String> ofA = Change.services(a.record());
        List<String> ofB = Change.services(b.record());
        if (isReordered(ofA, ofB)) {
            throw new InputException(
                    "both runs must list the same service first, because measures such as sojourn.p99 are that"
                            + " one's, but " + a.folder().path() + " begins with " + ofA.getFirst() + " and "
                            + b.folder().path() + " with "
                            + ofB.getFirst() + ": change the order in one scenario, and run it again");
        }
    }

    /** Two runs of one variant each are compared whatever their settings. */
    private static List<VariantPair> matched(Input a, Input b, Matching matching, Predicate<String> wanted) {
        List<VariantTrials> first = a.results().variants();
        List<VariantTrials> second = b.results().variants();
        boolean single = first.size() == 1 && second.size() == 1;
        List<String> labelsA = VariantNames.labels(a.record());
        List<String> labelsB = VariantNames.labels(b.record());
        Map<Integer, Integer> positions = single ? Map.of(0, 0) : matching.of(settings(a), settings(b));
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

    private static List<SortedMap<String, String>> settings(Input run) {
        return run.record().variants().stream().map(VariantRecord::settings).toList();
    }

    private static Side side(
            Input run,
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

    private static Outcome outcome(List<VariantPair.Judged> variants, Side a, Side b, Predicate<String> wanted) {
        List<VerdictPair> verdicts =
                variants.stream().flatMap(each -> each.verdicts().stream()).toList();
        List<MeasurePair.Judged> measures =
                variants.stream().flatMap(each -> each.measures().stream()).toList();
        List<Result> results = measures.stream().map(MeasurePair.Judged::result).toList();
        if (verdicts.stream().anyMatch(VerdictPair::isWorse) || results.contains(Result.WORSE)) {
            return Outcome.WORSE;
        }
        if (measures.stream().noneMatch(each -> wanted.test(each.measure()) && each.result() != Result.NOT_CHECKED)) {
            return Outcome.NOT_CHECKED;
        }
        if (verdicts.stream().anyMatch(VerdictPair::isBetter) || results.contains(Result.BETTER)) {
            return Outcome.BETTER;
        }
        if (results.contains(Result.DIFFERENT)
                || verdicts.stream()
                        .anyMatch(each -> each.a().isPresent()
                                && each.b().isPresent()
                                && !each.a().equals(each.b()))) {
            return Outcome.DIFFERENT;
        }
        // A measure that the second run has lost, such as the latency of reads that all fail, is no sign of equality.
        // Nor is a variant that was not compared.
        boolean shown = a.ownMeasures().isEmpty()
                && a.ownVariants().isEmpty()
                && b.ownVariants().isEmpty()
                && variants.stream().allMatch(VariantPair.Judged::isSame);
        return shown ? Outcome.NO_DIFFERENCE : Outcome.UNDECIDED;
    }
}
