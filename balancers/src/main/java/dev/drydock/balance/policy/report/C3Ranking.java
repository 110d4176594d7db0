package dev.drydock.balance.policy.report;

import dev.drydock.balance.policy.CountingPolicy;
import dev.drydock.balance.policy.PolicyOffer;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.util.Arrays;
import org.apache.commons.math3.util.FastMath;

/**
 * The replica ranking of C3: the server with the lowest Psi = R - 1/mu + q^3 / mu, where R is its response time as seen
 * here, 1/mu its service time, and q = 1 + os n + Q its estimated queue: Q as last reported by the server, and os, this
 * balancer's outstanding requests there, times the number n of balancers, assuming that the others behave alike
 * (Suresh, Canini, Schmid and Feldmann, "C3: cutting tail latency in cloud data stores via adaptive replica selection",
 * NSDI 2015, section 3.1). R, 1/mu and Q are exponentially weighted moving averages.
 *
 * <p>Only the ranking is implemented. C3's rate control, which holds requests back while all servers are at their
 * limits (section 3.2), is not, because a policy sends each request at once.
 *
 * <p>Q counts the requests waiting for a core, without those in service, as in the authors' simulator. The service time
 * is the mean of a server's recent requests, where theirs is that of the answered request. A server without any report
 * is ranked with the mean service time of the others and a queue of only our own requests. Weights are ignored.
 */
public final class C3Ranking extends CountingPolicy {
    private static final double MILLISECOND = 1e6;

    private final Options options;
    private final int balancers;
    private Servers servers = Servers.alike(0);
    /** By server; NaN if unknown. */
    private double[] responseNanos = {};

    private double[] serviceNanos = {};
    private double[] queue = {};

    private C3Ranking(Options options, Setup setup) {
        this.options = options;
        this.balancers = setup.balancers();
    }

    /**
     * Options.
     *
     * @param smoothing weight of the newest sample in a moving average, above 0 to 1
     * @param exponent b, the power to which the queue is raised; at least 1
     */
    public record Options(
            @About("Weight of the newest sample in a moving average.") @Range(above = 0, max = 1)
            double smoothing,

            @About("Power to which the estimated queue is raised; C3 uses 3, higher values avoid queues more.")
            @Range(min = 1, max = 10)
            double exponent) {
        public Options {
            Bounds.check(Options.class, smoothing, exponent);
        }
    }

    @Override
    public void servers(Servers among, long now) {
        servers = among;
        held.servers(among);
        responseNanos = longer(responseNanos, among.limit());
        serviceNanos = longer(serviceNanos, among.limit());
        queue = longer(queue, among.limit());
    }

    private static double[] longer(double[] known, int length) {
        double[] longer = Arrays.copyOf(known, Math.max(known.length, length));
        Arrays.fill(longer, known.length, longer.length, Double.NaN);
        return longer;
    }

    @Override
    public int pick(Request request, Context context) {
        if (servers.isEmpty()) {
            return NOBODY;
        }
        double typical = meanServiceNanos();
        int from = context.random().nextInt(servers.count());
        int best = NOBODY;
        double least = Double.POSITIVE_INFINITY;
        for (int step = 0; step < servers.count(); step++) {
            int server = servers.at(from + step < servers.count() ? from + step : from + step - servers.count());
            double score = score(server, typical);
            if (score < least && !request.avoids(server)) {
                best = server;
                least = score;
            }
        }
        if (context.isWatched()) {
            explain(typical, context);
        }
        return best == NOBODY ? servers.at(from) : best;
    }

    private void explain(double typical, Context context) {
        for (int i = 0; i < servers.count(); i++) {
            context.looksAt(servers.at(i), score(servers.at(i), typical) / MILLISECOND, "ms by rank");
        }
        context.explain(() -> "took the best rank by response time and cubed queue (C3, Suresh et al. 2015)");
    }

    private double score(int server, double typicalNanos) {
        double service = serviceNanos[server];
        // q_s = 1 + os_s * n + Q_s: concurrency compensation (section 3.1).
        double waiting = 1.0 + (double) held.at(server) * balancers;
        if (Double.isNaN(service)) {
            return power(waiting) * typicalNanos;
        }
        double response = Double.isNaN(responseNanos[server]) ? service : responseNanos[server];
        return response - service + power(waiting + queue[server]) * service;
    }

    private double power(double estimate) {
        return options.exponent() == 3 ? estimate * estimate * estimate : FastMath.pow(estimate, options.exponent());
    }

    /** Returns the mean over the servers with reports, or 1 if there are none, so that outstanding requests decide. */
    private double meanServiceNanos() {
        double sum = 0;
        int count = 0;
        for (int index = 0; index < servers.count(); index++) {
            double service = serviceNanos[servers.at(index)];
            if (!Double.isNaN(service)) {
                sum += service;
                count++;
            }
        }
        return count == 0 ? 1 : sum / count;
    }

    @Override
    public void finished(int server, Ended ended, long latencyNanos, long now) {
        super.finished(server, ended, latencyNanos, now);
        // An immediate error says nothing about how long an answer takes.
        if (ended == Ended.OK || ended == Ended.TIMED_OUT) {
            responseNanos[server] = averaged(responseNanos[server], (double) latencyNanos);
        }
    }

    @Override
    public void reported(int server, Load load, long now) {
        if (load.serviceNanos() > 0) {
            serviceNanos[server] = averaged(serviceNanos[server], load.serviceNanos());
            queue[server] = averaged(queue[server], load.waiting());
        }
    }

    private double averaged(double before, double sample) {
        return Double.isNaN(before) ? sample : before + options.smoothing() * (sample - before);
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<Options> {
        public Provider() {
            super(
                    "c3-ranking",
                    "C3's cubic ranking by reported queue and service time, without its rate control",
                    "Suresh, Canini, Schmid, Feldmann, C3: cutting tail latency in cloud data stores, NSDI 2015,"
                            + " section 3.1",
                    new Options(0.9, 3),
                    (options, setup) -> new C3Ranking(options, setup));
            weights(Policy.Weights.IGNORED);
            hears(Hears.LOAD);
        }
    }
}
