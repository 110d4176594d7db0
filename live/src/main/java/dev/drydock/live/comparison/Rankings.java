package dev.drydock.live.comparison;

import dev.drydock.record.Estimate;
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

/** Checks whether a live run ranks variants in the same order as the simulation. */
final class Rankings {
    private Rankings() {}

    /**
     * Compares the ranking by one measure; empty if it ranks nothing, or fewer than two simulated variants have it.
     */
    static Optional<Ranking> of(RunRecord simulated, RunRecord measured, String measure, double confidence) {
        Optional<Comparison> theirs = Comparison.of(simulated.variants(), measure, confidence)
                .filter(each -> each.measure().better() != Better.NEITHER);
        if (theirs.isEmpty()) {
            return Optional.empty();
        }
        Optional<Comparison> ours = Comparison.of(measured.variants(), measure, confidence);
        List<Pair> pairs = new ArrayList<>();
        for (Comparison.Pair pair : theirs.get().pairs()) {
            VariantRecord left = simulated.variants().get(pair.left());
            VariantRecord right = simulated.variants().get(pair.right());
            int first = VariantMatching.place(measured, left);
            int second = VariantMatching.place(measured, right);
            if (pair.finding() == Finding.BETTER && first >= 0 && second >= 0) {
                Optional<Comparison.Pair> live = ours.flatMap(each -> each.pair(first, second));
                pairs.add(new Pair(
                        VariantMatching.label(simulated, left),
                        VariantMatching.label(simulated, right),
                        pair.interval(),
                        live.map(each -> difference(each, confidence)).orElse(new Estimate(0, 0, 0, confidence, 0)),
                        live.map(each -> agreement(each, theirs.get())).orElse(Agreement.LEANS_AWAY)));
            }
        }
        return Optional.of(new Ranking(measure, status(pairs), pairs));
    }

    private static Estimate difference(Comparison.Pair live, double confidence) {
        return hasInterval(live)
                ? live.interval()
                : Differences.withoutInterval(live.interval().value(), confidence);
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

    private static Status status(List<Pair> pairs) {
        if (pairs.stream().anyMatch(pair -> pair.agreement() == Agreement.CONTRADICTS)) {
            return Status.BROKEN;
        }
        return !pairs.isEmpty() && pairs.stream().allMatch(pair -> pair.agreement() == Agreement.AGREES)
                ? Status.HELD
                : Status.UNDECIDED;
    }
}
