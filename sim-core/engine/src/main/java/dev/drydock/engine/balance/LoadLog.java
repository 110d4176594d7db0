package dev.drydock.engine.balance;

import dev.drydock.protocol.balance.LoadChanges;
import java.util.function.IntPredicate;

/** The latest changes of servers' loads, in a ring. */
public final class LoadLog implements LoadChanges {
    private static final int LEAST_CAPACITY = 1 << 10;

    private final int[] ring;
    private final IntPredicate working;
    private long count;
    private double pace;

    /**
     * Creates an empty log.
     *
     * @param servers their number; a reader that is further behind can as well look at all of them
     * @param working returns true for the servers whose work may change with time
     */
    public LoadLog(int servers, IntPredicate working) {
        this.ring = new int[Math.max(LEAST_CAPACITY, 2 * Integer.highestOneBit(servers))];
        this.working = working;
    }

    /** Logs a change at a server. */
    public void add(int server) {
        ring[(int) count++ & (ring.length - 1)] = server;
    }

    /** Logs a server's new speed, with the most by which its work now falls in a nanosecond. */
    public void add(int server, double itsPace) {
        add(server);
        pace = Math.max(pace, itsPace);
    }

    @Override
    public long count() {
        return count;
    }

    @Override
    public long oldest() {
        return Math.max(0, count - ring.length);
    }

    @Override
    public int server(long change) {
        return ring[(int) change & (ring.length - 1)];
    }

    @Override
    public boolean isWorking(int server) {
        return working.test(server);
    }

    @Override
    public double pace() {
        return pace;
    }
}
