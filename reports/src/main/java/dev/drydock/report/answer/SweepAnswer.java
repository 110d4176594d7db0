package dev.drydock.report.answer;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Titles;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottlenecks;
import dev.drydock.verdict.Effect;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** States one measure over the variants of a sweep. Variants with equal results are named by what they have in common. */
final class SweepAnswer {
    /** Results that are listed one by one; of more, only the lowest and the highest are named. */
    private static final int MOST_LISTED = 3;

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

    Statement statement() {
        List<String> clauses = new ArrayList<>();
        List<String> details = new ArrayList<>();
        List<Result> results = results();
        List<VariantRecord> last = List.of();
        if (measure.is(Traits.Kind.INDICATOR) && !measure.traits().ifOne().isEmpty()) {
            clauses.add(indicator(details));
        } else if (results.size() == 1
                && results.getFirst().variants().size() == run.variants().size()) {
            Result only = results.getFirst();
            String clause = MeasureWords.clause(only.variants().getFirst(), only.summary(), false);
            boolean never =
                    only.summary().max() == 0 && !measure.traits().ifZero().isEmpty();
            clauses.add((never ? "across all variants, " : "in every variant, ") + clause);
        } else if (!results.isEmpty()) {
            clauses.add(values(results));
            Effect.Kind strongest = KeyEffects.strongest(run, measure);
            boolean apart = strongest.compareTo(Effect.Kind.UNDECIDED) >= 0;
            (apart ? details : clauses).addAll(KeyEffects.clauses(run, measure, VariantNames.keys(run), apart));
            if (strongest == Effect.Kind.UNDECIDED) {
                clauses.add((results.size() > 2 ? "the differences" : "the difference") + " may be noise");
            }
            last = results.getLast().variants();
        }
        clauses.addAll(gaps(false));
        return new Statement(String.join("; ", clauses), details, clauses.size() == 1 ? last : List.of());
    }

    /**
     * Returns clauses about the variants without a mean.
     *
     * @param lowerBounds true to name those too whose mean is a lower bound because of some of their trials
     */
    List<String> gaps(boolean lowerBounds) {
        List<String> clauses = new ArrayList<>();
        List<VariantRecord> bounded = where(summary -> summary.hasLowerBounds() && !MeasureWords.isUnended(summary));
        if (lowerBounds && !bounded.isEmpty()) {
            clauses.add("with " + words.of(bounded) + ", it is a lower bound in some trials");
        }
        List<VariantRecord> endless = where(MeasureWords::isUnended).stream()
                .filter(variant -> Bottlenecks.isEndless(measure, variant))
                .toList();
        if (!endless.isEmpty()) {
            clauses.add(among(endless) + MeasureWords.endless(measure));
        }
        List<VariantRecord> unended = where(MeasureWords::isUnended).stream()
                .filter(variant -> !Bottlenecks.isEndless(measure, variant))
                .toList();
        if (!unended.isEmpty()) {
            MeasureSummary shortest = unended.stream()
                    .map(this::summary)
                    .min(Comparator.comparingDouble(MeasureSummary::min))
                    .orElseThrow();
            clauses.add(among(unended) + MeasureWords.unended(shortest));
        }
        List<VariantRecord> without = run.variants().stream()
                .filter(variant -> Variants.summary(variant, measure.name()).isEmpty())
                .toList();
        if (!without.isEmpty()) {
            clauses.add("it could not be measured with " + words.of(without));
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
        List<VariantRecord> ended = where(summary -> !MeasureWords.isUnended(summary));
        List<VariantRecord> steady = ended.stream()
                .filter(variant -> !Overload.affects(measure, variant))
                .toList();
        return steady.isEmpty() ? ended : steady;
    }

    /** Returns the results that read differently, the lowest first. */
    private List<Result> results() {
        Map<String, Result> byValue = new LinkedHashMap<>();
        for (VariantRecord variant : counted()) {
            MeasureSummary summary = summary(variant);
            byValue.computeIfAbsent(MeasureWords.value(summary), some -> new Result(summary, new ArrayList<>()))
                    .variants()
                    .add(variant);
        }

        return byValue.values().stream()
                .sorted(Comparator.comparingDouble(Result::mean))
                .toList();
    }

    private String values(List<Result> results) {
        String was = "the " + Words.phrase(measure)
                + (Means.needsSaying(run, measure) || isFractional(results) ? " averaged " : " was ");
        if (results.size() <= (VariantNames.keys(run).size() == 1 ? MOST_LISTED : 2)) {
            // After alternatives, another "and" would seem to continue them.
            boolean versus = results.size() == 2
                    && results.getFirst().variants().size() > 1
                    && !words.isShort(results.getFirst().variants());
            return was + (versus ? String.join(", versus ", stated(results)) : ListText.of(stated(results), "and"));
        }
        // "The power of two choices" asks for that variant, wherever it ranks.
        List<Result> titled = results.subList(1, results.size() - 1).stream()
                .filter(result -> Titles.names(run.title(), words.of(result.variants())))
                .toList();
        if (titled.size() == 1) {
            return was + ListText.of(stated(List.of(results.getFirst(), titled.getFirst(), results.getLast())), "and");
        }
        return MeasureWords.subject(run, measure) + " ranged from "
                + String.join(" to ", stated(List.of(results.getFirst(), results.getLast())));
    }

    private boolean isFractional(List<Result> results) {
        return measure.unit() == Measure.Unit.COUNT
                && results.stream()
                        .anyMatch(each -> each.mean() % 1 != 0
                                && each.summary().samples().stream().allMatch(value -> value % 1 == 0));
    }

    private List<String> stated(List<Result> results) {
        List<String> labels =
                words.afterValues(results.stream().map(Result::variants).toList());
        return IntStream.range(0, results.size())
                .mapToObj(i -> MeasureWords.value(results.get(i).summary()) + " " + labels.get(i))
                .toList();
    }

    /** Such as {@code the service recovered in 5 of 7 variants, but not with three retries or back-off}. */
    private String indicator(List<String> details) {
        String event = Words.owned(measure, measure.traits().ifOne());
        List<VariantRecord> always = where(summary -> summary.min() == 1);
        List<VariantRecord> never = where(summary -> summary.max() == 0);
        List<VariantRecord> sometimes = where(summary -> summary.min() < summary.max());
        int all = run.variants().size();
        if (always.size() == all || never.size() == all) {
            return event + (never.isEmpty() ? " in every trial of all " : " in none of the ") + all + " variants";
        }
        Optional<String> exceptions = never.isEmpty() ? Optional.empty() : words.exactly(never);
        if (sometimes.isEmpty() && exceptions.isPresent()) {
            return event + " in " + always.size() + " of " + all + " variants, but not with " + exceptions.get();
        }
        words.sufficient(always).forEach(settings -> details.add(event + " in every trial with " + settings));
        return event + " in " + always.size() + " of " + all + " variants"
                + (sometimes.isEmpty() ? "" : ", with mixed results in " + sometimes.size() + " more");
    }

    private String among(List<VariantRecord> some) {
        return some.size() == run.variants().size() ? "in every variant, " : words.with(some);
    }
}
