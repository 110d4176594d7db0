package dev.drydock.balance.policy;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;

/**
 * A random server with a probability in proportion to its weight, in constant time (Walker, "An Efficient Method for
 * Generating Discrete Random Variables with General Distributions", 1977).
 */
public final class WeightedRandom implements Policy {
    private Servers servers = Servers.alike(0);
    private AliasTable table = new AliasTable(servers);

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        table = new AliasTable(among);
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        context.explain(() -> "took a random server, with a probability in proportion to its weight");
        return table.draw(Avoid.of(request, servers), NOBODY, context.random());
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<NoOptions> {
        public Provider() {
            super(
                    "weighted-random",
                    "a random server, with probabilities in proportion to the weights",
                    "Walker, An Efficient Method for Generating Discrete Random Variables with General Distributions, "
                            + "1977, section 2; Vose, A Linear Algorithm for Generating Random Numbers with a Given "
                            + "Distribution, 1991, section II",
                    new NoOptions(),
                    (options, setup) -> new WeightedRandom());
            fixedShares();
        }
    }
}
