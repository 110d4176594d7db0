package dev.drydock.report.answer;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Words;
import dev.drydock.stats.PairedDifference;
import dev.drydock.verdict.Losses;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Pairs;
import dev.drydock.verdict.Variants;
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

    /** Returns a clause for each kind of these keys that has no proven effect. */
    static List<String> clauses(RunRecord run, Measure measure, List<String> swept) {
        Map<Effect, List<String>> keys = new TreeMap<>();
        List<String> changingLosses = new ArrayList<>();
        for (String key : swept) {
            List<List<VariantRecord>> groups = groups(run, key);
            groups.stream()
                    .map(group -> effect(group, measure, groups.size()))
                    .max(Comparator.naturalOrder())
                    .ifPresent(effect -> keys.computeIfAbsent(effect, some -> new ArrayList<>())
                            .add(VariantNames.shortKey(run, key)));
            Losses losses = new Losses(measure);
            if (groups.stream().anyMatch(group -> {
                VariantRecord least = losses.least(group);
                return group.stream().anyMatch(variant -> losses.isMore(variant, least));
            })) {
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
        List<VariantRecord> all = group.stream()
                .filter(variant -> Variants.summary(variant, measure.name()).isPresent())
                .sorted(Comparator.comparingDouble(
                        variant -> summary(variant, measure).mean().value()))
                .toList();
        if (all.size() < group.size()) {
            return all.isEmpty() ? Effect.NONE : Effect.CHANGES;
        }
        VariantRecord least = all.getFirst();
        MeasureSummary lowest = summary(least, measure);
        if (all.stream().allMatch(variant -> summary(variant, measure).samples().equals(lowest.samples()))) {
            return Effect.NONE;
        }
        double pairs = groups * (all.size() * (all.size() - 1.0) / 2);
        if (all.stream().anyMatch(variant -> !isPaired(least, variant, measure))
                || group.stream()
                                .map(variant -> Overload.affects(measure, variant))
                                .distinct()
                                .count()
                        > 1
                || all.stream().skip(1).anyMatch(higher -> differ(least, higher, measure, pairs))) {
            return Effect.CHANGES;
        }
        return summary(all.getLast(), measure).mean().value()
                        > (1 + LARGE) * lowest.mean().value()
                ? Effect.LARGE_BUT_NOT_SIGNIFICANT
                : Effect.SMALL_AND_NOT_SIGNIFICANT;
    }

    private static MeasureSummary summary(VariantRecord variant, Measure measure) {
        return Variants.summary(variant, measure.name()).orElseThrow();
    }

    private static boolean isPaired(VariantRecord one, VariantRecord other, Measure measure) {
        return Pairs.exist(one, summary(one, measure), other, summary(other, measure));
    }

    /**
     * Returns true if one variant is significantly lower than another; both must have several values.
     *
     * @param pairs number of comparisons from which this one was picked
     */
    static boolean differ(VariantRecord low, VariantRecord high, Measure measure, double pairs) {
        MeasureSummary lower = summary(low, measure);
        MeasureSummary higher = summary(high, measure);
        // Two or three trials leave the test little power, but ranges that are far apart need none.
        if (higher.min() - lower.max() > Math.max(higher.max() - higher.min(), lower.max() - lower.min())) {
            return true;
        } else if (!isPaired(low, high, measure)) {
            return higher.mean().low() > lower.mean().high();
        }
        PairedDifference more = Pairs.difference(higher, lower);
        return more.mean().value() > 0
                && more.tTest() * pairs < 1 - lower.mean().confidence();
    }
}
