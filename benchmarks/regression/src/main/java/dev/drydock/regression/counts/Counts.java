package dev.drydock.regression.counts;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ProcessTurn;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
 */
public record Counts(SortedMap<String, Double> exact, SortedSet<String> varying, OptionalDouble meanBytes) {
    /** Name of {@link #meanBytes} among the counts that have changed. */
    public static final String MEAN_BYTES = "meanBytes";

    /** The mean has changed if what it has besides the exact bytes has doubled, and grown by this many and this share. */
    private static final double MIN_BYTES = 8;

    private static final double MIN_SHARE = 0.15;

    /** JMH allocates about this share of its bound, depending on the mode. */
    private static final double USUAL_OF_JMH = 0.75;

    /** A smaller share of that bound shows that something else has allocated. */
    private static final double LEAST_OF_JMH = 0.6;

    /** The sizes of objects are multiples of this. */
    private static final double ALIGNMENT = 8;

    public Counts {
        exact = Collections.unmodifiableSortedMap(new TreeMap<>(exact));
        varying = Collections.unmodifiableSortedSet(new TreeSet<>(varying));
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
     * @param expected the accepted bytes, if they are being checked
     */
    static Counts of(List<ProcessTurn> turns, List<ProcessTurn> longTurns, Optional<Double> expected) {
        Counts all = new Counts(new TreeMap<>(), new TreeSet<>());
        List<ProcessTurn> measured =
                turns.stream().filter(turn -> !turn.warmup()).toList();
        for (ProcessTurn turn : measured) {
            all = all.and(new Counts(new TreeMap<>(turn.counts()), new TreeSet<>()), 0);
        }
        SortedMap<String, Double> exact = new TreeMap<>(all.exact);
        Optional<ProcessTurn> lowest = lowest(measured);
        double ofJmh = lowest.map(turn -> ofJmh(turn, longTurns, expected) * (double) turn.operations())
                .orElse(0.0);
        ToDoubleFunction<ProcessTurn> own = turn -> Math.max(0, turn.bytes() - ofJmh / (double) turn.operations());
        lowest.map(turn -> turn.bytes() > 0 ? own.applyAsDouble(turn) : hidden(turn, longTurns, own, expected))
                .ifPresent(bytes -> exact.put(AllocatedBytes.NAME, (double) Math.round(bytes)));
        return new Counts(exact, all.varying, mean(longTurns, own));
    }

    private static Optional<ProcessTurn> lowest(List<ProcessTurn> turns) {
        return turns.stream().filter(turn -> turn.bytes() >= 0).min(Comparator.comparingDouble(ProcessTurn::bytes));
    }

    /**
     * Returns JMH's share of the bytes of an operation, which depends on the speed of the machine. JMH allocates the same in
     * a turn of any length, so a longer turn reveals how much. If bursts hide that, it may be anything up to its bound.
     */
    private static double ofJmh(ProcessTurn turn, List<ProcessTurn> longTurns, Optional<Double> expected) {
        if (turn.bytes() == 0) {
            return USUAL_OF_JMH * turn.bytesOfJmh();
        }
        double operations = (double) turn.operations();
        double most = Math.min(turn.bytes(), turn.bytesOfJmh());
        double assumed = expected.map(bytes -> turn.bytes() - bytes).orElse(USUAL_OF_JMH * turn.bytesOfJmh());
        return longer(turn, longTurns)
                .map(longer -> (turn.bytes() - longer.bytes()) / (1 - operations / (double) longer.operations()))
                .map(share -> Math.clamp(share < LEAST_OF_JMH * most ? assumed : share, 0, most))
                .orElse(0.0);
    }

    /**
     * Returns the bytes of a turn that reports none, because all may be JMH's. A faster machine would see them, and so does a longer
     * turn, unless it shows bursts instead.
     */
    private static double hidden(
            ProcessTurn turn,
            List<ProcessTurn> longTurns,
            ToDoubleFunction<ProcessTurn> own,
            Optional<Double> expected) {
        ProcessTurn longer = longer(turn, longTurns).orElse(turn);
        double most = Math.min(turn.bytesOfJmh(), Math.max(longer.bytes(), longer.bytesOfJmh()));
        double seen = ALIGNMENT * Math.rint(own.applyAsDouble(longer) / ALIGNMENT);
        return expected.filter(bytes -> bytes <= most)
                .orElse(seen <= (1 - LEAST_OF_JMH) * turn.bytesOfJmh() ? seen : 0);
    }

    private static Optional<ProcessTurn> longer(ProcessTurn turn, List<ProcessTurn> longTurns) {
        return lowest(longTurns.stream()
                .filter(other -> other.warmup() && other.operations() > turn.operations())
                .toList());
    }

    /** The turns of the warm-up are long, so they show rare costs. The highest is left out, with what happens only once. */
    private static OptionalDouble mean(List<ProcessTurn> turns, ToDoubleFunction<ProcessTurn> bytes) {
        List<ProcessTurn> used = turns.stream()
                .filter(ProcessTurn::warmup)
                .skip(1)
                .sorted(Comparator.comparingDouble(ProcessTurn::bytes).reversed())
                .skip(1)
                .toList();
        double mean = ProcessTurn.mean(used, bytes);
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

    private double steady() {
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
