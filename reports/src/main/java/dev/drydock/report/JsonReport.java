package dev.drydock.report;

import dev.drydock.record.BusyNote;
import dev.drydock.record.ExactNumbers;
import dev.drydock.record.Expectation;
import dev.drydock.record.KnownValue;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.answer.FailureAnswer;
import dev.drydock.report.comparison.ComparisonJson;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.PrettyJson;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.LeftOut;
import dev.drydock.report.wording.Overload;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.stats.Samples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Results of a run as JSON. Times are in nanoseconds, sizes in bytes, rates per second, shares between 0 and 1. */
public final class JsonReport {
    private static final List<String> QUANTILES =
            List.of("0.01", "0.05", "0.1", "0.25", "0.5", "0.75", "0.9", "0.95", "0.99", "0.999");

    private JsonReport() {}

    /**
     * Summarizes a record.
     *
     * @param folder of the record; null if it was not saved
     */
    public static String of(RunRecord record, Path folder) {
        return of(record, Optional.empty(), folder);
    }

    /** Like the other method, for a live run with its comparison. */
    public static String of(RunRecord record, Optional<LiveComparison> beside, Path folder) {
        return PrettyJson.of(tree(record, beside, folder));
    }

    /** Like {@link #of}, but as maps and lists, to be included in a larger document. */
    public static Map<String, Object> tree(RunRecord recorded, Path folder) {
        return tree(recorded, Optional.empty(), folder);
    }

    private static Map<String, Object> tree(RunRecord recorded, Optional<LiveComparison> beside, Path folder) {
        RunRecord record = Places.in(recorded);
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", 1);
        json.put("version", record.version());
        json.put("file", record.file());
        json.put("scenario", record.title());
        json.put("digest", record.digest());
        json.put("seed", record.seed());
        ExactNumbers.text(record.seed()).ifPresent(text -> json.put("seedText", text));
        json.put("command", record.command());
        json.put("warmup", record.warmupNanos());
        json.put("trialsPlanned", record.trialsPlanned());
        json.put("interrupted", record.interrupted());
        Map<String, Object> trials = new LinkedHashMap<>();
        trials.put(
                "done",
                record.variants().stream().mapToLong(VariantRecord::trialsDone).sum());
        trials.put("planned", (long) record.trialsPlanned() * record.variants().size());
        json.put("allTrials", trials);
        if (!record.notes().isEmpty()) {
            json.put("notes", record.notes());
        }
        Optional<String> busy = BusyNote.of(record, beside);
        Stream.concat(busy.stream(), Answer.of(record, beside).stream())
                .reduce((first, second) -> first + " " + second)
                .ifPresent(answer -> json.put("answer", answer));
        if (!record.warnings().isEmpty()) {
            json.put("warnings", record.warnings());
        }
        busy.ifPresent(note -> json.put("machineTooBusy", true));
        json.put(
                "failures",
                Failure.of(record).stream()
                        .map(failure -> failure(record, failure))
                        .toList());
        json.put("asExpected", RunOutcome.isAsExpected(record));
        json.put(
                "nothingExpected",
                record.variants().stream()
                        .allMatch(variant -> variant.expectations().isEmpty()));
        if (folder != null) {
            json.put("record", folder.toString());
        }
        if (record.comparing() != null) {
            json.put("comparisons", ComparisonJson.of(record));
        }
        List<Object> variants = new ArrayList<>();
        for (int i = 0; i < record.variants().size(); i++) {
            Map<String, Object> variant = variant(record.variants().get(i));
            if (record.comparing() != null) {
                variant.put("percentiles", ComparisonJson.percentiles(record, i));
                variant.put("loads", ComparisonJson.loads(record, i));
            }
            variants.add(variant);
        }
        json.put("variants", variants);
        return json;
    }

    private static Map<String, Object> failure(RunRecord record, Failure failure) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("what", failure.what());
        json.put("variant", failure.variant() + 1);
        json.put("sentence", FailureAnswer.sentence(record, failure));
        json.put("cause", failure.cause());
        failure.first().ifPresent(trial -> json.put("trial", trial.number()));
        if (!failure.command().isEmpty()) {
            json.put("command", failure.command());
        }
        return json;
    }

    private static Map<String, Object> variant(VariantRecord variant) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("settings", variant.settings());
        json.put("trials", variant.trialsDone());
        json.put("traceHash", variant.traceHash());
        List<Object> expectations = new ArrayList<>();
        for (Expectation expectation : variant.expectations()) {
            expectations.add(verdict("text", expectation.text(), expectation.status(), expectation.detail()));
        }
        json.put("expectations", expectations);
        List<Object> verdicts = new ArrayList<>();
        for (Verdict verdict : variant.verdicts()) {
            Map<String, Object> one = verdict("name", verdict.name(), verdict.status(), verdict.detail());
            if (verdict.evidence() != null) {
                one.put(
                        "evidence",
                        JsonMap.of(
                                "count",
                                verdict.evidence().count(),
                                "unit",
                                verdict.evidence().unit()));
            }
            verdicts.add(one);
        }
        json.put("verdicts", verdicts);
        Map<String, Object> measures = new LinkedHashMap<>();
        variant.summary().forEach(summary -> measures.put(summary.measure().name(), measure(variant, summary)));
        json.put("measures", measures);
        if (!variant.known().isEmpty()) {
            Map<String, Object> known = new LinkedHashMap<>();
            variant.known().forEach(value -> known.put(value.measure(), known(value)));
            json.put("known", known);
        }
        return json;
    }

    /** Theoretical value of a measure; {@code z} is null if the trials do not determine a standard error. */
    private static Map<String, Object> known(KnownValue value) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("model", value.model());
        json.put("exact", value.exact());
        json.put("limit", value.limit());
        json.put("z", value.z().orElse(null));
        json.put("far", value.contradicts());
        json.put("source", value.source());
        return json;
    }

    private static Map<String, Object> verdict(String key, String name, Verdict.Status status, String detail) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(key, name);
        json.put("status", status.name().toLowerCase(Locale.ROOT));
        json.put("detail", detail);
        return json;
    }

    /**
     * Summary of a measure. {@code missing} trials have no value; {@code censored} trials ended before the measured
     * time did, and count with the time until their end, so that the mean is a lower bound.
     */
    private static Map<String, Object> measure(VariantRecord variant, MeasureSummary summary) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("unit", summary.measure().unit().name().toLowerCase(Locale.ROOT));
        json.put("mean", ComparisonJson.estimate(summary.mean()));
        json.put("median", ComparisonJson.estimate(summary.median()));
        json.put("min", summary.min());
        json.put("max", summary.max());
        json.put("quantiles", quantiles(summary));
        json.put("trials", summary.samples().size());
        json.put("missing", variant.trialsDone() - summary.samples().size());
        json.put("censored", summary.censored().size());
        LeftOut.of(summary.measure(), variant).ifPresent(out -> json.put("leftOut", out.share()));
        if (Overload.affects(summary.measure(), variant)) {
            json.put("noSteadyState", true);
        }
        return json;
    }

    /** Distribution over trials, for curves. */
    private static Map<String, Object> quantiles(MeasureSummary summary) {
        Samples samples = Samples.of(summary.samples());
        Map<String, Object> json = new LinkedHashMap<>();
        QUANTILES.forEach(q -> json.put(q, samples.quantile(Double.parseDouble(q))));
        return json;
    }
}
