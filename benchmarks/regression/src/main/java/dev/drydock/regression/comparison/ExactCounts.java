package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** From this many rounds on, the lowest ones are ignored too if they are unusual. */
    private static final int MANY_ROUNDS = 10;

    private static final Comparator<ProcessTurn> BY_BYTES = Comparator.comparingDouble(ProcessTurn::bytes);

    private final double bytesMargin;
    private final List<SortedMap<String, Range>> sides = List.of(new TreeMap<>(), new TreeMap<>());

    /** For each side, the turn with the fewest bytes of each round. */
    private final List<List<ProcessTurn>> lowestTurns = List.of(new ArrayList<>(), new ArrayList<>());

    private final TotalBytes totals = new TotalBytes();
    private boolean savedLowest;
    private boolean savedMean;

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
            measured.stream().filter(turn -> turn.bytes() >= 0).min(BY_BYTES).ifPresent(lowest -> {
                lowestTurns.get(here).add(lowest);
                add(here, AllocatedBytes.NAME, lowest.bytes());
            });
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
        savedMean = saved.counts().values().stream().anyMatch(Count::mean);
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
        all.computeIfPresent(AllocatedBytes.NAME, (name, any) -> means().orElseGet(() -> withOverhead(lowest())));
        return all;
    }

    /** Returns the means if the lowest turns miss bursts, or would pass for exact although they differ between forks. */
    private Optional<Count> means() {
        boolean vague = (varies(0) || varies(1)) && (!lowestChanged() || totals.differ());
        return vague || needsSavedMean() ? totals.means() : totals.above(lowest(), lowestChanged());
    }

    private boolean varies(int side) {
        return !lowestTurns.get(side).isEmpty() && !agree(middleBytes(side), ofJmh(side));
    }

    private Count lowest() {
        return new Count(withoutLuck(0), withoutLuck(1));
    }

    /**
     * Returns the lowest bytes of a side, or those of its middle round if only unusual forks were lower. A history would take
     * those for a step, and the next comparison for its baseline.
     */
    private double withoutLuck(int side) {
        double[] rounds = sortedBytes(side);
        double low = sides.get(side).get(AllocatedBytes.NAME).low();
        if (rounds.length == 0) {
            return low;
        }
        // Of two middle rounds the lower is warm, but saved bytes may confirm the higher.
        double middle = Math.clamp(
                lowestTurns.getFirst().isEmpty() ? withoutLuck(0) : low,
                rounds[(rounds.length - 1) / 2],
                rounds[rounds.length / 2]);
        return isApart(middle - low, low) ? middle : low;
    }

    private double[] sortedBytes(int side) {
        return lowestTurns.get(side).stream()
                .mapToDouble(ProcessTurn::bytes)
                .sorted()
                .toArray();
    }

    /** Marks a difference that JMH's own bytes explain, which a history could not tell from a step. */
    private Count withOverhead(Count lowest) {
        double gap = Math.abs(lowest.after() - lowest.before());
        double less = Math.min(lowest.after(), lowest.before());
        int higher = lowest.after() > lowest.before() ? 1 : 0;
        return new Count(
                lowest.before(), lowest.after(), false, isApart(gap, less) && !isApart(gap - moreOfJmh(higher), less));
    }

    /** A lowest turn shows nothing if it is below a mean or differs between forks, so the means must decide. */
    private boolean needsSavedMean() {
        return savedMean
                && (varies(1)
                        || (lowestChanged()
                                && usualBytes(1).low() < usualBytes(0).low()));
    }

    /** Returns true if the bytes of a single process would be a poor baseline for the next comparison. */
    boolean mayVary() {
        Count bytes = all().get(AllocatedBytes.NAME);
        return bytes != null && (savedMean || bytes.mean());
    }

    /** Counts that differ by more than chance. */
    SortedMap<String, Count> changed() {
        SortedMap<String, Count> changed =
                bytesAnd((before, after) -> after.low > before.high || after.high < before.low);
        changed.computeIfPresent(AllocatedBytes.NAME, (name, bytes) -> bytesChanged(bytes) ? bytes : null);
        return changed;
    }

    private boolean lowestChanged() {
        Range before = usualBytes(0);
        Range after = usualBytes(1);
        return isApart(after.low() - before.high() - moreOfJmh(1), before.high())
                || isApart(before.low() - after.high() - moreOfJmh(0), after.high());
    }

    private boolean isApart(double gap, double less) {
        return gap >= AllocatedBytes.LEAST && gap > bytesMargin * less;
    }

    /**
     * Returns the bytes by which a side may be higher because it is slower, and so divides JMH's own among fewer operations.
     * Saved results lack that number, so they may differ by all of JMH's bytes.
     */
    private double moreOfJmh(int side) {
        return lowestTurns.getFirst().isEmpty() ? ofJmh(1) : Math.max(0, ofJmh(side) - ofJmh(1 - side));
    }

    private double ofJmh(int side) {
        return Collections.min(lowestTurns.get(side), BY_BYTES).bytesOfJmh();
    }

    /** Returns the range of a side's rounds. If the middle ones agree, higher forks were cold and lower ones lucky. */
    private Range usualBytes(int side) {
        Range all = sides.get(side).get(AllocatedBytes.NAME);
        Range middle = middleBytes(side);
        return agree(middle, 0)
                ? new Range(lowestTurns.get(side).size() < MANY_ROUNDS ? all.low() : middle.low(), middle.high())
                : all;
    }

    /** Returns the range of a side's rounds without the lowest and the highest fifth. */
    private Range middleBytes(int side) {
        double[] rounds = sortedBytes(side);
        int fifth = rounds.length / 5;
        return rounds.length == 0
                ? sides.get(side).get(AllocatedBytes.NAME)
                : new Range(rounds[fifth], rounds[rounds.length - 1 - fifth]);
    }

    private boolean agree(Range bytes, double ofJmh) {
        return !isApart(bytes.high() - bytes.low() - ofJmh, bytes.low());
    }

    /** Returns true if the new build seems to allocate more, but further rounds are needed to rule out chance. */
    boolean isUnclear() {
        Count bytes = changed().get(AllocatedBytes.NAME);
        return (totals.seemHigher() || seemsLucky()) && (bytes == null || bytes.after() < bytes.before());
    }

    /** Returns true if only a few low forks of the new build hide a rise. */
    private boolean seemsLucky() {
        if (lowestTurns.stream().anyMatch(List::isEmpty) || lowestChanged()) {
            return false;
        }
        Range before = usualBytes(0);
        Range after = middleBytes(1);
        return agree(after, 0) && isApart(after.low() - before.high() - moreOfJmh(1), before.high());
    }

    private boolean bytesChanged(Count count) {
        if (count.mean() && needsSavedMean()) {
            return totals.differ();
        }
        Count lowest = lowest();
        boolean inLowest = lowestChanged();
        if (totals.above(lowest, inLowest).isEmpty()) {
            return inLowest;
        }
        // Allocations may only have moved between all turns and a few.
        return totals.differ()
                || (inLowest && (count.after() - count.before()) / (lowest.after() - lowest.before()) > 0.5);
    }

    /** Returns true if an operation does different work, so that its time cannot be compared. */
    public static boolean isDifferentWork(Map<String, Count> changed) {
        return changed.keySet().stream().anyMatch(name -> !name.equals(AllocatedBytes.NAME));
    }

    /** Returns true if an operation does different work or allocates more. */
    static boolean isWorse(Map<String, Count> changed) {
        return isDifferentWork(changed) || changed.values().stream().anyMatch(bytes -> bytes.after() > bytes.before());
    }

    /** Returns the exact counts besides the bytes that only the new build has. */
    List<String> added() {
        return sides.get(1).keySet().stream()
                .filter(name -> !name.equals(AllocatedBytes.NAME)
                        && sides.get(1).get(name).isExact())
                .filter(name -> !sides.get(0).containsKey(name))
                .toList();
    }

    /** Names the counts besides the bytes that were exact in the older build, but could not be compared. */
    List<String> remarks() {
        return sides.get(0).keySet().stream()
                .filter(name -> !name.equals(AllocatedBytes.NAME)
                        && sides.get(0).get(name).isExact())
                .filter(name -> !all().containsKey(name) && !changed().containsKey(name))
                .map(name -> name + ": not checked, because the new build has no exact count")
                .toList();
    }
}
