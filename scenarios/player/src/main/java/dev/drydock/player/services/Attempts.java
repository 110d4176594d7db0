package dev.drydock.player.services;

import dev.drydock.engine.balance.ServiceWitness.Connecting;
import dev.drydock.protocol.balance.Ended;
import java.util.Arrays;

/** The attempts of all requests in columns, one row for each decision of a balancer, in order. Times are -1 if unknown. */
final class Attempts {
    private static final int FIRST_CAPACITY = 1 << 10;

    private int count;
    private int[] before = new int[FIRST_CAPACITY];
    private int[] lane = new int[FIRST_CAPACITY];
    private int[] why = new int[FIRST_CAPACITY];
    private int[] looked = new int[FIRST_CAPACITY];
    private int[] firstLook = new int[FIRST_CAPACITY + 1];
    private long[] sent = new long[FIRST_CAPACITY];
    private long[] reached = new long[FIRST_CAPACITY];
    private long[] waited = new long[FIRST_CAPACITY];
    private long[] left = new long[FIRST_CAPACITY];
    private long[] ended = new long[FIRST_CAPACITY];
    private long[] connected = new long[FIRST_CAPACITY];
    private Connecting[] connecting = new Connecting[FIRST_CAPACITY];
    private Ended[] served = new Ended[FIRST_CAPACITY];
    private Ended[] how = new Ended[FIRST_CAPACITY];

    /**
     * Adds an attempt.
     *
     * @param previous the request's attempt before; -1 for the first
     * @param to the lane of its server; -1 if there was none
     * @param reason number of the policy's words
     * @param considered number of servers that the policy looked at
     * @param looksSoFar where the looks after those of this attempt begin
     */
    int add(long now, int previous, int to, int reason, int considered, int looksSoFar) {
        if (count == sent.length) {
            grow(2 * count);
        }
        before[count] = previous;
        lane[count] = to;
        why[count] = reason;
        looked[count] = considered;
        firstLook[count + 1] = looksSoFar;
        sent[count] = now;
        connected[count] = now;
        reached[count] = -1;
        left[count] = -1;
        ended[count] = -1;
        return count++;
    }

    private void grow(int capacity) {
        before = Arrays.copyOf(before, capacity);
        lane = Arrays.copyOf(lane, capacity);
        why = Arrays.copyOf(why, capacity);
        looked = Arrays.copyOf(looked, capacity);
        firstLook = Arrays.copyOf(firstLook, capacity + 1);
        sent = Arrays.copyOf(sent, capacity);
        reached = Arrays.copyOf(reached, capacity);
        waited = Arrays.copyOf(waited, capacity);
        left = Arrays.copyOf(left, capacity);
        ended = Arrays.copyOf(ended, capacity);
        connected = Arrays.copyOf(connected, capacity);
        connecting = Arrays.copyOf(connecting, capacity);
        served = Arrays.copyOf(served, capacity);
        how = Arrays.copyOf(how, capacity);
    }

    /** Notes what happened between an attempt and its connection, and the lane of its server; -1 if it has none. */
    void connect(int row, long now, Connecting what, int to) {
        connecting[row] = what;
        connected[row] = what == Connecting.SENT ? now : connected[row];
        lane[row] = to;
    }

    /** Replaces the number of the words for its choice. */
    void explain(int row, int reason) {
        why[row] = reason;
    }

    /** Returns what last happened between it and its connection; null if nothing did. */
    Connecting connecting(int row) {
        return connecting[row];
    }

    /** Returns how long it waited for the connection that it got; 0 if it got none. */
    long waitedToConnect(int row) {
        return connected[row] - sent[row];
    }

    void serve(int row, long now, Ended as, long arrivedAt, long waitedNanos) {
        reached[row] = arrivedAt;
        waited[row] = waitedNanos;
        left[row] = now;
        served[row] = as;
    }

    void end(int row, long now, Ended as) {
        if (how[row] == null) {
            ended[row] = now;
            how[row] = as;
        }
    }

    int count() {
        return count;
    }

    int before(int row) {
        return before[row];
    }

    int lane(int row) {
        return lane[row];
    }

    int why(int row) {
        return why[row];
    }

    /** Returns the number of servers that the policy looked at, of which not all may be recorded. */
    int looked(int row) {
        return looked[row];
    }

    int firstLook(int row) {
        return firstLook[row];
    }

    long sent(int row) {
        return sent[row];
    }

    /** Returns when it reached its server; known once the server has answered. */
    long reached(int row) {
        return reached[row];
    }

    /** Returns how long it waited at its server; only if {@link #reached} is known. */
    long waited(int row) {
        return waited[row];
    }

    /** Returns when its server answered, even if the balancer no longer waited. */
    long left(int row) {
        return left[row];
    }

    /** Returns the answer of its server; null if there is none. */
    Ended served(int row) {
        return served[row];
    }

    /** Returns when the balancer got the answer or gave up. */
    long ended(int row) {
        return ended[row];
    }

    /** Returns its outcome for the balancer; null if it is still under way. */
    Ended how(int row) {
        return how[row];
    }
}
