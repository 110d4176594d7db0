package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.Comparator;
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

    /** Of turns that report 0 bytes, the one with the most operations can hide the fewest. */
    private static final Comparator<ProcessTurn> BY_BYTES =
            Comparator.comparingDouble(ProcessTurn::bytes).thenComparingDouble(ProcessTurn::bytesOfJmh);

    private final double margin;
    private final List<Fork> forks = new ArrayList<>();

    /** The ranks of the lowest and the highest fork in the largest group that agrees. */
    private int first;

    private int last;

    /** @param ofJmh the part of the bytes that may be JMH's own */
    private record Fork(double bytes, double ofJmh) {}

    /** @param margin the relative difference in bytes that may be chance */
    ForkBytes(double margin) {
        this.margin = margin;
    }

    /** Adds a fork's measured turns, unless they have no bytes. */
    void add(Stream<ProcessTurn> turns) {
        turns.filter(turn -> turn.bytes() >= 0)
                .min(BY_BYTES)
                .ifPresent(lowest -> add(lowest.bytes(), lowest.bytesOfJmh()));
    }

    void add(double bytes, double ofJmh) {
        forks.add(new Fork(bytes, ofJmh));
        forks.sort(Comparator.comparingDouble(Fork::bytes).thenComparingDouble(Fork::ofJmh));
        first = 0;
        last = 0;
        for (int low = 0; low + last - first + 1 < forks.size(); low++) {
            for (int high = low + last - first + 1; high < forks.size() && agree(low, high); high++) {
                first = low;
                last = high;
            }
        }
    }

    /** A slower fork divides JMH's own bytes among fewer operations. */
    private boolean agree(int low, int high) {
        double ofJmh = Math.max(0, forks.get(high).ofJmh() - forks.get(low).ofJmh());
        return !isApart(bytes(high) - bytes(low) - ofJmh, bytes(low));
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
        return forks.stream().map(Fork::bytes).toList();
    }

    boolean isEmpty() {
        return forks.isEmpty();
    }

    /** Returns the lowest bytes, except those of forks that are known to be lucky. */
    double low() {
        return lowest().bytes();
    }

    /** Returns the part of those bytes that may be JMH's own. */
    double ofJmh() {
        return lowest().ofJmh();
    }

    private Fork lowest() {
        return forks.get(isSettled() ? first : 0);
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
        return new ValueRange(low(), isSettled() || middleAgrees(0) ? middle().high() : bytes(forks.size() - 1));
    }

    /** Returns the range without unusual forks, and at least without the lowest and the highest fifth. */
    private ValueRange middle() {
        int fifth = forks.size() / 5;
        int top = forks.size() - 1 - fifth;
        return isSettled()
                ? new ValueRange(bytes(Math.max(first, fifth)), bytes(Math.min(last, top)))
                : new ValueRange(bytes(fifth), bytes(top));
    }

    /** Returns true if the middle forks differ by no more than chance and these bytes. */
    private boolean middleAgrees(double allowance) {
        ValueRange middle = middle();
        return !isApart(middle.high() - middle.low() - allowance, middle.low());
    }

    /** Returns true if the middle forks differ by more than JMH's own bytes. */
    boolean varies() {
        return !middleAgrees(ofJmh());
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
        return forks.get(rank).bytes();
    }
}
