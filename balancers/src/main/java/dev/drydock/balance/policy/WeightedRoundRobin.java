package dev.drydock.balance.policy;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Smooth weighted round robin: before each choice every server gains its weight; the one with the highest credit is
 * chosen and pays the sum of all weights. Over a cycle of integer weights each server is chosen exactly as often as its
 * weight says, evenly spread: with weights 5, 1, 1 the order is a a b a c a a (nginx 1.3.1, commit "Upstream: smooth
 * weighted round-robin balancing").
 *
 * <p>A retry avoids all servers at which the request was tried, as in nginx. These neither gain credit nor count in the
 * sum; otherwise each retry would bring them closer to their next turn.
 *
 * <p>nginx also lowers the weight of a failed server for its next turns ({@code max_fails}); here failures are handled
 * by the balancer's health view. HAProxy's {@code roundrobin} gives the same shares in another order ({@code
 * lb_fwrr.c}).
 *
 * <p>Of equals, the first at or after the balancer's own starting server is chosen, so that several balancers are not
 * in step; nginx always takes the first in the list. A choice takes linear time in the number of servers.
 */
public final class WeightedRoundRobin implements Policy {
    private final double start;
    private Servers servers = Servers.alike(0);
    private double[] credits = {};

    /** Servers by index, from the balancer's own start. */
    private int[] order = {};

    private double[] weights = {};
    private double[] current = {};

    /**
     * @param start position of the server that wins ties, from 0 for the first server to just below 1 for the last
     * @throws IllegalArgumentException if it is outside that range
     */
    public WeightedRoundRobin(double start) {
        if (!(start >= 0 && start < 1)) {
            throw new IllegalArgumentException("start must be at least 0 and below 1, not " + start);
        }
        this.start = start;
    }

    @Override
    public void servers(Servers among, long now) {
        for (int i = 0; i < order.length; i++) {
            credits[order[i]] = current[i];
        }
        servers = among;
        credits = Arrays.copyOf(credits, Math.max(credits.length, among.limit()));
        double ofAll = 0;
        for (int server = 0; server < among.limit(); server++) {
            ofAll += among.weight(server);
        }
        int count = among.count();
        int first = (int) (start * count);
        order = new int[count];
        weights = new double[count];
        current = new double[count];
        for (int i = 0; i < count; i++) {
            order[i] = among.at((first + i) % count);
            weights[i] = among.weight(order[i]);
            // Limits the credit of a server to one cycle of all servers in either direction, even if all weights were
            // far larger before.
            current[i] = Math.clamp(credits[order[i]], -ofAll, ofAll);
        }
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        IntPredicate tried = Avoid.tried(request, servers);
        int chosen = NOBODY;
        double most = Double.NEGATIVE_INFINITY;
        double sum = 0;
        for (int i = 0; i < order.length; i++) {
            if (!tried.test(order[i])) {
                current[i] += weights[i];
                sum += weights[i];
                if (current[i] > most) {
                    most = current[i];
                    chosen = i;
                }
            }
        }
        if (context.isWatched()) {
            explain(tried, context);
        }
        current[chosen] -= sum;
        return order[chosen];
    }

    private void explain(IntPredicate tried, Context context) {
        for (int i = 0; i < order.length; i++) {
            if (!tried.test(order[i])) {
                context.looksAt(order[i], current[i], "of credit");
            }
        }
        context.explain(() -> "took the one with the most credit (smooth weighted round robin, nginx)");
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<NoOptions> {
        public Provider() {
            super(
                    "weighted-round-robin",
                    "smooth weighted round robin: turns in proportion to the weights, evenly spread",
                    "nginx 1.3.1, 2012, ngx_http_upstream_round_robin, commit \"Upstream: smooth weighted round-robin "
                            + "balancing\"",
                    new NoOptions(),
                    (options, setup) -> new WeightedRoundRobin(setup.random().nextDouble()));
            fixedShares();
        }
    }
}
