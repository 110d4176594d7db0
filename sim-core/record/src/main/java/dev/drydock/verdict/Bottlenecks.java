package dev.drydock.verdict;

import dev.drydock.record.Bottleneck;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the services and queues that are the reason why a variant has no steady state. */
public final class Bottlenecks {
    private Bottlenecks() {}

    /** Returns those that could not keep up in most trials, the worst first; with the arithmetic if a trial has it. */
    public static List<Bottleneck> of(VariantRecord variant) {
        Map<String, List<Bottleneck>> byTier = new LinkedHashMap<>();
        variant.trials().stream()
                .flatMap(trial -> trial.bottlenecks().stream())
                .forEach(found -> byTier.computeIfAbsent(found.tier(), tier -> new ArrayList<>())
                        .add(found));
        return byTier.values().stream()
                .filter(all -> all.size() >= Overload.MOST * variant.trials().size())
                .map(all -> all.stream()
                        .filter(found -> !found.load().isEmpty())
                        .findFirst()
                        .orElse(all.getFirst()))
                .toList();
    }

    /** Returns true for the time to catch up of a queue that has no steady state, so that no longer trial would see it end. */
    public static boolean isEndless(Measure measure, VariantRecord variant) {
        return measure.plainName().equals(QueueMeasures.CATCH_UP)
                && Overload.isMost(variant, measure.sibling(Measures.OVERLOADED));
    }

    /** Returns true if a group beside services had no steady state in most trials. */
    public static boolean includeGroup(VariantRecord variant) {
        return Overload.isMost(variant, Measures.OVERLOADED_OPERATIONS);
    }
}
