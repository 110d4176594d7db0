package dev.drydock.balance.policy;

import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;

/**
 * One server after the other, by number. Each balancer starts at a random server, so that several are not in step. When
 * the servers change it continues after the last one that it chose.
 *
 * <p>Requests that avoid a server have a rotation of their own. If they took turns in the main one, a server whose
 * requests are retried elsewhere would be chosen again too soon, and one of two such servers would get every first
 * attempt.
 *
 * <p>nginx and HAProxy choose the same way with equal weights, until a request is retried or servers are added or
 * removed: nginx counts turns as {@link WeightedRoundRobin} does, and HAProxy gives each server a position of its own
 * ({@code lb_fwrr.c}).
 */
public final class RoundRobin implements Policy {
    private final double start;
    private final Turn first = new Turn();
    private final Turn again = new Turn();
    private Servers servers = Servers.alike(0);

    /**
     * @param start where to start, from 0 for the first server to just below 1 for the last
     * @throws IllegalArgumentException if it is outside that range
     */
    public RoundRobin(double start) {
        if (!(start >= 0 && start < 1)) {
            throw new IllegalArgumentException("start must be at least 0 and below 1, not " + start);
        }
        this.start = start;
    }

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        first.goOn();
        again.goOn();
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        int avoid = Avoid.of(request, servers);
        context.explain(() -> "took the server whose turn it is (round robin)");
        return avoid == NOBODY ? first.take() : again.takeFor(request);
    }

    /** One rotation over the servers. */
    private final class Turn {
        private int last = NOBODY;
        private int next;

        /** Continues among the current servers. */
        void goOn() {
            next = last == NOBODY ? (int) (start * servers.count()) : firstBehind(last);
        }

        int takeFor(Request request) {
            while (request.avoids(servers.at(next))) {
                advance();
            }
            return take();
        }

        int take() {
            last = servers.at(next);
            advance();
            return last;
        }

        private void advance() {
            next = next + 1 < servers.count() ? next + 1 : 0;
        }
    }

    private int firstBehind(int number) {
        int low = 0;
        int high = servers.count();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (servers.at(middle) <= number) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < servers.count() ? low : 0;
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<NoOptions> {
        public Provider() {
            super(
                    "round-robin",
                    "one server after the other; each balancer starts at a random one",
                    "Liu and Towsley, Optimality of the Round-Robin Routing Policy, Journal of Applied Probability 31, "
                            + "1994, section 2",
                    new NoOptions(),
                    (options, setup) -> new RoundRobin(setup.random().nextDouble()));
            weights(Policy.Weights.IGNORED);
            fixedShares();
        }
    }
}
