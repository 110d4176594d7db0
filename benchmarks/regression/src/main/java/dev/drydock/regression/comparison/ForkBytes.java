package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The bytes that an operation of one build allocates in each fork, or in a saved result. Code that is not fully compiled allocates
 * more, so only the lowest turn of a fork counts. The bytes are settled once a clear majority of forks agrees: higher forks were then
 * cold, and lower ones lucky.
 */
final class ForkBytes {
    /** The forks that agree must outnumber all others by this many. If a fifth are lucky, those get there once in 1,000 times. */
    static final int LEAD = 5;

    /** Forks that agree may still become the majority if they are one in this many: there are usual, lucky and cold ones. */
    private static final int KINDS = 3;

    private final double margin;
    private final List<Double> forks = new ArrayList<>();

    /** The ranks of the lowest and the highest fork in the largest group that agrees. */
    private int first;

    private int last;

    /** @param margin the relative difference in bytes that may be chance */
    ForkBytes(double margin) {
        this.margin = margin;
    }

    /** Adds a fork's measured turns, unless they have no bytes. */
    void add(Stream<ProcessTurn> turns) {
        turns.mapToDouble(ProcessTurn::bytes).filter(bytes -> bytes >= 0).min().ifPresent(this::add);
    }

    void add(double bytes) {
        forks.add(bytes);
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

    /** Returns the bytes of each fork. */
    List<Double> each() {
        return List.copyOf(forks);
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

    /** Returns the range of the forks, without those that are known to be unusual. */
    ValueRange usual() {
        return new ValueRange(low(), isSettled() || !varies() ? middle().high() : bytes(forks.size() - 1));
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
