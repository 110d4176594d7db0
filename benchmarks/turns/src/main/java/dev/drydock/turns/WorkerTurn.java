package dev.drydock.turns;

import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.openjdk.jmh.results.BenchmarkTaskResult;
import org.openjdk.jmh.results.Result;

/**
 * What one of JMH's workers did in a turn. JMH reports only totals, which mix the methods of a group and the speeds of threads.
 * {@code drydock bench} adds calls of this class to its copy of the code that JMH generates.
 *
 * <p>With a batch size, an operation is a whole batch, and a turn may end in the middle of one. JMH's score includes that part, but
 * its number of operations does not, so this class does the rounding.
 */
public final class WorkerTurn {
    private static final ThreadLocal<WorkerTurn> CURRENT = ThreadLocal.withInitial(WorkerTurn::new);
    private static final Queue<WorkerTurn> DONE = new ConcurrentLinkedQueue<>();

    /** The parts of an operation that were rounded off. */
    double restOfAll;

    double restOfMeasured;

    /** Those of {@link LoopBytes}. */
    long bytes;

    private BenchmarkTaskResult task;

    private WorkerTurn() {}

    /** Rounds down JMH's field of this name. */
    public static long allOps(double operations) {
        CURRENT.get().restOfAll = operations % 1;
        return (long) operations;
    }

    /** Rounds down JMH's field of this name. */
    public static long measuredOps(double operations) {
        CURRENT.get().restOfMeasured = operations % 1;
        return (long) operations;
    }

    /** Called with the object to which the worker is about to add its results. */
    public static void done(BenchmarkTaskResult task) {
        WorkerTurn own = CURRENT.get();
        CURRENT.remove();
        own.task = task;
        own.bytes = LoopBytes.ofLastLoop();
        DONE.add(own);
    }

    /** Returns the workers of the turn that has just ended, and forgets them. */
    static List<WorkerTurn> take() {
        List<WorkerTurn> all = List.copyOf(DONE);
        DONE.clear();
        return all;
    }

    /** Returns its operations, including those with which it waited for other workers. */
    double all() {
        return (double) task.getAllOps() + restOfAll;
    }

    double measured() {
        return (double) task.getMeasuredOps() + restOfMeasured;
    }

    @SuppressWarnings("rawtypes") // As JMH declares them.
    Collection<Result> results() {
        return task.getResults();
    }
}
