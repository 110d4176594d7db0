package dev.drydock.report.pair;

import dev.drydock.record.Json;
import dev.drydock.record.Measure;
import dev.drydock.report.json.EstimateJson;
import dev.drydock.verdict.pair.MeasurePair;
import dev.drydock.verdict.pair.MeasurePair.Result;
import dev.drydock.verdict.pair.PairOutcome;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.VariantPair;
import dev.drydock.verdict.pair.VerdictPair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Two compared runs, as {@code --json} prints them. */
@Json(
        name = "runPair",
        value =
                "Two stored runs, compared. Times are in nanoseconds, sizes in bytes, rates per second, shares between 0 and 1.")
public record PairJson(
        @Json(value = "Version of this format.", oneOf = "1")
        int format,

        RunPair.Side a,
        RunPair.Side b,
        @Json("What can be said about the second run.") PairOutcome outcome,

        @Json("The outcome in sentences, the most important first.")
        List<String> answer,

        @Json("Level of all intervals and tests together.") double confidence,

        @Json("Share of the first run's mean within which a difference does not matter.")
        double margin,

        List<Input> changes,
        List<Variant> variants) {
    @Json(name = "change", value = "A difference in what went into two runs.")
    record Input(
            @Json("A key of the scenario, Drydock, a plug-in or a file.")
            String what,

            @Json("Its value, version or hash in the first run; 'none' if it has none.")
            String a,

            @Json("The same in the second run.") String b) {}

    @Json(name = "variantPair", value = "A variant that both runs have, or one with the variant that it replaces.")
    record Variant(
            @Json("Its name; empty without a sweep.") String label,

            @Json(
                    value = "Under --watch: the name of the first run's variant, if this one replaces it.",
                    omitEmpty = true)
            String replaces,

            @Json("Its values of the swept keys in the first run.")
            Map<String, String> settings,

            int trialsA,
            int trialsB,

            @Json("Whether trials with the same number have the same seed.")
            boolean sameSeeds,

            @Json("Whether the trials that both have are the same in events, measures and verdicts.")
            boolean identical,

            List<VerdictPair> verdicts,

            @Json("Present if the second run loses significantly more requests.")
            Optional<VariantPair.Loss> loses,

            List<Difference> measures) {}

    @Json(name = "difference", value = "One measure of one variant in both runs.")
    record Difference(
            String measure,
            Measure.Unit unit,

            @Json("Mean of the first run, over the compared trials.")
            double a,

            @Json("The same for the second run.") double b,

            @Json("Whether the trials were paired by their seeds.")
            boolean paired,

            @Json("Number of pairs, or of trials of the shorter run.")
            int trials,

            @Json(
                    "Second minus first. The interval is corrected for the number of comparisons; absent below two trials.")
            Optional<EstimateJson> difference,

            @Json("Two-sided, corrected by Holm's method.") OptionalDouble p,
            Result result,

            @Json(value = "Why the means may mislead.", omitEmpty = true)
            String caveat) {}

    public static PairJson of(RunPair pair, List<Change> changes) {
        return new PairJson(
                1,
                pair.a(),
                pair.b(),
                pair.outcome(),
                PairAnswer.of(pair),
                pair.confidence(),
                pair.margin(),
                changes.stream().map(it -> new Input(it.what(), it.a(), it.b())).toList(),
                pair.variants().stream().map(PairJson::variant).toList());
    }

    private static Variant variant(VariantPair.Judged it) {
        return new Variant(
                it.label(),
                it.replaces(),
                it.settings(),
                it.trialsA(),
                it.trialsB(),
                it.sameSeeds(),
                it.identical(),
                it.verdicts(),
                it.loses(),
                it.measures().stream().map(PairJson::difference).toList());
    }

    private static Difference difference(MeasurePair.Judged it) {
        return new Difference(
                it.measure(),
                it.unit(),
                it.a(),
                it.b(),
                it.paired(),
                it.trials(),
                it.difference().map(EstimateJson::of),
                it.p(),
                it.result(),
                PairAnswer.caveat(it.caveat(), "A", "B"));
    }
}
