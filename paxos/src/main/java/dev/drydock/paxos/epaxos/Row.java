package dev.drydock.paxos.epaxos;

import java.util.Arrays;
import java.util.List;

/**
 * One replica's share of an {@link Interference}: its latest instances, and those that wait for execution. An immutable
 * value.
 */
final class Row {
    /** Number of {@link #marks}. */
    static final int MARKS = 6;

    private static final long[] NOTHING = new long[0];

    /** The row of a replica without instances. */
    static final Row NONE = new Row(0, 0, 0, 0, 0, 0, NOTHING);

    private final long latest;
    private final long latestSeq;
    private final long write;
    private final long writeSeq;
    private final long executed;
    private final long executedWrite;
    private final long[] awaiting;

    private Row(
            long latest,
            long latestSeq,
            long write,
            long writeSeq,
            long executed,
            long executedWrite,
            long[] awaiting) {
        this.latest = latest;
        this.latestSeq = latestSeq;
        this.write = write;
        this.writeSeq = writeSeq;
        this.executed = executed;
        this.executedWrite = executedWrite;
        this.awaiting = awaiting;
    }

    /** Rebuilds a row from its {@link #marks} and the instances that wait for execution. */
    static Row of(List<Long> marks, List<Long> awaiting) {
        return new Row(
                marks.get(0),
                marks.get(1),
                marks.get(2),
                marks.get(3),
                marks.get(4),
                marks.get(5),
                awaiting.stream().mapToLong(Long::longValue).toArray());
    }

    /** Returns all its numbers except {@link #awaiting}. */
    List<Long> marks() {
        return List.of(latest, latestSeq, write, writeSeq, executed, executedWrite);
    }

    /** The latest instance that interferes with a write, or with a read; 0 if there is none. */
    long latest(boolean withRead) {
        return withRead ? write : latest;
    }

    /** The {@code seq} of {@link #latest}. */
    long seq(boolean withRead) {
        return withRead ? writeSeq : latestSeq;
    }

    /** The latest executed instance that interferes with a write, or with a read; 0 if there is none. */
    long executed(boolean withRead) {
        return withRead ? executedWrite : executed;
    }

    /** The instances that wait for execution, ascending. Callers must not change the array. */
    long[] awaiting() {
        return awaiting;
    }

    /** The last instance, up to a number, that waits for execution; 0 if there is none. */
    long lastAwaiting(long upTo) {
        int found = Arrays.binarySearch(awaiting, upTo);
        int at = found >= 0 ? found : -found - 2;
        return at < 0 ? 0 : awaiting[at];
    }

    /** Returns this after an instance was seen, perhaps again with a higher {@code seq}. */
    Row afterSeeing(long number, long seq, boolean read) {
        return new Row(
                Math.max(latest, number),
                seqOfLater(latest, latestSeq, number, seq),
                read ? write : Math.max(write, number),
                read ? writeSeq : seqOfLater(write, writeSeq, number, seq),
                executed,
                executedWrite,
                with(number));
    }

    /** Returns this after an instance was executed. */
    Row afterExecuting(long number, boolean read) {
        return new Row(
                latest,
                latestSeq,
                write,
                writeSeq,
                Math.max(executed, number),
                read ? executedWrite : Math.max(executedWrite, number),
                without(number));
    }

    /** Returns this after an instance turned out to be a no-op. */
    Row afterNoOp(long number) {
        return new Row(latest, latestSeq, write, writeSeq, executed, executedWrite, without(number));
    }

    /** Returns what either has seen and executed, with this row's instances that wait for execution. */
    Row union(Row other) {
        return new Row(
                Math.max(latest, other.latest),
                seqOfLater(latest, latestSeq, other.latest, other.latestSeq),
                Math.max(write, other.write),
                seqOfLater(write, writeSeq, other.write, other.writeSeq),
                Math.max(executed, other.executed),
                Math.max(executedWrite, other.executedWrite),
                awaiting);
    }

    /** Returns the {@code seq} of the later of two instances; the greater one if they are the same instance. */
    private static long seqOfLater(long number, long seq, long otherNumber, long otherSeq) {
        if (number == otherNumber) {
            return Math.max(seq, otherSeq);
        }
        return number > otherNumber ? seq : otherSeq;
    }

    private long[] with(long number) {
        int found = Arrays.binarySearch(awaiting, number);
        if (found >= 0) {
            return awaiting;
        }
        int at = -found - 1;
        long[] grown = Arrays.copyOf(awaiting, awaiting.length + 1);
        System.arraycopy(awaiting, at, grown, at + 1, awaiting.length - at);
        grown[at] = number;
        return grown;
    }

    private long[] without(long number) {
        int at = Arrays.binarySearch(awaiting, number);
        if (at < 0) {
            return awaiting;
        }
        if (awaiting.length == 1) {
            return NOTHING;
        }
        long[] shrunk = Arrays.copyOfRange(awaiting, 1, awaiting.length);
        System.arraycopy(awaiting, 0, shrunk, 0, at);
        return shrunk;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Row that
                && latest == that.latest
                && latestSeq == that.latestSeq
                && write == that.write
                && writeSeq == that.writeSeq
                && executed == that.executed
                && executedWrite == that.executedWrite
                && Arrays.equals(awaiting, that.awaiting);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * (31 * latest + latestSeq) + executed);
    }
}
