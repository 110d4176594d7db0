package dev.drydock.balance.health;

import dev.drydock.protocol.balance.Servers.Server;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Start times of servers, and the weights that slow start derives from them. */
final class Starts {
    private final SlowStart options;
    private final long windowNanos;
    /** Servers that have been listed and healthy since before the trial. */
    private final BitSet running = new BitSet();

    private long[] since = {};
    private boolean[] started = {};
    private long latest;
    private boolean any;
    private boolean growing;

    Starts(SlowStart options) {
        this.options = options;
        this.windowNanos = options.window().toNanos();
    }

    void reserve(int servers) {
        int size = Math.max(servers, since.length);
        since = Arrays.copyOf(since, size);
        started = Arrays.copyOf(started, size);
    }

    /** Sets whether a server is exempt from slow start, because it has been running since before the trial. */
    void running(int server, boolean is) {
        running.set(server, is);
    }

    void begin(int server, long now) {
        if (running.get(server)) {
            return;
        }
        since[server] = now;
        started[server] = true;
        latest = now;
        any = true;
        growing = true;
    }

    /** Forgets a server that is not listed any longer. */
    void forget(int server) {
        started[server] = false;
        running.clear(server);
    }

    /** True if weights have changed since the previous call, or may have. */
    boolean grow(long now) {
        boolean grew = growing;
        growing = any && now - latest < windowNanos;
        return grew;
    }

    /** Returns the servers with their current weights. */
    List<Server> weighted(List<Server> all, long now) {
        List<Server> weighted = new ArrayList<>(all.size());
        for (int number = 0; number < all.size(); number++) {
            Server server = all.get(number);
            double factor = started[number] ? options.factorAfter(now - since[number]) : 1;
            // Keeps the weight above 0 if the product underflows.
            double weight = Math.max(Double.MIN_VALUE, server.weight() * factor);
            weighted.add(factor == 1 ? server : server.weighing(weight));
        }
        return weighted;
    }
}
