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
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** Times without a leader after each fault of a trial. Faults of different trials are matched by their order. */
final class FaultTimes {
    /** Faults that begin within this time of another belong to it: one fault that affects several nodes. */
    private static final long TOGETHER_NANOS = 100_000_000;

    private FaultTimes() {}

    /**
     * One fault.
     *
     * @param what its kind, such as {@code crash}
     * @param leaderlessNanos total time without a leader until the next fault began
     * @param ended false if that time is a lower bound
     */
    record AfterFault(String what, long fromNanos, long leaderlessNanos, boolean ended) {}

    /**
     * Returns the faults of every trial with a recorded timeline, in order.
     *
     * @param simulated decides which faults belong together, because live ones come late by different amounts
     */
    static List<List<AfterFault>> of(VariantRecord variant, VariantRecord simulated, long endNanos) {
        return recorded(variant)
                .map(trial -> of(trial, twin(trial, simulated), endNanos))
                .toList();
    }

    /**
     * Returns true if the fault of this number is the same in all trials: of one kind, and nearer to its earliest time than to the
     * next fault of any trial. A fault that finds no node, or one that is still starting, is missing from its trial.
     */
    static boolean isSame(List<List<AfterFault>> trials, int number) {
        if (trials.stream().anyMatch(faults -> faults.size() <= number)) {
            return false;
        }
        List<AfterFault> all = trials.stream().map(faults -> faults.get(number)).toList();
        LongSummaryStatistics times =
                all.stream().mapToLong(AfterFault::fromNanos).summaryStatistics();
        return all.stream().map(AfterFault::what).distinct().count() == 1
                && trials.stream()
                        .filter(faults -> faults.size() > number + 1)
                        .allMatch(faults -> times.getMax() - times.getMin()
                                < faults.get(number + 1).fromNanos() - times.getMax());
    }

    private static Stream<TrialRecord> recorded(VariantRecord variant) {
        return variant.trials().stream().filter(trial -> !trial.timeline().isEmpty());
    }

    /** Returns the simulated trial with the same seed, or else the first. */
    private static TrialRecord twin(TrialRecord trial, VariantRecord simulated) {
        return recorded(simulated)
                .filter(each -> each.seed() == trial.seed())
                .findFirst()
                .or(() -> recorded(simulated).findFirst())
                .orElse(trial);
    }

    private static List<FaultBand> bands(TrialRecord trial) {
        return trial.faults().stream()
                .filter(band -> !band.isOfOperator())
                // A halt is what a fault causes, sooner or later.
                .filter(band -> !band.disruption().hitsNodesBy(Disruption.HALT))
                // Faults of servers cost no leader, and only live would they count apart from those of nodes.
                .filter(band -> band.disruption().target() != Disruption.Target.SERVERS)
                .sorted(Comparator.comparingLong(FaultBand::fromNanos))
                .toList();
    }

    /** Returns the first band of each fault, by the times of the twin as long as it has the same kinds of bands. */
    private static List<FaultBand> beginnings(List<FaultBand> own, List<FaultBand> twin) {
        List<FaultBand> first = new ArrayList<>();
        List<FaultBand> times = twin;
        int last = 0;
        for (int i = 0; i < own.size(); i++) {
            if (i >= twin.size() || !isTwinOf(own.get(i), twin.subList(i, twin.size()))) {
                times = own;
            }
            if (i == 0 || times.get(i).fromNanos() - times.get(last).fromNanos() > TOGETHER_NANOS) {
                first.add(own.get(i));
                last = i;
            }
        }
        return first;
    }

    /** Returns true if a band is of the first one's kind, and began before the fault after that. */
    private static boolean isTwinOf(FaultBand band, List<FaultBand> rest) {
        long together = rest.getFirst().fromNanos() + TOGETHER_NANOS;
        return what(band).equals(what(rest.getFirst()))
                && rest.stream()
                        .filter(later -> later.fromNanos() > together)
                        .limit(1)
                        .allMatch(later -> band.fromNanos() < later.fromNanos());
    }

    private static String what(FaultBand band) {
        return band.disruption().kind();
    }

    private static List<AfterFault> of(TrialRecord trial, TrialRecord twin, long endNanos) {
        List<FaultBand> first = beginnings(bands(trial), bands(twin));
        List<Gap> gaps = gaps(trial, endNanos);
        List<AfterFault> faults = new ArrayList<>();
        for (int i = 0; i < first.size(); i++) {
            long from = first.get(i).fromNanos();
            long until = i + 1 < first.size() ? first.get(i + 1).fromNanos() : Long.MAX_VALUE;
            List<Gap> own = gaps.stream()
                    .filter(gap -> gap.fromNanos() >= from && gap.fromNanos() < until)
                    .toList();
            faults.add(new AfterFault(
                    what(first.get(i)),
                    from,
                    own.stream().mapToLong(Gap::nanos).sum(),
                    own.stream().allMatch(gap -> gap.untilNanos() < endNanos)));
        }
        return faults;
    }

    /**
     * Returns the duration of every loss of a leader until there was one again, over all trials with a recorded
     * timeline.
     */
    static List<AfterFault> losses(VariantRecord variant, long endNanos) {
        return variant.trials().stream()
                .flatMap(trial -> gaps(trial, endNanos).stream())
                .map(gap -> new AfterFault("", gap.fromNanos(), gap.nanos(), gap.untilNanos() < endNanos))
                .toList();
    }

    /** Trials go on after their load, and for different times in the two runs. */
    private static List<Gap> gaps(TrialRecord trial, long endNanos) {
        return LeaderGaps.of(trial).stream()
                .filter(gap -> gap.fromNanos() < endNanos)
                .map(gap -> new Gap(gap.fromNanos(), Math.min(gap.untilNanos(), endNanos)))
                .toList();
    }
}
