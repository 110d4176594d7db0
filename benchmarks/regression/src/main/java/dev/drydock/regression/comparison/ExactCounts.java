package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Counts of one benchmark that need no statistics: simulated events, the benchmark's own counters, and {@link ComparedBytes}.
 *
 * <p>All but the bytes must be the same in every turn of a build. Those that are not are only named, unless they have left an exact
 * value of the old build.
 */
public final class ExactCounts {
    /** For each side, the counts besides the bytes. */
    private final List<SortedMap<String, ValueRange>> sides = List.of(new TreeMap<>(), new TreeMap<>());

    private final ComparedBytes bytes;

    ExactCounts(Benchmark benchmark) {
        bytes = new ComparedBytes(AllocatedBytes.margin(benchmark));
    }

    /**
     * Adds the counts of a round.
     *
     * @param first the side that is side 0 of the round
     */
    void add(List<ProcessTurn> round, int first) {
        bytes.add(round, first);
        for (ProcessTurn turn : round) {
            if (!turn.warmup() && turn.side() + first < sides.size()) {
                turn.counts().forEach((name, value) -> add(turn.side() + first, name, value));
            }
        }
    }

    /** Takes the new build of a saved result as the old build. */
    void addSaved(ComparedBenchmark saved, ComparisonOrigin origin) {
        saved.onlyNew().forEach((name, value) -> add(0, name, value));
        saved.counts().forEach((name, count) -> {
            if (!name.equals(AllocatedBytes.NAME)) {
                add(0, name, count.after());
            } else if (!origin.hasOtherJdkThan(saved)) {
                bytes.addSaved(count, saved.at());
            }
        });
    }

    /** Adds a count of one side: 0 for the old build, 1 for the new one. */
    void add(int side, String name, double value) {
        sides.get(side).merge(name, new ValueRange(value, value), ValueRange::and);
    }

    /** Bytes, and the counts that are exact in both builds. */
    SortedMap<String, Count> all() {
        return countsWith(bytes.count(), (before, after) -> after.isExact());
    }

    /** Counts that differ by more than chance. */
    SortedMap<String, Count> changed() {
        return countsWith(
                bytes.changed(), (before, after) -> after.low() > before.high() || after.high() < before.low());
    }

    private SortedMap<String, Count> countsWith(Optional<Count> allocated, BiPredicate<ValueRange, ValueRange> wanted) {
        SortedMap<String, Count> all = new TreeMap<>();
        allocated.ifPresent(count -> all.put(AllocatedBytes.NAME, count));
        sides.get(0).forEach((name, before) -> {
            ValueRange after = sides.get(1).get(name);
            if (after != null && before.isExact() && wanted.test(before, after)) {
                all.put(name, new Count(before.low(), after.low()));
            }
        });
        return all;
    }

    ComparedBytes bytes() {
        return bytes;
    }

    /** Returns true if an operation does different work, so that its time cannot be compared. */
    public static boolean isDifferentWork(Map<String, Count> changed) {
        return changed.keySet().stream().anyMatch(name -> !name.equals(AllocatedBytes.NAME));
    }

    /** Returns true if an operation does different work or allocates more. */
    static boolean isWorse(Map<String, Count> changed) {
        return isDifferentWork(changed) || changed.values().stream().anyMatch(count -> count.after() > count.before());
    }

    /** Returns the counts besides the bytes that are exact in the new build alone. */
    SortedMap<String, Double> onlyNew() {
        SortedMap<String, Double> only = new TreeMap<>();
        exact(1).forEach(name -> only.put(name, sides.get(1).get(name).low()));
        only.keySet().removeAll(exact(0).toList());
        return only;
    }

    /** Returns the names of the new build's exact counts that the old build lacks. */
    Stream<String> added() {
        return exact(1).filter(name -> !sides.get(0).containsKey(name));
    }

    /** Names the counts besides the bytes that were exact in the older build, but could not be compared. */
    List<String> remarks() {
        return exact(0).filter(name -> !all().containsKey(name) && !changed().containsKey(name))
                .map(name -> name + ": not checked, because the new build has no exact count")
                .toList();
    }

    /** Names the counts besides the bytes that vary in the first build that has them, and so were never exact. */
    List<String> neverExact() {
        SortedMap<String, ValueRange> first = new TreeMap<>(sides.get(1));
        first.putAll(sides.get(0));
        return first.keySet().stream()
                .filter(name -> !first.get(name).isExact())
                .map(name -> name + ": not checked, because it varies in the "
                        + (sides.get(0).containsKey(name) ? "old" : "new") + " build")
                .toList();
    }

    private Stream<String> exact(int side) {
        return sides.get(side).entrySet().stream()
                .filter(each -> each.getValue().isExact())
                .map(Map.Entry::getKey);
    }
}
