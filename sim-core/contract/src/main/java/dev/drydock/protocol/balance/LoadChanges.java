package dev.drydock.protocol.balance;

/**
 * A log of the servers about which a {@link Context} has news, so that a policy can keep servers in order of their load
 * instead of looking at all of them for each request. Changes are numbered from 0.
 *
 * <p>Until a server is logged again, {@link Context#requestsAt} and {@link Context#speedOf} stay the same for it. So does
 * {@link Context#workAt}, unless it {@linkplain #isWorking is working}.
 */
public interface LoadChanges {

    /** Returns the number of changes so far. */
    long count();

    /** Returns the number of the oldest change that is still known. */
    long oldest();

    /**
     * Returns the server of a change.
     *
     * @param change from {@link #oldest} to {@link #count} - 1
     */
    int server(long change);

    /** Returns true if the work at a server may change with time, before it is logged again. */
    boolean isWorking(int server);

    /**
     * Returns the most by which the work at any server falls in a nanosecond, apart from rounding. It never gets lower.
     */
    double pace();
}
