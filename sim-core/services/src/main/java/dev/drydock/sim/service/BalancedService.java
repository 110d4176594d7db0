package dev.drydock.sim.service;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.Measures;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.course.CallStats;
import dev.drydock.record.course.ListStats;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.call.FanOut;
import dev.drydock.sim.service.information.ServerReports;
import dev.drydock.sim.service.measure.BalancedRequests;
import dev.drydock.sim.service.measure.BalancerMeter;
import dev.drydock.sim.service.measure.InProgress;
import dev.drydock.sim.service.measure.MeteredDiscovery;
import dev.drydock.sim.service.server.DirectChecks;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestTarget;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.Saturation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/** A service whose balancers send each request to a server. */
final class BalancedService extends Service implements ServerPool.Users {
    private final ServerReports reports;
    private final Balancers balancers;
    /** Null if a request asks one server. */
    private final FanOut fanOut;
    /** Null if all servers exist from the start. */
    private final ServerPool pool;
    /** Null if its servers are in no registry. */
    private final ListStats lists;

    private final Discovery discovery;
    private final BalancerMeter balancerMeter;

    /**
     * Creates the parts of a service.
     *
     * @param directory in which its servers are listed; null if balancers know all of them
     */
    BalancedService(Simulation simulation, ServiceSpec spec, Window window, Directory directory) {
        super(simulation, spec, window);
        this.reports = new ServerReports(simulation, spec, servers);
        this.balancers = new Balancers(simulation, spec, window, stats, servers, reports);
        this.fanOut = spec.fanOut().isPresent() ? new FanOut(simulation, spec, stats, balancers) : null;
        this.pool = spec.servers().containers().isPresent()
                ? new ServerPool(simulation, spec.servers().servers().getFirst(), servers, this)
                : null;
        MeteredDiscovery metered = directory == null ? null : new MeteredDiscovery(simulation, spec, window, directory);
        this.discovery = metered == null ? new KnownServers(servers.count()) : metered;
        this.lists = metered == null ? null : metered.lists();
        balancers.lists(lists);
        if (metered != null) {
            metered.checks(spec.name(), new DirectChecks(servers));
        }
        DoubleSupplier known = pool == null ? null : pool::staleNanos;
        DoubleSupplier stale = metered == null ? known : metered::staleNanos;
        this.balancerMeter = new BalancerMeter(simulation, spec, stats, balancers, metered, stale);
    }

    @Override
    RequestTarget entry() {
        return fanOut == null ? balancers : fanOut;
    }

    @Override
    ServerPool pool() {
        return pool;
    }

    @Override
    InProgress inProgress() {
        return new BalancedRequests(servers, balancers, fanOut);
    }

    @Override
    public void opened(ServerSpec server) {
        balancers.zones().add(server);
    }

    @Override
    public void listed(int[] numbers) {
        balancers.all().forEach(balancer -> balancer.roster().listed(numbers));
    }

    @Override
    public void introduced(SimServer server) {
        reports.cameUp(server);
    }

    @Override
    void watch(ServiceWitness witness, int number) {
        PolicySpec<?> policy = spec.balancer().policy();
        witness.service(
                number,
                new ServiceWitness.Described(
                        spec.name(),
                        spec.balancer().count(),
                        policy.toString(),
                        policy.provider().summary()));
        servers.watch(witness, number);
        balancers.watch(witness, number);
    }

    @Override
    void trace(Tracing tracing) {
        balancers.trace(tracing);
    }

    @Override
    void start() {
        balancers.start(discovery);
        reports.information().start();
        servers.start(discovery);
    }

    @Override
    void markWarmup() {
        super.markWarmup();
        CallStats calls = balancers.callStats();
        if (calls != null) {
            calls.markWarmup(servers.busyArea(), balancers.breakerOpenings());
        }
        balancerMeter.markWarmup();
        balancers.keyMoves().markWarmup();
    }

    @Override
    void markEnd() {
        super.markEnd();
        CallStats calls = balancers.callStats();
        if (calls != null) {
            calls.markEnd(servers.busyArea(), balancers.breakerOpenings());
        }
        balancerMeter.markEnd();
        if (lists != null) {
            lists.markEnd(simulation.now());
        }
        balancers.keyMoves().markEnd();
        balancers.endpoints().ifPresent(endpoints -> endpoints.stats().markEnd(simulation.now()));
    }

    @Override
    void measure(String prefix, Map<String, Double> measures) {
        super.measure(prefix, measures);
        // A policy may shed load too, which only its errors show.
        if (measures.getOrDefault(prefix + Measures.ERRORS, 1.0) == 0 && isSaturated()) {
            measures.put(prefix + Measures.OVERLOADED, 1.0);
        }
        if (balancers.callStats() != null) {
            balancers.callStats().measure(prefix, measures);
            stats.measureRecovery(prefix, measures);
        }
        balancerMeter.measure(prefix, measures);
        if (lists != null) {
            lists.measure(prefix, measures);
        }
        balancers.keyMoves().measure(prefix, measures);
        balancers.endpoints().ifPresent(endpoints -> endpoints.stats().measure(prefix, measures));
    }

    @Override
    void record(Recording recording) {
        if (lists != null) {
            lists.record(spec.name(), recording);
        }
        balancers.endpoints().ifPresent(each -> each.stats().record(spec.name(), recording));
    }

    @Override
    void censored(String prefix, Map<String, Double> times) {
        if (lists != null) {
            lists.censored(prefix, times);
        }
    }

    @Override
    List<TimelineEvent> timeline(String prefix) {
        List<TimelineEvent> timeline = new ArrayList<>(balancers.timeline());
        if (lists != null) {
            timeline.addAll(lists.timeline(server -> prefix + ServerSpec.name(server)));
        }
        return timeline;
    }

    /** Returns true if its traffic alone uses up the capacity of its servers. */
    private boolean isSaturated() {
        if (spec.traffic().isEmpty() || !mustDoAllWork() || !hasFixedCapacity()) {
            return false;
        }
        TrafficSpec traffic = spec.traffic().get();
        double load = traffic.load().or(spec::offeredLoad).orElse(0.0);
        return Saturation.isCertain(traffic.arrivals(), spec.work(), load);
    }

    /** Returns true if nothing can reject, cancel or stop waiting for the work of a request. */
    private boolean mustDoAllWork() {
        return !spec.withdraws()
                && spec.fanOut().filter(each -> each.needed() < each.count()).isEmpty()
                && spec.servers().queue().isEmpty()
                && spec.servers().admission().isEmpty()
                && spec.balancer().health().isEmpty()
                && spec.balancer().discovery().isEmpty()
                && spec.balancer().connections().isEmpty();
    }

    private boolean hasFixedCapacity() {
        return pool == null
                && spec.servers().faults().isEmpty()
                && spec.servers().servers().stream()
                        .allMatch(server -> server.changes().equals(SpeedChanges.NONE));
    }
}
