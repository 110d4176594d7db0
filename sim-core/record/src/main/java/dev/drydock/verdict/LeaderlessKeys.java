package dev.drydock.verdict;

import dev.drydock.record.FaultBand;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.MachineLoads;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * When and why the keys of a sharded group were without a leader.
 *
 * @param faults those during which they were, in any trial
 * @param noMajority true if their shards had no majority for most of that time; false if they always had one
 */
public record LeaderlessKeys(List<String> faults, boolean noMajority) implements Finding.Explanation {
    private static final double MOSTLY = 2.0 / 3;

    /** Returns true for the measures that this explains. */
    boolean accountsFor(String measure) {
        return List.of(ShardMeasures.LEADERLESS_MEAN, ShardMeasures.LEADERLESS_MAX)
                        .contains(measure)
                || (noMajority && isOfMajority(measure));
    }

    /** Returns true for the measures of shards without a majority. */
    public static boolean isOfMajority(String measure) {
        return List.of(ShardMeasures.NO_MAJORITY_MEAN, ShardMeasures.NO_MAJORITY_MAX)
                .contains(measure);
    }

    /** Judges the trials that were stored with their course; empty unless faults cover most of that time, in one of the two ways. */
    public static Optional<LeaderlessKeys> of(RunRecord run, VariantRecord variant) {
        double all = 0;
        double inFaults = 0;
        double withoutMajority = 0;
        Set<String> faults = new LinkedHashSet<>();
        for (TrialRecord trial : variant.trials()) {
            Track keys = track(trial, MachineLoads.LEADERLESS);
            Track shards = track(trial, MachineLoads.NO_MAJORITY);
            if (keys == null || shards == null) {
                continue;
            }
            for (int i = (int) (run.warmupNanos() / keys.intervalNanos());
                    i < keys.values().size();
                    i++) {
                double share = keys.values().get(i);
                List<String> now =
                        share > 0 ? faults(trial, i * keys.intervalNanos(), (i + 1) * keys.intervalNanos()) : List.of();
                all += share;
                inFaults += now.isEmpty() ? 0 : share;
                withoutMajority += Math.min(share, shards.values().get(i));
                faults.addAll(now);
            }
        }
        return inFaults > MOSTLY * all && (withoutMajority == 0 || withoutMajority > all / 2)
                ? Optional.of(new LeaderlessKeys(List.copyOf(faults), withoutMajority > 0))
                : Optional.empty();
    }

    private static List<String> faults(TrialRecord trial, long from, long until) {
        return Recovery.faults(trial).stream()
                .filter(fault -> fault.fromNanos() < until && from < fault.untilNanos())
                .map(FaultBand::what)
                .toList();
    }

    private static Track track(TrialRecord trial, String name) {
        return trial.tracks().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
