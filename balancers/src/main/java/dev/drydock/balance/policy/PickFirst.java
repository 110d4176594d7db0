package dev.drydock.balance.policy;

import dev.drydock.protocol.About;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;

/**
 * Sends everything to one server for as long as that may be chosen, as gRPC's {@code pick_first} (gRFC A62). Taking the
 * first address of a shuffled list is the same as drawing one.
 *
 * <p>A request that avoids the server goes to the next one, which does not change the choice for other requests.
 */
public final class PickFirst implements Policy {
    private final boolean shuffle;
    private Servers servers = Servers.alike(0);
    private int current = NOBODY;

    private PickFirst(Options options) {
        this.shuffle = options.shuffle();
    }

    /** Options. */
    public record Options(
            @About("Whether each client gets the addresses in a random order, from DNS or by shuffleAddressList."
                    + " Otherwise all clients take the same server.")
            boolean shuffle) {}

    @Override
    public void servers(Servers among, long now) {
        servers = among;
    }

    @Override
    public void reconsider() {
        current = NOBODY;
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        if (servers.contains(current)) {
            context.explain(() -> "took the same server as before (pick first)");
        } else if (shuffle) {
            current = servers.at(context.random().nextInt(servers.count()));
            context.explain(() -> "took the first address of its shuffled list (pick first)");
        } else {
            current = servers.at(0);
            context.explain(() -> "took the first address of the list (pick first)");
        }
        return Avoid.includes(request, servers, current) ? another(request, context) : current;
    }

    private int another(Request request, Context context) {
        context.explain(() -> "took another address, because the request avoids its usual server (pick first)");
        int start = shuffle ? context.random().nextInt(servers.count()) : 0;
        for (int i = 0; i < servers.count(); i++) {
            int server = servers.at((start + i) % servers.count());
            if (!request.avoids(server)) {
                return server;
            }
        }
        return current;
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<Options> {
        public Provider() {
            super(
                    "pick-first",
                    "each balancer stays with the first server that it can use, as gRPC clients do by default",
                    "gRFC A62, pick_first: sticky TRANSIENT_FAILURE and address order randomization, 2023",
                    new Options(true),
                    (options, setup) -> new PickFirst(options));
            weights(Policy.Weights.IGNORED);
        }

        @Override
        public boolean isSticky() {
            return true;
        }
    }
}
