package dev.drydock.balance.policy;

import dev.drydock.balance.metric.LoadMetric;
import dev.drydock.balance.metric.Metric;
import dev.drydock.balance.metric.SteadyMetric;
import dev.drydock.protocol.About;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import java.time.Duration;
import java.util.function.IntFunction;

/**
 * The server with the lowest load by some metric, found by looking at all unless a {@link LoadOrder} knows it. Ties are
 * broken at random, in proportion to the weights if the metric uses them.
 */
public final class Least implements Policy {
    private final LoadMetric metric;
    private final boolean weighted;
    private final boolean afterwards;
    private final String rule;
    private final LoadOrder order;
    private Servers servers = Servers.alike(0);
    private Ties ties = new Ties(0);

    /** Compares the current loads. */
    public Least(LoadMetric metric) {
        this(metric, false, "");
    }

    /**
     * @param afterwards true to compare the loads including the request to be placed
     * @param rule with its source, for people who watch choices: in parentheses after a space, or empty
     */
    Least(LoadMetric metric, boolean afterwards, String rule) {
        this.metric = metric;
        this.afterwards = afterwards;
        this.rule = rule;
        this.order = new LoadOrder(metric, afterwards);
        this.weighted = metric.weights() == Policy.Weights.CURRENT;
    }

    /** Returns a policy that chooses the least loaded server, by a faster method if the metric permits it. */
    public static Policy by(LoadMetric metric) {
        return metric instanceof SteadyMetric steady ? new SteadyLeast(steady) : new Least(metric);
    }

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        metric.servers(among, now);
        order.servers(among);
        ties = new Ties(among.count());
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        int avoid = Avoid.of(request, servers);
        int known = avoid == NOBODY && !context.isWatched() ? order.pick(request, context) : NOBODY;
        return known == NOBODY ? scan(avoid, request, context) : known;
    }

    private int scan(int avoid, Request request, Context context) {
        ties.begin();
        for (int i = 0; i < servers.count(); i++) {
            int server = servers.at(i);
            if (avoid == NOBODY || !request.avoids(server)) {
                double load = afterwards ? metric.afterwards(server, request, context) : metric.load(server, context);
                ties.offer(server, load, weighted ? servers.weight(server) : 1);
            }
        }
        int chosen = ties.choose(context.random());
        if (context.isWatched()) {
            IntFunction<String> best = afterwards ? among -> "the one that would finish it first" : metric::lowest;
            Why.least(servers, request, ties.count(), metric, best, rule, context);
        }
        return chosen;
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
            @About(Metric.ABOUT) Metric metric,

            @About(Metric.ABOUT_DECAY) Duration decay) {}

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<Options> {
        public Provider() {
            super(
                    "least",
                    "the least loaded of all servers by any metric",
                    "Winston, Optimality of the Shortest Line Discipline, Journal of Applied Probability 14, 1977, "
                            + "section 1, with the metric in place of the length",
                    new Options(Metric.OUTSTANDING, Duration.ofSeconds(10)),
                    (options, setup) -> by(options.metric().measuring(options.decay())));
            measuredBy(options -> options.metric().measuring(options.decay()));
        }
    }
}
