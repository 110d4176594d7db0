package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.stats.TrimmedMean;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The bytes that an operation of one build allocates in each fork, or in a saved result. Code that is not fully compiled allocates
 * more, so only the lowest turn of a fork counts. The bytes are settled once a clear majority of forks agrees: higher forks were then
 * cold, and lower ones lucky.
 *
 * <p>The mean of a fork, as in JMH's {@code gc.alloc.rate.norm}, also has the allocations that fall into few turns. It includes
 * those of cold code too, so it needs a wide margin.
 */
final class ForkBytes {
    /** The forks that agree must outnumber all others by this many. If a fifth are lucky, those get there once in 1,000 times. */
    static final int LEAD = 5;

    /** Forks that agree may still become the majority if they are one in this many: there are usual, lucky and cold ones. */
    private static final int KINDS = 3;

    /** A trimmed mean of fewer values drops none. */
    private static final int TRIMMED = 5;

    private final double margin;
    private final List<Double> forks = new ArrayList<>();
    private final List<Double> means = new ArrayList<>();

    /** The ranks of the lowest and the highest fork in the largest group that agrees. */
    private int first;

    private int last;

    /** @param margin the relative difference in bytes that may be chance */
    ForkBytes(double margin) {
        this.margin = margin;
    }

    /** Adds the measured turns of one side of a round, unless they have no bytes. */
    void add(List<ProcessTurn> round, int side, ToDoubleFunction<ProcessTurn> bytesOf) {
        List<ProcessTurn> turns = round.stream()
                .filter(turn -> !turn.warmup() && turn.side() == side)
                .toList();
        turns.stream()
                .mapToDouble(bytesOf)
                .filter(bytes -> bytes >= 0)
                .min()
                .ifPresent(lowest -> add(lowest, ProcessTurn.mean(turns, bytesOf)));
    }

    /** @param mean NaN if it is unknown */
    void add(double lowest, double mean) {
        if (Double.isFinite(mean)) {
            means.add(mean);
        }
        forks.add(lowest);
        forks.sort(null);
        first = 0;
        last = 0;
        for (int low = 0; low + last - first + 1 < forks.size(); low++) {
            for (int high = low + last - first + 1; high < forks.size() && agree(low, high); high++) {
                first = low;
                last = high;
            }
        }
    }

    private boolean agree(int low, int high) {
        return !isApart(bytes(high) - bytes(low), bytes(low));
    }

    private int agreeing() {
        return last - first + 1;
    }

    private boolean isSettled() {
        return agreeing() - (forks.size() - agreeing()) >= LEAD;
    }

    /** Returns true if further forks may settle the bytes. They will not if the forks scatter, instead of forming distinct groups. */
    boolean maySettle() {
        return !isSettled()
                && KINDS * agreeing() >= forks.size()
                && (first == 0 || !agree(first - 1, first))
                && (last == forks.size() - 1 || !agree(last, last + 1));
    }

    /** Returns true if there are several forks, and all agree. */
    boolean allAgree() {
        return forks.size() > 1 && agreeing() == forks.size();
    }

    /** Returns the mean or the lowest turn of each fork. */
    List<Double> each(boolean mean) {
        return List.copyOf(mean ? means : forks);
    }

    /** Returns the usual mean; NaN if there is none. Of forks that are too few to trim it takes the middle one, and of two the warm one. */
    double mean() {
        double[] sorted = means.stream().mapToDouble(mean -> mean).sorted().toArray();
        if (sorted.length >= TRIMMED) {
            return TrimmedMean.of(sorted).value();
        }
        return sorted.length == 0 ? Double.NaN : sorted[(sorted.length - 1) / 2];
    }

    boolean isEmpty() {
        return forks.isEmpty();
    }

    /** Returns the lowest bytes, except those of forks that are known to be lucky. */
    double low() {
        return bytes(isSettled() ? first : 0);
    }

    /**
     * Returns the lowest bytes, or those of the middle fork if only unusual forks were lower. A history would take those for a step,
     * and the next comparison for its baseline.
     *
     * @param expected chooses between two middle forks
     */
    double withoutLuck(double expected) {
        double middle = Math.clamp(expected, bytes((forks.size() - 1) / 2), bytes(forks.size() / 2));
        return !isSettled() && isApart(middle - low(), low()) ? middle : low();
    }

    /** Returns true if these bytes are clearly above those of all forks that are not known to be unusual. */
    boolean isBelow(double bytes) {
        double high = isSettled() || !varies() ? middle().high() : forks.getLast();
        return isApart(bytes - high, high);
    }

    /** Returns the range without unusual forks, and at least without the lowest and the highest fifth. */
    private ValueRange middle() {
        int fifth = forks.size() / 5;
        int top = forks.size() - 1 - fifth;
        return isSettled()
                ? new ValueRange(bytes(Math.max(first, fifth)), bytes(Math.min(last, top)))
                : new ValueRange(bytes(fifth), bytes(top));
    }

    /** Returns true if the middle forks differ by more than chance. */
    boolean varies() {
        ValueRange middle = middle();
        return isApart(middle.high() - middle.low(), middle.low());
    }

    /** Returns the share by which the middle forks differ; 0 if half of all have the same bytes, and the others are unusual. */
    double scatter() {
        int half = Math.min(forks.size(), Math.max(2, (forks.size() + 1) / 2));
        boolean same = IntStream.rangeClosed(0, forks.size() - half)
                .anyMatch(i -> bytes(i + half - 1) - bytes(i) < AllocatedBytes.LEAST);
        return same ? 0 : 1 - middle().low() / middle().high();
    }

    /** Returns true if a gap above these bytes is more than chance. */
    boolean isApart(double gap, double less) {
        return gap >= AllocatedBytes.LEAST && gap > margin * less;
    }

    private double bytes(int rank) {
        return forks.get(rank);
    }
}
