package dev.drydock.balance.policy.subset;

import dev.drydock.balance.policy.OwnRequests;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;

/**
 * How to choose within a subset. Loads are this balancer's own outstanding requests divided by the server's share of
 * the subset, so that a server with half a share should hold half as many (Finagle, {@code WeightedP2CPick}).
 */
public enum Choice {
    /** A random server, in proportion to the shares. */
    RANDOM,
    /** The less loaded of two different random servers, drawn in proportion to the shares; the first of equals. */
    TWO_CHOICES,
    /** The least loaded server; of equals, a random one in proportion to the shares. */
    LEAST_OUTSTANDING;

    /**
     * Returns a server of the subset: the one that the request avoids only if there is no other, and {@code NOBODY} if
     * the subset is empty.
     *
     * @param name of the subset, for people who watch choices
     */
    int pick(Subset among, Request request, Context context, OwnRequests held, String name) {
        if (among.count() <= 1) {
            if (context.isWatched()) {
                context.explain(() -> "took the only server of " + name);
            }
            return among.count() == 0 ? Policy.NOBODY : among.server(0);
        }
        int avoided = among.indexOf(request.avoid());
        return among.server(
                switch (this) {
                    case RANDOM -> random(among, avoided, context, name);
                    case TWO_CHOICES -> lessOfTwo(among, avoided, context, held, name);
                    case LEAST_OUTSTANDING -> least(among, avoided, context, held, name);
                });
    }

    private static int random(Subset among, int avoided, Context context, String name) {
        if (context.isWatched()) {
            context.explain(() -> "took a random server of " + name);
        }
        return among.drawn(avoided, context.random());
    }

    private static double load(Subset among, int index, OwnRequests held) {
        return held.at(among.server(index)) / among.share(index);
    }

    private static int lessOfTwo(Subset among, int avoided, Context context, OwnRequests held, String name) {
        int one = among.drawn(avoided, context.random());
        int other = among.drawn(one, context.random());
        if (context.isWatched()) {
            held.show(among.server(one), context);
            held.show(among.server(other), context);
            context.explain(() -> "took the less loaded of these two random servers of " + name);
        }
        boolean better = isLess(load(among, other, held), load(among, one, held));
        return better && other != avoided ? other : one;
    }

    /**
     * True if a load is lower by more than the rounding of shares, which would otherwise always favour the same of two
     * equal servers.
     */
    private static boolean isLess(double load, double other) {
        return load < other * (1 - 1e-9);
    }

    private static int least(Subset among, int avoided, Context context, OwnRequests held, String name) {
        double least = Double.POSITIVE_INFINITY;
        double tied = 0;
        for (int index = 0; index < among.count(); index++) {
            double load = load(among, index, held);
            if (index != avoided && !isLess(least, load)) {
                tied = isLess(load, least) ? among.share(index) : tied + among.share(index);
                least = Math.min(least, load);
            }
        }
        double place = context.random().nextDouble() * tied;
        int chosen = -1;
        for (int index = 0; index < among.count() && (place >= 0 || chosen < 0); index++) {
            if (index != avoided && !isLess(least, load(among, index, held))) {
                chosen = index;
                place -= among.share(index);
            }
        }
        if (context.isWatched()) {
            for (int index = 0; index < among.count(); index++) {
                held.show(among.server(index), context);
            }
            context.explain(() -> "took the least loaded server of " + name);
        }
        return chosen;
    }
}
