package dev.drydock.regression.counts;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.OldBytes;
import dev.drydock.regression.ProcessTurn;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes today's counts comparable with those of a file that has {@link OldBytes}. */
final class OldCounts {
    private OldCounts() {}

    /** Returns the counts of these turns, with the bytes of the file in place of those for which they may stand. */
    static Counts asIn(Counts old, List<ProcessTurn> turns, List<ProcessTurn> longTurns) {
        Counts now = Counts.of(turns, longTurns, ProcessTurn::bytesOfAllCalls);
        SortedMap<String, Double> exact = new TreeMap<>(now.exact());
        Double saved = old.exact().get(AllocatedBytes.NAME);
        if (saved != null && OldBytes.nearest(saved, now.steady(), false, turns) == now.steady()) {
            exact.replace(AllocatedBytes.NAME, saved);
        }
        return new Counts(exact, now.varying(), mean(old, now, turns));
    }

    private static OptionalDouble mean(Counts old, Counts now, List<ProcessTurn> turns) {
        double saved = old.meanBytes().orElse(0);
        double mean = now.meanBytes().orElse(0);
        return (OldBytes.nearest(saved, mean, true, turns) == mean ? old : now).meanBytes();
    }

    /** Returns the counts of the file, without a mean that cannot be compared with today's. */
    static Counts comparable(Counts old, List<ProcessTurn> turns) {
        // Old means were per warm-up batch. One far below the exact bytes shows that this batch was smaller.
        boolean ofWarmupBatch = old.meanBytes().orElse(0) + Counts.MIN_BYTES
                < (1 - Counts.MIN_SHARE) * OldBytes.nearest(old.steady(), 0, false, turns);
        return ofWarmupBatch ? new Counts(old.exact(), old.varying(), OptionalDouble.empty(), true) : old;
    }
}
