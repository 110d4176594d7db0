package dev.drydock.scenario.data;

import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/** Finds pauses between arrivals that are too long for chance, as between two exports. */
public final class Pauses {
    /** The share of a recording above which its pauses get a note. */
    public static final double NOTED = 0.1;

    private Pauses() {}

    /** Returns the total length of such pauses between ascending times that start at 0. */
    public static double total(long[] at) {
        double usual = (double) at[at.length - 1] * (1 - FastMath.pow(1e-4, 1.0 / Math.max(0, at.length - 3)));
        return IntStream.range(1, at.length)
                .mapToDouble(i -> (double) (at[i] - at[i - 1]))
                .filter(pause -> pause > usual)
                .sum();
    }
}
