package dev.drydock.balance.policy;

import dev.drydock.balance.metric.SteadyMetric;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;

/**
 * The server with the lowest load by a metric that only changes with the balancer's own attempts. It makes the same
 * choices as {@link Least}, with equally fair ties, in logarithmic instead of linear time.
 */
public final class SteadyLeast implements Policy {
    private final SteadyMetric metric;
    private final boolean weighted;
    private final Tournament tournament = new Tournament();
    private Servers servers = Servers.alike(0);

    public SteadyLeast(SteadyMetric metric) {
        this.metric = metric;
        this.weighted = metric.weights() == Policy.Weights.CURRENT;
    }

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        metric.servers(among, now);
        tournament.begin(among.limit());
        for (int i = 0; i < among.count(); i++) {
            measure(among.at(i));
        }
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        int avoid = Avoid.of(request, servers);
        int chosen = avoid == NOBODY ? tournament.choose(context.random()) : chooseWithout(avoid, request, context);
        if (context.isWatched()) {
            Why.least(servers, request, tied(chosen, request), metric, metric::lowest, "", context);
        }
        return chosen;
    }

    /** Returns the number of servers with the load of the chosen one. */
    private int tied(int chosen, Request request) {
        int equal = 0;
        for (int i = 0; i < servers.count(); i++) {
            int server = servers.at(i);
            equal += !Avoid.includes(request, servers, server) && metric.load(server) == metric.load(chosen) ? 1 : 0;
        }
        return equal;
    }

    /** Leaves out a server, and then each further winner that the request avoids. */
    private int chooseWithout(int avoid, Request request, Context context) {
        if (servers.contains(avoid)) {
            tournament.remove(avoid);
        }
        int chosen = tournament.choose(context.random());
        if (request.avoids(chosen)) {
            chosen = chooseWithout(chosen, request, context);
        }
        measure(avoid);
        return chosen;
    }

    private void measure(int server) {
        if (servers.contains(server)) {
            tournament.set(server, metric.load(server), weighted ? servers.weight(server) : 1);
        }
    }

    @Override
    public void started(int server, long now) {
        metric.started(server, now);
        measure(server);
    }

    @Override
    public void finished(int server, Ended ended, long latencyNanos, long now) {
        metric.finished(server, ended, latencyNanos, now);
        measure(server);
    }

    @Override
    public void reported(int server, Load load, long now) {
        metric.reported(server, load, now);
        measure(server);
    }
}
