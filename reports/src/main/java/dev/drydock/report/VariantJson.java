package dev.drydock.report;

import dev.drydock.record.Ending;
import dev.drydock.record.Evidence;
import dev.drydock.record.Expectation;
import dev.drydock.record.Json;
import dev.drydock.record.KnownValue;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.chart.Curves;
import dev.drydock.report.json.EstimateJson;
import dev.drydock.report.servers.ServerLoads;
import dev.drydock.report.why.WhyJson;
import dev.drydock.stats.Samples;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Overload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A variant in a {@link JsonReport}. */
@Json(name = "variant", value = "One combination of the values in a sweep, or the scenario itself.")
record VariantJson(
        @Json("Values that distinguish it, by key.") Map<String, String> settings,
        @Json("Finished trials.") int trials,
        @Json("Equal for equal events.") String traceHash,
        List<Condition> expectations,
        List<Check> verdicts,

        @Json("By name; drydock list measures explains them.")
        Map<String, Summary> measures,

        @Json(value = "Exact values from queueing theory, by measure.", omitEmpty = true)
        Map<String, Known> known,

        @Json(value = "Why requests were lost or repeated, the most frequent first.", omitEmpty = true)
        List<WhyJson.Counted> causes,

        @Json(value = "Where the time went, for each service and for a group.", omitEmpty = true)
        List<WhyJson.Spent> times,

        @Json("By kind of time: pairs of a percentage and a time.")
        Optional<Map<String, List<List<Double>>>> percentiles,

        @Json("By service.") Optional<Map<String, List<ServerLoads.Mean>>> loads) {
    static final String UNDECIDED = "undecided: not enough is known";
    private static final List<String> QUANTILES =
            List.of("0.01", "0.05", "0.1", "0.25", "0.5", "0.75", "0.9", "0.95", "0.99", "0.999");

    @Json("A condition of the scenario.")
    record Condition(
            @Json("As written.") String text,
            @Json(UNDECIDED) Verdict.Status status,
            @Json("The measured result.") String detail) {
        static Condition of(Expectation expectation) {
            return new Condition(expectation.text(), expectation.status(), expectation.detail());
        }
    }

    @Json("A check that is always made.")
    record Check(
            String name,
            @Json(UNDECIDED) Verdict.Status status,
            @Json("What broke it, or what was checked.") String detail,

            @Json("What a check that held looked at, in all trials together.")
            Optional<Evidence> evidence,

            @Json(value = "For complete: the parts of the system that are not whole at the end.", omitEmpty = true)
            List<Ending> endings) {
        static Check of(Verdict verdict) {
            return new Check(
                    verdict.name(),
                    verdict.status(),
                    verdict.detail(),
                    Optional.ofNullable(verdict.evidence()),
                    verdict.endings());
        }
    }

    @Json(name = "measure", value = "A measure over the trials of a variant.")
    record Summary(
            @Json("nanoseconds, share, count, per_second and so on.")
            String unit,

            EstimateJson mean,
            EstimateJson median,
            double min,
            double max,

            @Json("Over the trials, by level from 0.01 to 0.999.")
            Map<String, Double> quantiles,

            @Json("Trials with a value.") int trials,
            @Json("Trials without a value.") int missing,

            @Json("Trials that ended before the measured time did, so that the mean is a lower bound.")
            int censored,

            @Json("Share of the requests that the measure does not count; present if it is large enough to move it.")
            Optional<Double> leftOut,

            @Json(value = "Present and true for a latency whose backlog kept growing.", omitEmpty = true)
            boolean noSteadyState) {
        static Summary of(VariantRecord variant, MeasureSummary summary) {
            Samples samples = Samples.of(summary.samples());
            Map<String, Double> quantiles = new LinkedHashMap<>();
            QUANTILES.forEach(q -> quantiles.put(q, samples.quantile(Double.parseDouble(q))));
            return new Summary(
                    summary.measure().unit().name().toLowerCase(Locale.ROOT),
                    EstimateJson.of(summary.mean()),
                    EstimateJson.of(summary.median()),
                    summary.min(),
                    summary.max(),
                    quantiles,
                    summary.samples().size(),
                    variant.trialsDone() - summary.samples().size(),
                    summary.censored().size(),
                    LeftOut.of(summary.measure(), variant).map(LeftOut::share),
                    Overload.affects(summary.measure(), variant));
        }
    }

    @Json(name = "known", value = "What theory says about this queue.")
    record Known(
            @Json("Such as M/M/1.") String model,
            double exact,

            @Json("Whether the value holds only in the limit.")
            boolean limit,

            @Json(
                    value = "How far the mean is above the exact value, in standard errors; null if the trials"
                            + " give none.",
                    nullable = true)
            Optional<Double> z,

            @Json("Whether the simulation contradicts the theory.")
            boolean far,

            String source) {
        static Known of(KnownValue value) {
            return new Known(
                    value.model(), value.exact(), value.limit(), value.z(), value.contradicts(), value.source());
        }
    }

    /** @param compared whether the run ranks its variants, which then have percentiles and loads */
    static VariantJson of(VariantRecord variant, boolean compared) {
        Map<String, Summary> measures = new LinkedHashMap<>();
        variant.summary().forEach(each -> measures.put(each.measure().name(), Summary.of(variant, each)));
        Map<String, Known> known = new LinkedHashMap<>();
        variant.known().forEach(each -> known.put(each.measure(), Known.of(each)));
        return new VariantJson(
                variant.settings(),
                variant.trialsDone(),
                variant.traceHash(),
                variant.expectations().stream().map(Condition::of).toList(),
                variant.verdicts().stream().map(Check::of).toList(),
                measures,
                known,
                variant.causes().stream().map(WhyJson.Counted::of).toList(),
                variant.times().stream().map(WhyJson.Spent::of).toList(),
                compared ? Optional.of(percentilesOf(variant)) : Optional.empty(),
                compared ? Optional.of(loadsOf(variant)) : Optional.empty());
    }

    private static Map<String, List<List<Double>>> percentilesOf(VariantRecord variant) {
        Map<String, List<List<Double>>> byKind = new LinkedHashMap<>();
        variant.latencies().forEach((kind, histogram) -> {
            if (histogram.getTotalCount() > 0) {
                byKind.put(
                        kind,
                        Curves.percentiles(histogram).stream()
                                .map(point -> List.of(point.percentile(), point.nanos()))
                                .toList());
            }
        });
        return byKind;
    }

    private static Map<String, List<ServerLoads.Mean>> loadsOf(VariantRecord variant) {
        Map<String, List<ServerLoads.Mean>> byService = new LinkedHashMap<>();
        ServerLoads.of(variant).forEach(loads -> byService.put(loads.service(), loads.servers()));
        return byService;
    }
}
