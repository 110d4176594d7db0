package dev.drydock.protocol.balance;

import java.util.Arrays;

/** The servers to which a request has been sent, in order. */
public final class TriedServers {
    private int[] servers = {};
    private int count;

    /** Removes all servers, so that the object can be reused for the next request. */
    public void clear() {
        count = 0;
    }

    /** Adds the server to which the request is being sent. */
    public void add(int server) {
        if (count == servers.length) {
            servers = Arrays.copyOf(servers, count + 2);
        }
        servers[count++] = server;
    }

    /** Returns the server that was tried last; {@link Policy#NOBODY} if there is none. */
    public int last() {
        return count == 0 ? Policy.NOBODY : servers[count - 1];
    }

    /** Returns true if the request was sent to this server. */
    public boolean contains(int server) {
        for (int i = 0; i < count; i++) {
            if (servers[i] == server) {
                return true;
            }
        }
        return false;
    }
}
