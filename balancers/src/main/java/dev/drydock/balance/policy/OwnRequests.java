package dev.drydock.balance.policy;

import dev.drydock.balance.metric.Outstanding;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Servers;

/** One balancer's outstanding requests at each server, that is, sent and not yet ended. */
public final class OwnRequests {
    private Servers servers = Servers.alike(0);
    private int[] held = {};
    private int total;

    /** Sets the current servers; requests outstanding at servers that are gone stay counted. */
    public void servers(Servers among) {
        servers = among;
        if (among.limit() > held.length) {
            int[] longer = new int[among.limit()];
            System.arraycopy(held, 0, longer, 0, held.length);
            held = longer;
        }
        total = 0;
        for (int index = 0; index < among.count(); index++) {
            total += held[among.at(index)];
        }
    }

    public void started(int server) {
        held[server]++;
        total += servers.contains(server) ? 1 : 0;
    }

    public void finished(int server) {
        held[server]--;
        total -= servers.contains(server) ? 1 : 0;
    }

    /** Returns the number of requests outstanding at a server. */
    public int at(int server) {
        return held[server];
    }

    /** Shows people who watch a choice the number of requests outstanding at a server. */
    public void show(int server, Context context) {
        context.looksAt(server, held[server], Outstanding.UNIT);
    }

    /** Returns the number of requests outstanding at all servers that may be chosen. */
    public int total() {
        return total;
    }
}
