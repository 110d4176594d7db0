package dev.drydock.turns;

/**
 * Groups turns into iterations of the length that the benchmark's author chose. For JMH each turn is an iteration. If the
 * fixtures of an iteration ran that often, they would reset the state before costs that build up could show, such as the
 * flush of a full buffer. {@code drydock bench} therefore makes their calls depend on this class.
 */
public final class OwnIterations {
    private static long lengthNanos;

    /** Working time of the earlier turns of this iteration. */
    private static long usedNanos;

    private static long workBegan;
    private static boolean begins;
    private static boolean mustEnd;

    /** Whether the iteration ends with this turn; null until a thread asks, so that all get the same answer. */
    private static Boolean ends = true;

    private OwnIterations() {}

    /**
     * Starts a turn.
     *
     * @param length of an iteration in nanoseconds; with 0, each turn is one
     * @param last whether this is the last turn of the warm-up or of the measurement
     */
    static synchronized void beginTurn(long length, boolean last) {
        lengthNanos = length;
        begins = ends;
        if (begins) {
            usedNanos = 0;
        }
        ends = null;
        mustEnd = last;
        workBegins();
    }

    /** Called after the fixtures that precede the operations, whose time is not that of the iteration. */
    public static synchronized void workBegins() {
        workBegan = System.nanoTime();
    }

    /** Returns true if this turn is the first of an iteration. */
    public static synchronized boolean beginsNow() {
        return begins;
    }

    /** Returns true if this turn, whose operations are done, is the last of an iteration: another would not fit. */
    public static synchronized boolean endsNow() {
        if (ends == null) {
            long turn = System.nanoTime() - workBegan;
            usedNanos += turn;
            ends = mustEnd || usedNanos + turn >= lengthNanos;
        }
        return ends;
    }
}
