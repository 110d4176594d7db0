package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Counts of one benchmark that need no statistics: simulated events, allocated bytes, and the benchmark's own counters.
 *
 * <p>Code that is not fully compiled allocates more. Therefore only the turn with the fewest bytes in each round
 * counts, and bytes have changed only if the rounds of the two builds are clearly separated. If other turns allocate
 * much more, the {@link TotalBytes} are compared too. All other counts must be
 * the same in every turn of a build; those that are not are ignored, unless they have left an exact value of the old build.
 */
public final class ExactCounts {
    /** Earlier releases saved only the lowest turn. Results have no version, so only their date shows that. */
    private static final String MEANS_SINCE = "2026-12-29";

    private final double bytesMargin;
    private final List<SortedMap<String, Range>> sides = List.of(new TreeMap<>(), new TreeMap<>());

    private final TotalBytes totals = new TotalBytes();
    private boolean savedLowest;

    ExactCounts(Benchmark benchmark) {
        bytesMargin = AllocatedBytes.margin(benchmark);
    }

    /** Lowest and highest value in one build. */
    private record Range(double low, double high) {
        private Range and(Range other) {
            return new Range(Math.min(low, other.low), Math.max(high, other.high));
        }

        private boolean isExact() {
            return low == high;
        }
    }

    /**
     * Adds the counts of a round.
     *
     * @param first the side that is side 0 of the round
     */
    void add(List<ProcessTurn> round, int first) {
        if (first == 0) {
            totals.add(round);
        } else if (!savedLowest && sides.get(0).containsKey(AllocatedBytes.NAME)) {
            totals.add(sides.get(0).get(AllocatedBytes.NAME).low(), round);
        }
        for (int side = first; side < sides.size(); side++) {
            int here = side;
            List<ProcessTurn> measured = round.stream()
                    .filter(turn -> !turn.warmup() && turn.side() + first == here)
                    .toList();
            measured.stream()
                    .mapToDouble(ProcessTurn::bytes)
                    .filter(bytes -> bytes >= 0)
                    .min()
                    .ifPresent(lowest -> add(here, AllocatedBytes.NAME, lowest));
            measured.forEach(turn -> turn.counts().forEach((name, value) -> add(here, name, value)));
        }
    }

    /** Takes the new build of a saved result as the old build. */
    void addSaved(ComparedBenchmark saved, ComparisonOrigin origin) {
        saved.counts().forEach((name, count) -> add(0, name, count.after()));
        if (origin.hasOtherJdkThan(saved)) {
            sides.get(0).remove(AllocatedBytes.NAME);
        }
        savedLowest = !saved.at().isEmpty() && saved.at().compareTo(MEANS_SINCE) < 0;
    }

    /** Adds a count of one side: 0 for the old build, 1 for the new one. */
    void add(int side, String name, double value) {
        sides.get(side).merge(name, new Range(value, value), Range::and);
    }

    /** Bytes, and the counts that are exact in both builds. */
    SortedMap<String, Count> all() {
        return bytesAnd((before, after) -> after.isExact());
    }

    private SortedMap<String, Count> bytesAnd(BiPredicate<Range, Range> wanted) {
        SortedMap<String, Count> all = new TreeMap<>();
        sides.get(0).forEach((name, before) -> {
            Range after = sides.get(1).get(name);
            if (after != null
                    && (name.equals(AllocatedBytes.NAME) || (before.isExact() && wanted.test(before, after)))) {
                all.put(name, new Count(before.low(), after.low()));
            }
        });
        all.computeIfPresent(
                AllocatedBytes.NAME,
                (name, lowest) -> totals.above(lowest, lowestChanged()).orElse(lowest));
        return all;
    }

    /** Counts that differ by more than chance. */
    SortedMap<String, Count> changed() {
        SortedMap<String, Count> changed =
                bytesAnd((before, after) -> after.low > before.high || after.high < before.low);
        changed.computeIfPresent(AllocatedBytes.NAME, (name, bytes) -> bytesChanged(bytes) ? bytes : null);
        return changed;
    }

    private boolean lowestChanged() {
        Range before = sides.get(0).get(AllocatedBytes.NAME);
        Range after = sides.get(1).get(AllocatedBytes.NAME);
        double apart = Math.max(after.low() - before.high(), before.low() - after.high());
        return apart >= AllocatedBytes.LEAST && apart > bytesMargin * Math.min(before.high(), after.high());
    }

    private boolean bytesChanged(Count count) {
        Range before = sides.get(0).get(AllocatedBytes.NAME);
        Range after = sides.get(1).get(AllocatedBytes.NAME);
        boolean inLowest = lowestChanged();
        if (totals.above(new Count(before.low(), after.low()), inLowest).isEmpty()) {
            return inLowest;
        }
        // Allocations may only have moved between all turns and a few.
        return totals.differ() || (inLowest && (count.after() - count.before()) / (after.low() - before.low()) > 0.5);
    }

    /** Returns true if an operation does different work, so that its time cannot be compared. */
    public static boolean isDifferentWork(Map<String, Count> changed) {
        return changed.keySet().stream().anyMatch(name -> !name.equals(AllocatedBytes.NAME));
    }

    /** Names the counts that were exact in the older build, but could not be compared. */
    List<String> remarks() {
        return sides.get(0).keySet().stream()
                .filter(name -> sides.get(0).get(name).isExact())
                .filter(name -> !all().containsKey(name) && !changed().containsKey(name))
                .map(name -> name + ": not checked, because the new build has no exact count")
                .toList();
    }
}
