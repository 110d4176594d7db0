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
 * more, so only the lowest turn of a fork counts.
 */
final class ForkBytes {
    /** From this many forks on, the lowest ones are ignored too if they are unusual. */
    private static final int MANY = 10;

    private static final Comparator<ProcessTurn> BY_BYTES = Comparator.comparingDouble(ProcessTurn::bytes);

    private final double margin;
    private final List<Fork> forks = new ArrayList<>();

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
        forks.sort(Comparator.comparingDouble(Fork::bytes));
    }

    boolean isEmpty() {
        return forks.isEmpty();
    }

    double low() {
        return bytes(0);
    }

    /** Returns the part of the lowest bytes that may be JMH's own. */
    double ofJmh() {
        return forks.getFirst().ofJmh();
    }

    /**
     * Returns the lowest bytes, or those of the middle fork if only unusual forks were lower. A history would take those for a step,
     * and the next comparison for its baseline.
     *
     * @param expected chooses between two middle forks
     */
    double withoutLuck(double expected) {
        double middle = Math.clamp(expected, bytes((forks.size() - 1) / 2), bytes(forks.size() / 2));
        return isApart(middle - low(), low()) ? middle : low();
    }

    /** Returns the range of the forks. If the middle ones agree, higher forks were cold and lower ones lucky. */
    ValueRange usual() {
        return middleAgrees(0)
                ? new ValueRange(forks.size() < MANY ? low() : middle().low(), middle().high())
                : new ValueRange(low(), bytes(forks.size() - 1));
    }

    /** Returns the range without the lowest and the highest fifth. */
    ValueRange middle() {
        int fifth = forks.size() / 5;
        return new ValueRange(bytes(fifth), bytes(forks.size() - 1 - fifth));
    }

    /** Returns true if the middle forks differ by no more than chance and these bytes. */
    boolean middleAgrees(double allowance) {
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
