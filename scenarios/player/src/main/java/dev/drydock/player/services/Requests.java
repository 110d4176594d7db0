package dev.drydock.player.services;

import dev.drydock.protocol.balance.Ended;
import java.util.Arrays;

/** The requests of all services in columns, one row for each, in the order of arrival. */
final class Requests {
    private static final int FIRST_CAPACITY = 1 << 10;

    private int count;
    private long[] arrived = new long[FIRST_CAPACITY];
    private long[] over = new long[FIRST_CAPACITY];
    private short[] service = new short[FIRST_CAPACITY];
    private int[] balancer = new int[FIRST_CAPACITY];
    private int[] lastAttempt = new int[FIRST_CAPACITY];
    private Ended[] how = new Ended[FIRST_CAPACITY];

    int add(long now, int toService, int toBalancer) {
        if (count == arrived.length) {
            int capacity = 2 * count;
            arrived = Arrays.copyOf(arrived, capacity);
            over = Arrays.copyOf(over, capacity);
            service = Arrays.copyOf(service, capacity);
            balancer = Arrays.copyOf(balancer, capacity);
            lastAttempt = Arrays.copyOf(lastAttempt, capacity);
            how = Arrays.copyOf(how, capacity);
        }
        arrived[count] = now;
        over[count] = -1;
        service[count] = (short) toService;
        balancer[count] = toBalancer;
        lastAttempt[count] = -1;
        return count++;
    }

    void end(int row, long now, Ended ended) {
        over[row] = now;
        how[row] = ended;
    }

    void lastAttempt(int row, int attempt) {
        lastAttempt[row] = attempt;
    }

    int count() {
        return count;
    }

    long arrived(int row) {
        return arrived[row];
    }

    /** Returns the time of the answer to the caller; -1 if there is none. */
    long over(int row) {
        return over[row];
    }

    int service(int row) {
        return service[row];
    }

    /** Returns the balancer's number in its service, from 0. */
    int balancer(int row) {
        return balancer[row];
    }

    /** Returns the row of the latest attempt, which links to the one before; -1 if there is none. */
    int lastAttempt(int row) {
        return lastAttempt[row];
    }

    /** Returns the outcome; null if there is none yet. */
    Ended how(int row) {
        return how[row];
    }

    /** Returns the time from arrival to answer; -1 if there is no answer. */
    long latency(int row) {
        return over[row] < 0 ? -1 : over[row] - arrived[row];
    }

    /** Returns the number of requests that had arrived by a time, including those that arrive then. */
    int by(long time) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (arrived[middle] <= time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
