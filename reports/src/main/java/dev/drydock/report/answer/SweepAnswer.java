package dev.drydock.report.answer;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottlenecks;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** States one measure over the variants of a sweep. Variants with equal results are named by what they have in common. */
final class SweepAnswer {
    /** Results that are listed one by one; of more, only the lowest and the highest are named. */
    private static final int MOST_LISTED = 4;

    private final RunRecord run;
    private final Measure measure;
    private final SettingWords words;

    /** The variants that have one result. */
    private record Result(MeasureSummary summary, List<VariantRecord> variants) {
        double mean() {
            return summary.mean().value();
        }
    }

    SweepAnswer(RunRecord run, Measure measure) {
        this.run = run;
        this.measure = measure;
        this.words = new SettingWords(run);
    }

    /**
     * Returns a sentence without its capital letter and full stop.
     *
     * @param first true to say over how many trials the means are
     */
    String sentence(boolean first) {
        List<String> clauses = new ArrayList<>();
        List<Result> results = results();
        if (measure.is(Traits.Kind.INDICATOR) && !measure.traits().ifOne().isEmpty()) {
            clauses.add(indicator());
        } else if (results.size() == 1
                && results.getFirst().variants().size() == run.variants().size()) {
            Result only = results.getFirst();
            clauses.add("in every variant, " + Findings.clause(only.variants().getFirst(), only.summary(), first)
                    + leftOut(only));
        } else if (!results.isEmpty()) {
            boolean several = run.variants().stream().anyMatch(variant -> variant.trialsDone() > 1);
            clauses.add((first && several ? "on average over " + VariantWords.trialsEach(run) + ", " : "")
                    + values(results));
            clauses.addAll(KeyEffects.clauses(run, measure, VariantNames.keys(run)));
        }
        clauses.addAll(gaps(false));
        return String.join("; ", clauses);
    }

    /**
     * Returns clauses about the variants without a mean.
     *
     * @param lowerBounds true to name those too whose mean is a lower bound because of some of their trials
     */
    List<String> gaps(boolean lowerBounds) {
        List<String> clauses = new ArrayList<>();
        List<VariantRecord> bounded = where(summary -> summary.hasLowerBounds() && !Findings.isUnended(summary));
        if (lowerBounds && !bounded.isEmpty()) {
            clauses.add("with " + words.of(bounded) + ", it had not ended in some trials");
        }
        List<VariantRecord> endless = where(Findings::isUnended).stream()
                .filter(variant -> Bottlenecks.isEndless(measure, variant))
                .toList();
        if (!endless.isEmpty()) {
            clauses.add(among(endless) + Findings.endless(measure));
        }
        List<VariantRecord> unended = where(Findings::isUnended).stream()
                .filter(variant -> !Bottlenecks.isEndless(measure, variant))
                .toList();
        if (!unended.isEmpty()) {
            MeasureSummary shortest = unended.stream()
                    .map(this::summary)
                    .min(Comparator.comparingDouble(MeasureSummary::min))
                    .orElseThrow();
            clauses.add(among(unended) + Findings.unended(shortest));
        }
        List<VariantRecord> without = run.variants().stream()
                .filter(variant -> Variants.summary(variant, measure.name()).isEmpty())
                .toList();
        if (!without.isEmpty()) {
            clauses.add("it has no value with " + words.of(without));
        }
        return clauses;
    }

    private MeasureSummary summary(VariantRecord variant) {
        return Variants.summary(variant, measure.name()).orElseThrow();
    }

    private List<VariantRecord> where(Predicate<MeasureSummary> which) {
        return run.variants().stream()
                .filter(variant ->
                        Variants.summary(variant, measure.name()).filter(which).isPresent())
                .toList();
    }

    /** Returns the variants with a mean; those without a steady state only if there are no others. */
    private List<VariantRecord> counted() {
        List<VariantRecord> ended = where(summary -> !Findings.isUnended(summary));
        List<VariantRecord> steady = ended.stream()
                .filter(variant -> !Overload.affects(measure, variant))
                .toList();
        return steady.isEmpty() ? ended : steady;
    }

