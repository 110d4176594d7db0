package dev.drydock.turns;

import java.util.concurrent.atomic.DoubleAdder;
import org.openjdk.jmh.results.IterationResultMetaData;

/**
 * The operations of a turn. With a batch size, an operation is a whole batch, and a turn may end in the middle of one. JMH's score
 * includes that part, but its number of operations does not. {@code drydock bench} therefore lets this class do the rounding in its
 * copy of the code that JMH generates.
 */
public final class Operations {
    private static final DoubleAdder REST_OF_ALL = new DoubleAdder();
    private static final DoubleAdder REST_OF_MEASURED = new DoubleAdder();

    /** Including those with which workers wait for each other. */
    final double all;

    final double measured;

    private final int batch;

    Operations(IterationResultMetaData done, int batch) {
        this.all = (double) done.getAllOps() + REST_OF_ALL.sum();
        this.measured = (double) done.getMeasuredOps() + REST_OF_MEASURED.sum();
        this.batch = batch;
    }

    /** Starts to count for a turn. */
    static void reset() {
        REST_OF_ALL.reset();
        REST_OF_MEASURED.reset();
    }

    /** Rounds down JMH's field of this name. */
    public static long allOps(double operations) {
        REST_OF_ALL.add(operations % 1);
        return (long) operations;
    }

    /** Rounds down JMH's field of this name. */
    public static long measuredOps(double operations) {
        REST_OF_MEASURED.add(operations % 1);
        LoopBytes.divideAmong(operations);
        return (long) operations;
    }

    /** Divides an amount among all operations. */
    double ofEach(double amount) {
        return divided(amount, all);
    }

    /** Divides an amount among the measured operations; NaN if there are none. */
    double ofEachMeasured(double amount) {
        return measured == 0 ? Double.NaN : divided(amount, measured);
    }

    /** Divides by a whole number, so that an exact count is the same in every turn. */
    private double divided(double amount, double operations) {
        return amount * batch / Math.rint(operations * batch);
    }
}
