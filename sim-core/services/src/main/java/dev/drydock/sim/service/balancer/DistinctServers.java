package dev.drydock.sim.service.balancer;

import dev.drydock.protocol.balance.Servers;
import dev.drydock.sim.random.RandomStream;
import java.util.Arrays;

/** Sends related requests to different servers: if the policy picks a server again, another one is drawn. */
public final class DistinctServers {
    /** By server: number of the last group that used it. */
    private long[] asked = {};

    private long group;

    /** Starts a new group of related requests. */
    public void next() {
        group++;
    }

    /**
     * Returns the server to use instead of the one that the policy picked, which may be the same; -1 if none is left.
     */
    int instead(int picked, Servers among, RandomStream random) {
        if (asked.length < among.limit()) {
            asked = Arrays.copyOf(asked, among.limit());
        }
        int server = asked[picked] == group ? another(among, random) : picked;
        if (server >= 0) {
            asked[server] = group;
        }
        return server;
    }

    /** Draws a server that the group has not used, with equal probability; -1 if there is none. */
    private int another(Servers among, RandomStream random) {
        int left = 0;
        for (int i = 0; i < among.count(); i++) {
            if (asked[among.at(i)] != group) {
                left++;
            }
        }
        int skip = left == 0 ? 0 : random.nextInt(left);
        for (int i = 0; i < among.count(); i++) {
            if (asked[among.at(i)] != group && skip-- == 0) {
                return among.at(i);
            }
        }
        return -1;
    }
}
