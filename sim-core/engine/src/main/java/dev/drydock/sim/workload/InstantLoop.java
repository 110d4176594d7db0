package dev.drydock.sim.workload;

import dev.drydock.protocol.InputException;
import java.util.Arrays;

/**
 * Detects a closed loop that keeps the clock from moving, because its requests take no time and its clients do not think.
 *
 * <p>Many requests at one instant are legal: clients may be refused several times before they reach a server that
 * works. They then leave the instant one by one. So requests are counted in blocks, each with several of every client, and
 * the loop is endless if a block has as many different clients as the one before.
 */
public final class InstantLoop {
    private static final long SMALLEST_BLOCK = 50_000;

    private final long blockSize;
    private final String arrivalsKey;
    private final String latencyKey;

    private long instant = -1;
    private long requests;
    private int block;
    /** By client: the last block in which it was counted. */
    private int[] counted = {};

    private int clients;
    private int clientsBefore;

    /**
     * Creates the detector of one loop.
     *
     * @param arrivalsKey the key of its arrivals
     * @param latencyKey the key that makes its requests take time
     */
    public InstantLoop(int clients, String arrivalsKey, String latencyKey) {
        this.blockSize = Math.max(SMALLEST_BLOCK, 4L * clients);
        this.arrivalsKey = arrivalsKey;
        this.latencyKey = latencyKey;
    }

    /**
     * Counts a request that a client starts.
     *
     * @throws InputException if the clock will not move again
     */
    public void starts(int client, long now) {
        if (now != instant) {
            instant = now;
            requests = 0;
        }
        if (++requests > blockSize) {
            count(client);
        }
    }

    /** Counts the different clients of each block but the first of an instant, which is rarely full. */
    private void count(int client) {
        if (requests % blockSize == 1) {
            clientsBefore = requests == blockSize + 1 ? Integer.MAX_VALUE : clients;
            clients = 0;
            block++;
        }
        if (client >= counted.length) {
            counted = Arrays.copyOf(counted, Math.max(client + 1, 2 * counted.length));
        }
        if (counted[client] != block) {
            counted[client] = block;
            clients++;
        }
        if (requests % blockSize == 0 && clients >= clientsBefore) {
            throw new InputException("a closed loop must take time, but its clients sent " + requests
                    + " requests while the clock stood still, because each was answered or refused at once: set "
                    + arrivalsKey + ".closed.think above 0s, such as 1ms (or " + latencyKey
                    + ", if the requests reach a server)");
        }
    }
}
