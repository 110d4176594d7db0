package dev.drydock.turns;

import java.util.List;
import org.openjdk.jmh.results.IterationResultMetaData;

/** The operations of a turn, with the parts of batches that each {@link WorkerTurn} has rounded off. */
final class Operations {
    /** Including those with which workers wait for each other. */
    final double all;

    final double measured;

    private final int batch;
    private final int measuredBatch;

    /** @param measuredBatch the batch size of the measurement; the warm-up has one of its own */
    Operations(IterationResultMetaData done, List<WorkerTurn> workers, int batch, int measuredBatch) {
        this.all = (double) done.getAllOps()
                + workers.stream().mapToDouble(each -> each.restOfAll).sum();
        this.measured = (double) done.getMeasuredOps()
                + workers.stream().mapToDouble(each -> each.restOfMeasured).sum();
        this.batch = batch;
        this.measuredBatch = measuredBatch;
    }

    /** Divides a time among all operations. */
    double ofEach(double nanos) {
        return nanos / all;
    }

    /**
     * Divides a count among some operations of this turn, and returns that of an operation of the measurement; NaN if there are none.
     * The divisor is a whole number, so that an exact count is the same in every turn.
     */
    double count(double amount, double operations) {
        return operations == 0 ? Double.NaN : amount * measuredBatch / Math.rint(operations * batch);
    }
}
