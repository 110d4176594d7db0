package dev.drydock.balance.policy;

import dev.drydock.balance.metric.LoadMetric;
import dev.drydock.balance.metric.Metric;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.time.Duration;

/**
 * The least loaded of d random servers (Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", 2001;
 * Vvedenskaya, Dobrushin and Karpelevich, "Queueing System with Selection of the Shortest of Two Queues", 1996) and of
 * m remembered ones: the m least loaded candidates of the previous request after it was placed (Mitzenmacher, Prabhakar
 * and Shah, "Load Balancing with Memory", 2002).
 *
 * <p>Among candidates with the same load the first drawn is chosen, which is fair because any server may be drawn
 * first. Drawn servers take precedence over remembered ones.
 *
 * <p>If the metric uses weights, servers are drawn in proportion to them, so that a light server is neither left out
 * nor gets as much as a heavy one; otherwise all with equal probability. Finagle's weighted choice of two does the
 * same.
 */
public final class PowerOfChoices implements Policy {
    private final int d;
    private final boolean replacement;
    private final LoadMetric metric;
    private final Remembered remembered;
    private Servers servers = Servers.alike(0);
    private Choices choices;
    private int[] candidates = {};

    /** Chooses among d distinct servers. */
    public PowerOfChoices(int d, LoadMetric metric) {
        this(d, false, 0, metric);
    }

    /**
     * Chooses among d servers and those remembered.
     *
     * @param replacement true if a server can be drawn several times for one request
     * @param memory number of servers remembered
     * @throws IllegalArgumentException if d is not 1 to 10,000, or memory is not 0 to 10,000
     */
    public PowerOfChoices(int d, boolean replacement, int memory, LoadMetric metric) {
        if (d < 1 || d > 10_000) {
            throw new IllegalArgumentException("d must be between 1 and 10000, not " + d);
        }
        if (memory < 0 || memory > 10_000) {
            throw new IllegalArgumentException("memory must be between 0 and 10000, not " + memory);
        }
        this.d = d;
        this.replacement = replacement;
        this.metric = metric;
        this.remembered = new Remembered(memory, metric);
        this.choices = new Choices(d, replacement, servers, false);
    }

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        metric.servers(among, now);
        choices = new Choices(d, replacement, among, metric.weights() == Policy.Weights.CURRENT);
        candidates = new int[choices.most() + remembered.most()];
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        int avoid = Avoid.of(request, servers);
        int count = choices.draw(avoid, context.random(), candidates);
        if (remembered.most() == 0) {
            return leastLoaded(avoid == NOBODY ? count : withoutAvoided(count, request), context);
        }
        count = remembered.addTo(candidates, count, avoid, servers);
        count = avoid == NOBODY ? count : withoutAvoided(count, request);
        int chosen = leastLoaded(count, context);
        remembered.keep(candidates, count, chosen, request, context);
        return chosen;
    }

    /** Removes the candidates that the request avoids, unless it avoids all. Returns how many are left. */
    private int withoutAvoided(int count, Request request) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (!request.avoids(candidates[i])) {
                candidates[kept++] = candidates[i];
            }
        }
        return kept == 0 ? count : kept;
    }

    private int leastLoaded(int count, Context context) {
        int chosen = candidates[0];
        double least = metric.load(chosen, context);
        for (int i = 1; i < count; i++) {
            double load = metric.load(candidates[i], context);
            if (load < least) {
                least = load;
                chosen = candidates[i];
            }
        }
        if (context.isWatched()) {
            Why.firstOf(candidates, count, chosen, metric, rule(), context);
        }
        return chosen;
    }

    private String rule() {
        String choices = " (power of " + (d == 2 ? "two" : d) + " choices";
        return choices + (remembered.most() > 0 ? " with memory, Mitzenmacher et al. 2002)" : ", Mitzenmacher 2001)");
    }

    @Override
    public void started(int server, long now) {
        metric.started(server, now);
    }

    @Override
    public void finished(int server, Ended ended, long latencyNanos, long now) {
        metric.finished(server, ended, latencyNanos, now);
    }

    @Override
    public void reported(int server, Load load, long now) {
        metric.reported(server, load, now);
    }

    /** Options of the policy. */
    public record Options(
            @About("Number of random servers per request; all servers if there are fewer.")
            @Range(min = 1, max = 10_000)
            int d,

            @About("Whether the same server can be drawn several times for one request, as in most of the theory.")
            boolean replacement,

            @About("Number of the least loaded candidates that are kept as candidates for the next request.")
            @Range(min = 0, max = 10_000)
            int memory,

            @About(Metric.ABOUT) Metric metric,

            @About(Metric.ABOUT_DECAY) Duration decay) {}

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<Options> {
        public Provider() {
            super(
                    "power-of-d",
                    "the least loaded of d random servers",
                    "Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, IEEE Transactions on"
                            + " Parallel and Distributed Systems 12(10), 2001, section 2; Mitzenmacher, Prabhakar and"
                            + " Shah, Load Balancing with Memory, FOCS 2002, section 1",
                    new Options(2, false, 0, Metric.OUTSTANDING, Duration.ofSeconds(10)),
                    (options, setup) -> {
                        LoadMetric metric = options.metric().measuring(options.decay());
                        return new PowerOfChoices(options.d(), options.replacement(), options.memory(), metric);
                    });
            measuredBy(options -> options.metric().measuring(options.decay()));
        }
    }
}
