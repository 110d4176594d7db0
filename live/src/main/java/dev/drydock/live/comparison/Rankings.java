package dev.drydock.live.comparison;

import dev.drydock.record.LiveComparison.Agreement;
import dev.drydock.record.LiveComparison.Pair;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.stats.Comparison;
import dev.drydock.stats.Comparison.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Checks whether a live run ranks variants in the same order as the simulation. */
final class Rankings {
    private Rankings() {}

    /**
     * Compares the ranking by one measure; empty if it ranks nothing, or fewer than two variants have the measure in
     * both runs.
     */
    static Optional<Ranking> of(RunRecord simulated, RunRecord measured, String measure, double confidence) {
        Optional<Comparison> theirs = Comparison.of(simulated.variants(), measure, confidence)
                .filter(each -> each.measure().better() != Better.NEITHER);
        Optional<Comparison> ours = Comparison.of(measured.variants(), measure, confidence);
        if (theirs.isEmpty() || ours.isEmpty()) {
            return Optional.empty();
        }
        List<Pair> pairs = new ArrayList<>();
        int ran = 0;
        ToIntFunction<VariantRecord> place = variant -> VariantMatching.place(measured, variant);
        for (Comparison.Pair pair : theirs.get().pairs()) {
            if (pair.finding() == Finding.BETTER) {
                VariantRecord left = simulated.variants().get(pair.left());
                VariantRecord right = simulated.variants().get(pair.right());
                ran += place.applyAsInt(left) >= 0 && place.applyAsInt(right) >= 0 ? 1 : 0;
                ours.get()
                        .pair(place.applyAsInt(left), place.applyAsInt(right))
                        .ifPresent(live -> pairs.add(new Pair(
                                VariantMatching.label(simulated, left),
                                VariantMatching.label(simulated, right),
                                pair.interval(),
                                hasInterval(live)
                                        ? live.interval()
                                        : Differences.withoutInterval(
                                                live.interval().value(), confidence),
                                agreement(live, ours.get()))));
            }
        }
        return Optional.of(new Ranking(measure, status(pairs, ran), pairs));
    }

    private static boolean hasInterval(Comparison.Pair live) {
        int trials = live.difference().trials();
        return Differences.areEnough(trials, trials)
                && live.interval().low() < live.interval().high();
    }

    private static Agreement agreement(Comparison.Pair live, Comparison comparison) {
        if (hasInterval(live) && live.finding() != Finding.CANNOT_TELL) {
            return live.finding() == Finding.BETTER ? Agreement.AGREES : Agreement.CONTRADICTS;
        }
        double difference = live.difference().mean().value();
        boolean better = comparison.measure().better() == Better.LOWER ? difference < 0 : difference > 0;
        return better ? Agreement.LEANS : Agreement.LEANS_AWAY;
    }

    /** @param ran the number of ranked pairs whose variants ran live, also if they gave no value */
    private static Status status(List<Pair> pairs, int ran) {
        if (pairs.stream().anyMatch(pair -> pair.agreement() == Agreement.CONTRADICTS)) {
            return Status.BROKEN;
        }
        return ran > 0 && pairs.size() == ran && pairs.stream().allMatch(pair -> pair.agreement() == Agreement.AGREES)
                ? Status.HELD
                : Status.UNDECIDED;
    }
}
