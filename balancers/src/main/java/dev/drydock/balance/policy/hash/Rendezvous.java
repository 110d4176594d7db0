package dev.drydock.balance.policy.hash;

import dev.drydock.balance.policy.Avoid;
import dev.drydock.balance.policy.NoOptions;
import dev.drydock.balance.policy.PolicyOffer;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.hash.SplitMix;
import java.util.function.IntPredicate;
import org.apache.commons.math3.util.FastMath;

/**
 * Rendezvous hashing, also called highest random weight: every server is scored by a hash of the key and its name, and
 * the highest score wins (Thaler and Ravishankar, "Using name-based mappings to increase hit rates", IEEE/ACM
 * Transactions on Networking 6(1), 1998). With the score -w / ln h, for h uniform in (0, 1), a server wins a share of
 * the keys in exact proportion to its weight w (the logarithmic method of Schindelhauer and Schomaker, "Weighted
 * distributed hash tables", SPAA 2005). When a server is removed, only its keys move.
 */
public final class Rendezvous implements Policy {
    private Servers servers = Servers.alike(0);
    private long[] names = {};
    private double[] weights = {};

    @Override
    public void servers(Servers current, long now) {
        Servers among = current.atFullWeight();
        servers = among;
        names = new long[among.count()];
        weights = new double[among.count()];
        for (int index = 0; index < names.length; index++) {
            names[index] = Hashes.of(among.name(among.at(index)), 3);
            weights[index] = among.weight(among.at(index));
        }
    }

    @Override
    public int pick(Request request, Context context) {
        IntPredicate tried = Avoid.tried(request, servers);
        int best = NOBODY;
        double bestHash = 0;
        double bestWeight = 0;
        double bestScore = 0;
        for (int index = 0; index < names.length; index++) {
            double hash = hash(request.key(), names[index]);
            double weight = weights[index];
            // A lower hash with at most the same weight has a lower score, which avoids nearly all of the logarithms.
            if ((hash <= bestHash && weight <= bestWeight) || tried.test(servers.at(index))) {
                continue;
            }
            double score = score(hash, weight);
            if (score > bestScore) {
                best = servers.at(index);
                bestHash = hash;
                bestWeight = weight;
                bestScore = score;
            }
        }
        context.explain(
                () -> "took the one with the highest hash for the request's key (rendezvous hashing, Thaler 1998)");
        return best;
    }

    /** Returns a hash that is uniform in (0, 1). */
    static double hash(long key, long name) {
        return ((SplitMix.mix(key ^ name) >>> 12) + 0.5) * 0x1p-52;
    }

    static double score(double hash, double weight) {
        return -weight / FastMath.log(hash);
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<NoOptions> {
        public Provider() {
            super(
                    "rendezvous",
                    "the server with the highest hash of key and server; looks at every server",
                    "Thaler and Ravishankar, Using name-based mappings to increase hit rates, 1998",
                    new NoOptions(),
                    (options, setup) -> new Rendezvous());
            weights(Policy.Weights.CONFIGURED);
        }
    }
}
