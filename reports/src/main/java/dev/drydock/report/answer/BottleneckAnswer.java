package dev.drydock.report.answer;

import dev.drydock.record.Bottleneck;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Bottlenecks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the tier that is the reason why there is no steady state, with its load and its capacity. */
final class BottleneckAnswer {
    static final String EVERYWHERE = "in every variant, ";

    private static final int MOST_NAMED = 2;

    private record Found(VariantRecord variant, Bottleneck bottleneck, String clause) {}

    private BottleneckAnswer() {}

    /** Returns one sentence for all tiers of a variant. */
    private static Optional<String> ofOne(VariantRecord variant) {
        return Optional.of(found(variant).limit(MOST_NAMED).map(Found::clause).collect(Collectors.joining("; ")))
                .filter(clauses -> !clauses.isEmpty())
                .map(clauses -> "overloaded: " + clauses);
    }

    /** Returns sentences without their capital letter and full stop. Of several variants, they name those in which a tier comes closest to keeping up. */
    static Stream<String> sentences(RunRecord run) {
        if (run.variants().size() == 1) {
            return ofOne(run.variants().getFirst()).stream();
        }
        Map<String, List<Found>> byTier = new LinkedHashMap<>();
        run.variants().stream()
                .flatMap(BottleneckAnswer::found)
                .forEach(found -> byTier.computeIfAbsent(found.bottleneck().tier(), tier -> new ArrayList<>())
                        .add(found));
        return byTier.values().stream().limit(MOST_NAMED).map(all -> {
            String clause = all.stream()
                    .min(Comparator.comparing(
                                    (Found found) -> found.bottleneck().load().isEmpty())
                            .thenComparingDouble(found -> found.bottleneck().excess()))
                    .orElseThrow()
                    .clause();
            String where = Caveats.with(
                    run,
                    all.stream()
                            .filter(found -> found.clause().equals(clause))
                            .map(Found::variant)
                            .toList());
            return (where.isEmpty() ? EVERYWHERE : where) + clause;
        });
    }

    /** Says that a group beside services has no steady state. */
    static Optional<String> group(RunRecord run) {
        return Optional.of(run.variants().stream()
                        .filter(Bottlenecks::includeGroup)
                        .toList())
                .filter(some -> !some.isEmpty())
                .map(some -> Caveats.with(run, some) + "the backlog of the group kept growing");
    }

    /** Leaves out a tier without arithmetic that holds up no other: the sentence about its backlog says all that is known. */
    private static Stream<Found> found(VariantRecord variant) {
        return Bottlenecks.of(variant).stream()
                .filter(each -> !each.load().isEmpty() || each.affected().size() > 1)
                .map(each -> new Found(
                        variant, each, each.load().isEmpty() ? each.tier() + " cannot keep up" : each.load()));
    }
}