    /** Returns the different results, in the order of the sweep. */
    private List<Result> results() {
        Map<List<Double>, Result> bySamples = new LinkedHashMap<>();
        for (VariantRecord variant : counted()) {
            MeasureSummary summary = summary(variant);
            bySamples
                    .computeIfAbsent(summary.samples(), some -> new Result(summary, new ArrayList<>()))
                    .variants()
                    .add(variant);
        }
        return List.copyOf(bySamples.values());
    }

    private String values(List<Result> results) {
        String subject = "the " + measure.phrase();
        if (results.size() <= (VariantNames.keys(run).size() == 1 ? MOST_LISTED : 2)) {
            return subject + " was " + Words.listed(stated(results), "and");
        }
        List<Result> ascending = results.stream()
                .sorted(Comparator.comparingDouble(Result::mean))
                .toList();
        boolean some = counted().size()
                < where(summary -> !Findings.isUnended(summary)).size();
        return (some ? "where there was a steady state, " : "") + subject + " ranged from "
                + String.join(" to ", stated(List.of(ascending.getFirst(), ascending.getLast())));
    }

    /** If all results begin with the same key, only the first names it. */
    private List<String> stated(List<Result> results) {
        List<String> labels =
                results.stream().map(result -> words.of(result.variants())).toList();
        String key = labels.getFirst().substring(0, labels.getFirst().indexOf(" = ") + 1);
        boolean once = !key.isEmpty()
                && labels.stream()
                        .allMatch(label -> label.startsWith(key + "= ")
                                && label.lastIndexOf(" = ") < key.length()
                                && !label.matches(".* = \\d.* and .*"));
        List<Double> lost = results.stream()
                .flatMap(result -> mostLeftOut(result).stream())
                .map(LeftOut::share)
                .sorted()
                .toList();
        boolean together = lost.size() > 2;
        List<String> all = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            Result result = results.get(i);
            all.add(Findings.value(result.summary()) + " with "
                    + (once && i > 0 ? labels.get(i).substring(key.length() + 2) : labels.get(i))
                    + (together ? "" : leftOut(result)));
        }
        if (together) {
            all.add(all.remove(all.size() - 1) + ", without the "
                    + Quantities.range(lost.getFirst(), lost.getLast(), Measure.Unit.SHARE)
                            .replace("–", "to") + " of the " + measure.noun() + "s that did not succeed");
        }
        return all;
    }

    private Optional<LeftOut> mostLeftOut(Result result) {
        return result.variants().stream()
                .flatMap(variant -> LeftOut.of(measure, variant).stream())
                .max(Comparator.comparingDouble(LeftOut::share));
    }

    private String leftOut(Result result) {
        return mostLeftOut(result)
                .map(most -> {
                    List<VariantRecord> alike = result.variants().stream()
                            .filter(variant -> LeftOut.of(measure, variant)
                                    .filter(out -> LeftOutWords.clause(out).equals(LeftOutWords.clause(most)))
                                    .isPresent())
                            .toList();
                    boolean all = alike.size() == result.variants().size();
                    return " (" + (all ? "where " : "with " + words.of(alike) + ", ") + LeftOutWords.clause(most) + ")";
                })
                .orElse("");
    }

    /** Such as {@code the service recovered in 5 of 7 variants, but not with caller = three retries or backing off}. */
    private String indicator() {
        String event = Words.owned(measure, measure.traits().ifOne());
        List<VariantRecord> always = where(summary -> summary.min() == 1);
        List<VariantRecord> never = where(summary -> summary.max() == 0);
        List<VariantRecord> sometimes = where(summary -> summary.min() < summary.max());
        int all = run.variants().size();
        if (always.size() == all || never.size() == all) {
            return event + (never.isEmpty() ? " in every trial of all " : " in no trial of the ") + all + " variants";
        }
        Optional<String> exceptions = never.isEmpty() ? Optional.empty() : words.exactly(never);
        if (sometimes.isEmpty() && exceptions.isPresent()) {
            return event + " in " + always.size() + " of " + all + " variants, but not with " + exceptions.get();
        }
        return event + " in every trial of " + always.size() + " of the " + all + " variants, in some trials of "
                + sometimes.size() + ", and in no trial of " + never.size()
                + words.sufficient(always)
                        .map(settings -> "; it always did with " + settings)
                        .orElse("");
    }

    private String among(List<VariantRecord> some) {
        return some.size() == run.variants().size() ? "in every variant, " : "with " + words.of(some) + ", ";
    }
}
