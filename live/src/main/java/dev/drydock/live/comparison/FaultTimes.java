package dev.drydock.live.comparison;

import dev.drydock.record.Disruption;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.LeaderGaps;
import dev.drydock.record.course.LeaderGaps.Gap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Times without a leader after each fault of a trial. Faults of different trials are matched by their order. */
final class FaultTimes {
    /** Faults that begin within this time of another belong to it: one fault that affects several nodes. */
    private static final long TOGETHER_NANOS = 100_000_000;

    private FaultTimes() {}

    /**
     * One fault.
     *
     * @param what the first word of its label, such as {@code crash}
     * @param leaderlessNanos total time without a leader until the next fault began
     */
    record AfterFault(String what, long atNanos, long leaderlessNanos) {}

    /** Returns the faults of every trial with a recorded timeline, in order. */
    static List<List<AfterFault>> of(VariantRecord variant) {
        return variant.trials().stream()
                .filter(trial -> !trial.timeline().isEmpty())
                .map(FaultTimes::of)
                .toList();
    }

    private static List<AfterFault> of(TrialRecord trial) {
        List<FaultBand> first = new ArrayList<>();
        trial.faults().stream()
                .filter(band -> !band.isOfOperator())
                // Faults of servers cost no leader, and only live would they count apart from those of nodes.
                .filter(band -> band.disruption().target() != Disruption.Target.SERVERS)
                .sorted(Comparator.comparingLong(FaultBand::fromNanos))
                .forEach(band -> {
                    if (first.isEmpty() || band.fromNanos() - first.getLast().fromNanos() > TOGETHER_NANOS) {
                        first.add(band);
                    }
                });
        List<Gap> gaps = LeaderGaps.of(trial);
        List<AfterFault> faults = new ArrayList<>();
        for (int i = 0; i < first.size(); i++) {
            long from = first.get(i).fromNanos();
            long until = i + 1 < first.size() ? first.get(i + 1).fromNanos() : Long.MAX_VALUE;
            long leaderless = gaps.stream()
                    .filter(gap -> gap.fromNanos() >= from && gap.fromNanos() < until)
                    .mapToLong(Gap::nanos)
                    .sum();
            faults.add(new AfterFault(first.get(i).kind().split(" ", 2)[0], from, leaderless));
        }
        return faults;
    }

    /**
     * Returns the duration of every loss of a leader until there was one again, over all trials with a recorded
     * timeline.
     */
    static List<Double> losses(VariantRecord variant) {
        return variant.trials().stream()
                .flatMap(trial -> LeaderGaps.of(trial).stream())
                .map(gap -> (double) gap.nanos())
                .toList();
    }
}
