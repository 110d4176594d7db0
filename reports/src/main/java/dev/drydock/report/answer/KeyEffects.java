package dev.drydock.report.answer;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Losses;
import dev.drydock.report.wording.Overload;
import dev.drydock.report.wording.Variants;
import dev.drydock.report.wording.Words;
import dev.drydock.stats.PairedDifference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the swept keys that must not be named as the cause of a difference in a measure. */
final class KeyEffects {
    /** Differences above this fraction may matter, if more trials confirm them. */
    private static final double LARGE = 0.1;

    private enum Effect {
        NONE,
        SMALL_AND_NOT_SIGNIFICANT,
        LARGE_BUT_NOT_SIGNIFICANT,
        /** Significant, or there is no way to test it. */
        CHANGES
    }

    private KeyEffects() {}

    /** Returns a clause for each kind of key that has no proven effect. */
    static List<String> clauses(RunRecord run, Measure measure) {
        Map<Effect, List<String>> keys = new TreeMap<>();
        List<String> changingLosses = new ArrayList<>();
        for (String key : VariantNames.keys(run)) {
            List<List<VariantRecord>> groups = groups(run, key);
            groups.stream()
                    .map(group -> effect(group, measure, groups.size()))
                    .max(Comparator.naturalOrder())
                    .ifPresent(effect -> keys.computeIfAbsent(effect, some -> new ArrayList<>())
                            .add(VariantNames.shortKey(run, key)));
            Losses losses = new Losses(measure);
            if (groups.stream()
                    .anyMatch(
                            group -> group.stream().anyMatch(variant -> losses.isMore(variant, losses.least(group))))) {
                changingLosses.add(VariantNames.shortKey(run, key));
            }
        }
        List<String> clauses = new ArrayList<>();
        keys.forEach((effect, names) -> {
            String which = Words.listed(names, "and");
            boolean one = names.size() == 1;
            String losses = names.stream().anyMatch(changingLosses::contains)
                    ? (one ? ", but changes" : ", but change") + " the losses"
                    : "";
            switch (effect) {
                case NONE -> clauses.add(which + (one ? " does" : " do") + " not change it");
                case SMALL_AND_NOT_SIGNIFICANT ->
                    clauses.add(which + (one ? " has" : " have") + " no significant effect on it" + losses);
                case LARGE_BUT_NOT_SIGNIFICANT ->
                    clauses.add(
                            losses.isEmpty()
                                    ? "the trials are too few to tell whether " + which + (one ? " matters" : " matter")
                                    : which + (one ? " has" : " have") + " no significant effect on it in so few trials"
                                            + losses);
                case CHANGES -> {}
            }
        });
        return clauses;
    }

    /** Returns the sets of variants that differ in this key alone. */
    private static List<List<VariantRecord>> groups(RunRecord run, String key) {
        Map<Map<String, String>, List<VariantRecord>> byRest = new LinkedHashMap<>();
        for (VariantRecord variant : run.variants()) {
            Map<String, String> rest = new TreeMap<>(variant.settings());
            rest.remove(key);
            byRest.computeIfAbsent(rest, some -> new ArrayList<>()).add(variant);
        }
        return byRest.values().stream().filter(group -> group.size() > 1).toList();
    }

    /** Tests the lowest against each of the others, with Bonferroni's correction for all the pairs that they were picked from. */
    private static Effect effect(List<VariantRecord> group, Measure measure, int groups) {
        List<MeasureSummary> all = group.stream()
                .flatMap(variant -> Variants.summary(variant, measure.name()).stream())
                .sorted(Comparator.comparingDouble(summary -> summary.mean().value()))
                .toList();
        if (all.size() < group.size()) {
            return all.isEmpty() ? Effect.NONE : Effect.CHANGES;
        }
        MeasureSummary lowest = all.getFirst();
        MeasureSummary highest = all.getLast();
        if (all.stream().allMatch(summary -> summary.samples().equals(lowest.samples()))) {
            return Effect.NONE;
        }
        boolean paired = lowest.samples().size() > 1
                && all.stream()
                        .allMatch(other ->
                                other.samples().size() == lowest.samples().size());
        double pairs = groups * (all.size() * (all.size() - 1.0) / 2);
        if (!paired
                || group.stream()
                                .map(variant -> Overload.affects(measure, variant))
                                .distinct()
                                .count()
                        > 1
                || all.stream().skip(1).anyMatch(higher -> differ(lowest, higher, pairs))) {
            return Effect.CHANGES;
        }
        return highest.mean().value() > (1 + LARGE) * lowest.mean().value()
                ? Effect.LARGE_BUT_NOT_SIGNIFICANT
                : Effect.SMALL_AND_NOT_SIGNIFICANT;
    }

    private static boolean differ(MeasureSummary lower, MeasureSummary higher, double pairs) {
        double confidence = lower.mean().confidence();
        double p = PairedDifference.of(Losses.numbers(higher.samples()), Losses.numbers(lower.samples()), confidence)
                .tTest();
        // Two or three trials leave the test little power, but ranges that are far apart need none.
        double spread = Math.max(higher.max() - higher.min(), lower.max() - lower.min());
        return p * pairs < 1 - confidence || higher.min() - lower.max() > spread;
    }
}
