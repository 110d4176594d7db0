package dev.drydock.verdict;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Queries on the variants of a run. */
public final class Variants {
    private static final Pattern LOAD = Pattern.compile("(.*\\.)?(load|arrivals|publish)(\\..*)?");

    private Variants() {}

    /** Returns true if a key sets how much the clients ask for. */
    public static boolean isLoad(String key) {
        return LOAD.matcher(key).matches();
    }

    /** Returns false if the variants differ in their load or duration, unless the run was asked to compare just that. */
    public static boolean areRivals(RunRecord run) {
        return VariantNames.keys(run).stream()
                .filter(key -> isLoad(key) || key.equals("duration"))
                .filter(key ->
                        run.comparing() == null || !run.comparing().keys().contains(key))
                .allMatch(key -> run.variants().stream()
                                .map(variant -> variant.settings().getOrDefault(key, ""))
                                .distinct()
                                .count()
                        == 1);
    }

    public static Optional<MeasureSummary> summary(VariantRecord variant, String measure) {
        return variant.summary().stream()
                .filter(summary -> summary.measure().name().equals(measure))
                .findFirst();
    }

    /** Measures of all variants, in order of first appearance. */
    public static List<Measure> measures(RunRecord run) {
        Map<String, Measure> byName = new LinkedHashMap<>();
        for (VariantRecord variant : run.variants()) {
            for (MeasureSummary summary : variant.summary()) {
                byName.putIfAbsent(summary.measure().name(), summary.measure());
            }
        }
        return List.copyOf(byName.values());
    }

    /**
     * Finds the variant whose mean is significantly the best: its interval lies on the better side of every other
     * interval. Empty if intervals overlap, if a variant lacks the measure in some trial or has only one trial, if
     * neither direction is better, if the best value is not earned, or unless the variants {@link #areRivals}.
     */
    public static OptionalInt best(RunRecord run, Measure measure) {
        List<Estimate> means = new ArrayList<>();
        for (VariantRecord variant : run.variants()) {
            Optional<Estimate> mean = summary(variant, measure.name()).map(MeasureSummary::mean);
            if (mean.isEmpty() || mean.get().samples() < 2 || mean.get().samples() < variant.trialsDone()) {
                return OptionalInt.empty();
            }
            means.add(mean.get());
        }
        for (int i = 0; i < means.size() && means.size() > 1; i++) {
            if (beatsAll(i, means, measure.better())) {
                return areRivals(run) && isEarned(run, run.variants().get(i), measure)
                        ? OptionalInt.of(i)
                        : OptionalInt.empty();
            }
        }
        return OptionalInt.empty();
    }

    /** A value is not earned by losing more requests, nor if it would have grown in a longer run. */
    private static boolean isEarned(RunRecord run, VariantRecord variant, Measure measure) {
        return Drawback.of(measure, List.of(variant), run.variants()).getFirst() == Drawback.NONE
                && !summary(variant, measure.name()).orElseThrow().hasLowerBounds();
    }

    private static boolean beatsAll(int candidate, List<Estimate> means, Measure.Better better) {
        Estimate mine = means.get(candidate);
        for (int i = 0; i < means.size(); i++) {
            Estimate other = means.get(i);
            boolean beats = switch (better) {
                case LOWER -> mine.high() < other.low();
                case HIGHER -> mine.low() > other.high();
                case NEITHER -> false;
            };
            if (i != candidate && !beats) {
                return false;
            }
        }
        return true;
    }

    /** Confidence level of the intervals; 0.95 if there are none. */
    public static double confidence(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.summary().stream())
                .map(summary -> summary.mean().confidence())
                .findFirst()
                .orElse(0.95);
    }

    /** Returns true if the run has requests to services, and not only operations on a group. */
    public static boolean isOfServices(RunRecord run) {
        return run.variants().stream()
                .anyMatch(variant -> summary(variant, Measures.ARRIVALS).isPresent());
    }

    /** Number of planned trials over all variants. With a precision, each variant of a whole run took what it needed. */
    public static long trialsPlanned(RunRecord run) {
        boolean complete = !run.interrupted()
                && run.variants().stream().anyMatch(variant -> variant.trialsDone() == run.trialsPlanned());
        return complete
                ? trialsDone(run)
                : (long) run.trialsPlanned() * run.variants().size();
    }

    /** The run with only those variants that have a trial; unchanged if none has. */
    public static RunRecord begun(RunRecord run) {
        List<VariantRecord> begun = run.variants().stream()
                .filter(variant -> variant.trialsDone() > 0)
                .toList();
        return begun.isEmpty() ? run : run.withVariants(begun);
    }

    /** Number of finished trials over all variants. */
    public static long trialsDone(RunRecord run) {
        return run.variants().stream().mapToLong(VariantRecord::trialsDone).sum();
    }
}
