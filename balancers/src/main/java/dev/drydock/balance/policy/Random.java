package dev.drydock.balance.policy;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;

/**
 * A random server, all with equal probability. It needs no information, and splits a Poisson stream into independent
 * Poisson streams, so that n servers are n M/G/1 queues (Kleinrock, "Queueing Systems", volume 1, 1975, section 2.4).
 */
public final class Random implements Policy {
    private Servers servers = Servers.alike(0);

    @Override
    public void servers(Servers among, long now) {
        servers = among;
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        // Drawing among some is the same as drawing among all until the result is one of them.
        int avoid = Avoid.of(request, servers);
        int drawn;
        do {
            drawn = servers.at(context.random().nextInt(servers.count()));
        } while (avoid != NOBODY && request.avoids(drawn));
        context.explain(() -> "took a random server, without looking at any");
        return drawn;
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<NoOptions> {
        public Provider() {
            super(
                    "random",
                    "a random server, all with equal probability",
                    "Kleinrock, Queueing Systems, volume 1, 1975, section 2.4",
                    new NoOptions(),
                    (options, setup) -> new Random());
            weights(Policy.Weights.IGNORED);
            fixedShares();
        }
    }
}
