package dev.drydock.regression.counts;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.OldBytes;
import dev.drydock.regression.ProcessTurn;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Counts of one operation: allocated bytes and the benchmark's own counters.
 *
 * @param exact by name
 * @param varying names of counts that differ between operations or processes and are therefore ignored
 * @param meanBytes what an operation allocates on average, with its share of what is allocated now and then, such as a table
 *     that grows; approximate, and empty if it was not measured
 * @param withJmh true if the bytes are {@link OldBytes}
 */
public record Counts(
        SortedMap<String, Double> exact, SortedSet<String> varying, OptionalDouble meanBytes, boolean withJmh) {
    /** Name of {@link #meanBytes} among the counts that have changed. */
    public static final String MEAN_BYTES = "meanBytes";

    /** The mean has changed if what it has besides the exact bytes has doubled, and grown by this many and this share. */
    static final double MIN_BYTES = 8;

    static final double MIN_SHARE = 0.15;

    public Counts {
        exact = Collections.unmodifiableSortedMap(new TreeMap<>(exact));
        varying = Collections.unmodifiableSortedSet(new TreeSet<>(varying));
    }

    /** Creates counts as they are measured today. */
    public Counts(SortedMap<String, Double> exact, SortedSet<String> varying, OptionalDouble meanBytes) {
        this(exact, varying, meanBytes, false);
    }

    /** Creates counts without a mean. */
    public Counts(SortedMap<String, Double> exact, SortedSet<String> varying) {
        this(exact, varying, OptionalDouble.empty());
    }

    /**
     * Combines turns. The first execution of code allocates more, so the fewest bytes are used.
     *
     * @param turns of a short process, for the exact counts
     * @param longTurns of a process with a long warm-up, for the mean; empty if there is none
     * @param bytesOf the bytes of an operation in a turn
     */
    static Counts of(List<ProcessTurn> turns, List<ProcessTurn> longTurns, ToDoubleFunction<ProcessTurn> bytesOf) {
        List<ProcessTurn> measured =
                turns.stream().filter(turn -> !turn.warmup()).toList();
        Counts all = countersOf(measured);
        SortedMap<String, Double> exact = new TreeMap<>(all.exact);
        measured.stream()
                .mapToDouble(bytesOf)
                .filter(bytes -> bytes >= 0)
                .min()
                .ifPresent(bytes -> exact.put(AllocatedBytes.NAME, (double) Math.round(bytes)));
        return new Counts(exact, all.varying, mean(longTurns, bytesOf));
    }

    /** Returns the counts of these turns without the bytes. */
    static Counts countersOf(List<ProcessTurn> turns) {
        Counts all = new Counts(new TreeMap<>(), new TreeSet<>());
        for (ProcessTurn turn : turns) {
            all = all.and(new Counts(new TreeMap<>(turn.counts()), new TreeSet<>()), 0);
        }
        return all;
    }

    /** The turns of the warm-up are long, so they show rare costs. The highest is left out, with what happens only once. */
    private static OptionalDouble mean(List<ProcessTurn> turns, ToDoubleFunction<ProcessTurn> bytesOf) {
        List<ProcessTurn> used = turns.stream()
                .filter(ProcessTurn::warmup)
                .skip(1)
                .sorted(Comparator.comparingDouble(bytesOf).reversed())
                .skip(1)
                .toList();
        double mean = ProcessTurn.mean(used, bytesOf);
        return Double.isFinite(mean) ? OptionalDouble.of(Math.rint(mean)) : OptionalDouble.empty();
    }

    /**
     * Combines these with the counts of another process; those that differ are marked as varying.
     *
     * @param margin relative change of the allocated bytes that is considered random
     */
    Counts and(Counts other, double margin) {
        SortedMap<String, Double> both = new TreeMap<>(exact);
        SortedSet<String> vary = new TreeSet<>(varying);
        vary.addAll(other.varying);
        other.exact.forEach((name, value) -> {
            Double here = both.putIfAbsent(name, value);
            if (here != null && differs(name, here, value, margin)) {
                vary.add(name);
            }
        });
        both.keySet().removeAll(vary);
        return new Counts(
                both,
                vary,
                DoubleStream.concat(meanBytes.stream(), other.meanBytes.stream())
                        .max());
    }

    /**
     * Names of the counts that have changed.
     *
     * @param margin relative change of the allocated bytes that is considered random
     */
    SortedSet<String> changesSince(Counts before, double margin) {
        SortedSet<String> names = new TreeSet<>(exact.keySet());
        names.addAll(before.exact.keySet());
        names.removeAll(before.varying);
        names.removeIf(name -> {
            Double old = before.exact.get(name);
            Double now = exact.get(name);
            return old != null && now != null && !differs(name, old, now, margin);
        });
        if (before.meanBytes.isPresent() && meanBytes.orElse(0) > before.highestMean()) {
            names.add(MEAN_BYTES);
        }
        return names;
    }

    /** Returns these counts with the earlier values of those that have not changed, but differed in some process by chance. */
    Counts keeping(Counts before, SortedSet<String> changed) {
        SortedMap<String, Double> kept = new TreeMap<>(exact);
        SortedSet<String> vary = new TreeSet<>(varying);
        before.exact.forEach((name, value) -> {
            if (!changed.contains(name) && vary.remove(name)) {
                kept.put(name, value);
            }
        });
        return new Counts(kept, vary, meanBytes);
    }

    /** Returns true if the mean has grown by more than the exact bytes explain. Both need a mean. */
    boolean hasMoreBurstsThan(Counts before) {
        return meanBytes.orElseThrow() - steady() > before.highestMean() - before.steady();
    }

    double steady() {
        return exact.getOrDefault(AllocatedBytes.NAME, 0.0);
    }

    private double highestMean() {
        double mean = meanBytes.orElseThrow();
        return mean + Math.max(0, mean - steady()) + Math.max(MIN_BYTES, MIN_SHARE * steady());
    }

    /** Returns these counts without the allocated bytes, which are either ignored or missing. */
    Counts withoutBytes(boolean ignored) {
        SortedMap<String, Double> others = new TreeMap<>(exact);
        others.remove(AllocatedBytes.NAME);
        SortedSet<String> vary = new TreeSet<>(varying);
        vary.add(AllocatedBytes.NAME);
        vary.removeIf(name -> !ignored && name.equals(AllocatedBytes.NAME));
        return new Counts(others, vary);
    }

    private static boolean differs(String name, double one, double other, double margin) {
        double apart = Math.abs(one - other);
        return name.equals(AllocatedBytes.NAME)
                ? apart > AllocatedBytes.LEAST && apart > margin * Math.min(one, other)
                : apart != 0;
    }
}
