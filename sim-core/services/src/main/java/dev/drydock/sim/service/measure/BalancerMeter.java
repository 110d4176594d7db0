package dev.drydock.sim.service.measure;

import static dev.drydock.sim.service.measure.BalancerMeter.Sum.CROSSED;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.EJECTIONS;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.EXPIRED;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.EXTRA_WAY;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.PANIC;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.PROBES;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.REQUESTS;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.SENT;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.STALE;
import static dev.drydock.sim.service.measure.BalancerMeter.Sum.TIME;

import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measures;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.balancer.Balancer;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * Measures what the balancers of one service did to find, check and reach its servers, between the end of the warm-up
 * and the end of the load.
 */
public final class BalancerMeter {
    private final Simulation simulation;
    private final ServiceSpec spec;
    private final ServiceStats stats;
    private final Balancers balancers;
    private final MeteredDiscovery discovery;
    private final DoubleSupplier stale;
    private Map<Sum, Double> sums = new EnumMap<>(Sum.class);

    /** Quantities that are summed over time; times in nanoseconds. */
    enum Sum {
        TIME,
        REQUESTS,
        PANIC,
        EJECTIONS,
        STALE,
        EXPIRED,
        PROBES,
        SENT,
        CROSSED,
        EXTRA_WAY
    }

    /**
     * Creates a meter.
     *
     * @param discovery null if the servers are in no registry
     * @param stale returns the time during which balancers' lists were wrong; null if they are always right
     */
    public BalancerMeter(
            Simulation simulation,
            ServiceSpec spec,
            ServiceStats stats,
            Balancers balancers,
            MeteredDiscovery discovery,
            DoubleSupplier stale) {
        this.simulation = simulation;
        this.spec = spec;
        this.stats = stats;
        this.balancers = balancers;
        this.discovery = discovery;
        this.stale = stale;
    }

    /** Marks the end of the warm-up. */
    public void markWarmup() {
        sums = read();
    }

    /** Marks the end of the load. */
    public void markEnd() {
        Map<Sum, Double> before = sums;
        sums = read();
        sums.replaceAll((sum, value) -> value - before.getOrDefault(sum, 0.0));
    }

    private Map<Sum, Double> read() {
        Map<Sum, Double> now = new EnumMap<>(Sum.class);
        now.put(TIME, (double) simulation.now());
        now.put(REQUESTS, (double) stats.begun());
        now.put(STALE, stale == null ? 0 : stale.getAsDouble());
        now.put(EXPIRED, discovery == null ? 0 : (double) discovery.expired());
        for (Balancer balancer : balancers.all()) {
            now.merge(PANIC, (double) balancer.judge().panicNanos(), Double::sum);
            now.merge(EJECTIONS, (double) balancer.roster().ejections(), Double::sum);
            now.merge(PROBES, (double) balancer.probes(), Double::sum);
            now.merge(SENT, (double) balancer.distances().sent(), Double::sum);
            now.merge(CROSSED, (double) balancer.distances().crossed(), Double::sum);
            now.merge(EXTRA_WAY, balancer.distances().addedNanos(), Double::sum);
        }
        return now;
    }

    /** Adds the measures. */
    public void measure(String prefix, Map<String, Double> measures) {
        BalancerSpec balancer = spec.balancer();
        if (balancer.health().isPresent()) {
            measures.put(prefix + Measures.EJECTIONS, sums.get(EJECTIONS));
            measures.put(prefix + Measures.PANIC, sums.get(PANIC) / balancer.count() / sums.get(TIME));
        }
        if (stale != null) {
            measures.put(prefix + Measures.STALE, sums.get(STALE) / sums.get(TIME));
        }
        if (discovery != null) {
            measures.put(prefix + Measures.EXPIRED, sums.get(EXPIRED));
        }
        boolean probes = balancer.policy().hears().contains(Hears.PROBES) || sums.get(PROBES) > 0;
        if (probes && sums.get(REQUESTS) > 0) {
            measures.put(prefix + Measures.PROBES, sums.get(PROBES) / sums.get(REQUESTS));
        }
        if (balancers.zones().areSeveral() && sums.get(SENT) > 0) {
            measures.put(prefix + Measures.CROSSED, sums.get(CROSSED) / sums.get(SENT));
            if (balancer.betweenZones().isPresent()) {
                measures.put(prefix + Measures.CROSSING, sums.get(EXTRA_WAY) / sums.get(SENT));
            }
        }
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Balancers",
                Measure.count(
                                Measures.EJECTIONS,
                                "Ejections",
                                "Number of times that a balancer ejected a server as an outlier. Failed active checks do not count.")
                        .phrased("number of ejections")
                        .preferring(Better.NEITHER)
                        .ranked(180),
                Measure.share(
                                Measures.PANIC,
                                "Panic mode",
                                "Share of time in which balancers ignored health because too few servers were healthy: mean over the balancers.")
                        .phrased("share of time in panic mode")
                        .ranked(190),
                Measure.share(
                                Measures.STALE,
                                "Stale server list",
                                "Share of time in which the list that discovery offered a balancer differed from"
                                        + " the servers that could answer and were not draining: mean over the balancers.")
                        .phrased("share of time with a stale server list")
                        .ranked(200),
                Measure.count(
                                Measures.EXPIRED,
                                "Expired leases",
                                "Number of sessions or leases of servers that expired; with Consul, of checks that turned critical.")
                        .phrased("number of expired leases")
                        .preferring(Better.NEITHER),
                Measure.count(
                                Measures.PROBES,
                                "Probes per request",
                                "Number of probes that balancers sent to servers, per request.")
                        .phrased("number of probes per request")
                        .tolerating(0.15),
                Measure.share(
                                Measures.CROSSED,
                                "Cross-zone attempts",
                                "Share of the attempts sent to servers that went to another zone than the balancer's.")
                        .phrased("share of cross-zone attempts")
                        .ranked(160)
                        .tolerating(0.05),
                Measure.time(
                                Measures.CROSSING,
                                "Cross-zone delay",
                                "Time that crossing zones added to the ways of attempts and their answers, per attempt sent to a server.")
                        .ranked(170));
    }
}
