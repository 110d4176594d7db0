package dev.drydock.balance.policy;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.balance.Servers;

/** Draws d of the servers that may be chosen, uniformly or by weight, with or without replacement. */
final class Choices {
    private final boolean replacement;
    private final int d;

    /** All servers in any order; the first ones are the last that were drawn. */
    private final int[] order;

    private boolean shuffled;

    private final Servers servers;
    private final boolean weighted;
    private final AliasTable table;
    /** All servers with equal load, so that only weights count. */
    private final Tournament left = new Tournament();

    /**
     * @param byWeight true to draw in proportion to the weights
     */
    Choices(int d, boolean replacement, Servers servers, boolean byWeight) {
        this.d = replacement ? d : Math.min(d, servers.count());
        this.replacement = replacement;
        this.servers = servers;
        this.order = new int[servers.count()];
        boolean differ = false;
        for (int i = 0; i < order.length; i++) {
            order[i] = servers.at(i);
            differ |= servers.weight(order[i]) != servers.weight(order[0]);
        }
        this.weighted = byWeight && differ;
        this.table = weighted ? new AliasTable(servers) : null;
        if (weighted && !replacement && d > 2) {
            left.begin(servers.limit());
            for (int server : order) {
                putBack(server);
            }
        }
    }

    private void putBack(int server) {
        left.set(server, 0, servers.weight(server));
    }

    /** Returns the largest possible number of draws. */
    int most() {
        return d;
    }

    /**
     * Draws servers into the start of an array.
     *
     * @param avoid a server that must not be drawn; there must be another
     * @return the number drawn: fewer than d only if there are no more
     */
    int draw(int avoid, Randomness random, int[] drawn) {
        if (weighted) {
            return replacement || d <= 2 ? fewByWeight(avoid, random, drawn) : manyByWeight(avoid, random, drawn);
        }
        if (replacement) {
            return independent(avoid, random, drawn);
        }
        return d == 2 && avoid < 0 ? pair(random, drawn) : distinct(avoid, random, drawn);
    }

    private int fewByWeight(int avoid, Randomness random, int[] drawn) {
        int most = replacement ? d : Math.min(d, servers.contains(avoid) ? order.length - 1 : order.length);
        for (int count = 0; count < most; count++) {
            drawn[count] = table.draw(avoid, replacement || count == 0 ? -1 : drawn[0], random);
        }
        return most;
    }

    /** Removes each server when it is drawn, and restores all afterwards. */
    private int manyByWeight(int avoid, Randomness random, int[] drawn) {
        boolean avoids = servers.contains(avoid);
        if (avoids) {
            left.remove(avoid);
        }
        int most = Math.min(d, avoids ? order.length - 1 : order.length);
        for (int count = 0; count < most; count++) {
            drawn[count] = left.choose(random);
            left.remove(drawn[count]);
        }
        for (int i = 0; i < most; i++) {
            putBack(drawn[i]);
        }
        if (avoids) {
            putBack(avoid);
        }
        return most;
    }

    /** Draws the second among all but the first: the servers after it move up by one. */
    private int pair(Randomness random, int[] drawn) {
        int first = random.nextInt(order.length);
        int second = random.nextInt(order.length - 1);
        drawn[0] = at(first);
        drawn[1] = at(second < first ? second : second + 1);
        return 2;
    }

    /** Returns an element of {@link #order}, without reading that large array if possible. */
    private int at(int index) {
        return shuffled ? order[index] : servers.at(index);
    }

    private int independent(int avoid, Randomness random, int[] drawn) {
        int count = 0;
        while (count < d) {
            int server = at(random.nextInt(order.length));
            if (server != avoid) {
                drawn[count++] = server;
            }
        }
        return count;
    }

    /** The first steps of a Fisher-Yates shuffle, which are fair whatever the initial order. */
    private int distinct(int avoid, Randomness random, int[] drawn) {
        shuffled = true;
        int count = 0;
        for (int i = 0; i < order.length && count < d; i++) {
            int other = i + random.nextInt(order.length - i);
            int server = order[other];
            order[other] = order[i];
            order[i] = server;
            if (server != avoid) {
                drawn[count++] = server;
            }
        }
        return count;
    }
}
