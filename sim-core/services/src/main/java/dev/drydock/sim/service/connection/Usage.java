package dev.drydock.sim.service.connection;

import java.util.Arrays;

/**
 * What requests read and change of connections, by the rows of connections and jobs. It takes 32 bytes for each connection,
 * so that ten thousand fit into a processor's cache; most requests touch no {@link Connection}.
 */
final class Usage {
    /** Instead of the row of a connection. */
    static final int NONE = -1;

    private static final int TIMES = 2;
    private static final int OPENED = 0;
    private static final int HEARD = 1;

    private static final int NUMBERS = 4;
    private static final int SERVER = 0;
    private static final int STREAMS = 1;
    /** The list of its jobs. */
    private static final int JOBS = 2;
    /** Number of requests that it may still take; 0 unless it is open. */
    private static final int LEFT = 3;

    private final int mostStreams;
    private final int mostRequests;
    private final Rings jobs = new Rings();
    private long[] times = {};
    private int[] numbers = {};
    /** By job: the row of its connection plus one, or 0. */
    private int[] carriers = {};

    Usage(Rules rules) {
        this.mostStreams = rules.streams;
        this.mostRequests = rules.maxRequests;
    }

    /** Starts with a connection that has just been opened. */
    void open(int row, int server, long now) {
        if (row * TIMES >= times.length) {
            times = Arrays.copyOf(times, (2 * row + 16) * TIMES);
            numbers = Arrays.copyOf(numbers, (2 * row + 16) * NUMBERS);
        }
        times[row * TIMES + OPENED] = now;
        times[row * TIMES + HEARD] = now;
        numbers[row * NUMBERS + SERVER] = server;
        numbers[row * NUMBERS + STREAMS] = 0;
        numbers[row * NUMBERS + JOBS] = Rings.EMPTY;
        numbers[row * NUMBERS + LEFT] = mostRequests;
    }

    /** Lets a connection take no more jobs. */
    void stop(int row) {
        numbers[row * NUMBERS + LEFT] = 0;
    }

    /** Puts a job on a free connection. */
    void add(int row, int job) {
        if (job >= carriers.length) {
            carriers = Arrays.copyOf(carriers, 2 * job + 16);
        }
        carriers[job] = row + 1;
        int at = row * NUMBERS;
        numbers[at + JOBS] = jobs.add(numbers[at + JOBS], job);
        numbers[at + STREAMS]++;
        numbers[at + LEFT]--;
    }

    /** Takes a job off its connection. */
    void remove(int row, int job) {
        carriers[job] = 0;
        int at = row * NUMBERS;
        numbers[at + JOBS] = jobs.remove(numbers[at + JOBS], job);
        numbers[at + STREAMS]--;
    }

    /** Returns the row of a job's connection, or {@link #NONE}. */
    int carrier(int job) {
        return job < carriers.length ? carriers[job] - 1 : NONE;
    }

    /** Returns the number of jobs on all connections. */
    long carried() {
        return Arrays.stream(carriers).filter(carrier -> carrier > 0).count();
    }

    /** Returns the rows of the jobs on a connection. */
    int[] jobs(int row) {
        int[] all = new int[streams(row)];
        for (int i = 0; i < all.length; i++) {
            all[i] = i == 0 ? numbers[row * NUMBERS + JOBS] : jobs.next(all[i - 1]);
        }
        return all;
    }

    /** Returns true if a connection can take another job. */
    boolean isFree(int row) {
        return !isSpent(row) && streams(row) < mostStreams;
    }

    /** Returns true if a connection will never take another job. */
    boolean isSpent(int row) {
        return numbers[row * NUMBERS + LEFT] == 0;
    }

    /** Returns true if a connection has taken a job, or was stopped. */
    boolean wasUsed(int row) {
        return numbers[row * NUMBERS + LEFT] < mostRequests;
    }

    int streams(int row) {
        return numbers[row * NUMBERS + STREAMS];
    }

    int server(int row) {
        return numbers[row * NUMBERS + SERVER];
    }

    long opened(int row) {
        return times[row * TIMES + OPENED];
    }

    /** Returns when the last answer arrived on a connection; at first, when it was opened. */
    long heard(int row) {
        return times[row * TIMES + HEARD];
    }

    void heard(int row, long now) {
        times[row * TIMES + HEARD] = now;
    }
}
