package dev.drydock.sim.service;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.course.CallStats;
import dev.drydock.record.course.ListStats;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.call.Calls;
import dev.drydock.sim.service.call.Calls.Callee;
import dev.drydock.sim.service.call.FanOut;
import dev.drydock.sim.service.information.ServerReports;
import dev.drydock.sim.service.measure.BalancerMeter;
import dev.drydock.sim.service.measure.MeteredDiscovery;
import dev.drydock.sim.service.measure.ServerMeter;
import dev.drydock.sim.service.measure.ServiceLaws;
import dev.drydock.sim.service.server.DirectChecks;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestTarget;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/** Assembles one service: its servers, its balancers, and their measurement. Requests do not pass through it. */
final class Service {
    final ServiceSpec spec;
    final ServiceStats stats;
    final SimServers servers;
    final Balancers balancers;
    final ServerMeter serverMeter;
    /** Null if all servers exist from the start. */
    final ServerPool pool;

    /** Null if its servers are in no registry. */
    final ListStats lists;

    private final Simulation simulation;
    private final ServerReports reports;
    /** Null if a request asks one server. */
    private final FanOut fanOut;

    private final Discovery discovery;
    private final BalancerMeter balancerMeter;
    /** Null if it calls no other service. */
    private Calls downstream;

    /**
     * Creates the parts of a service.
     *
     * @param window the measured part of the trial
     * @param directory in which its servers are listed; null if balancers know all of them
     */
    Service(Simulation simulation, ServiceSpec spec, Window window, Directory directory) {
        this.simulation = simulation;
        this.spec = spec;
        this.stats = new ServiceStats(window);
        this.servers = new SimServers(simulation, spec);
        this.reports = new ServerReports(simulation, spec, servers);
        this.balancers = new Balancers(simulation, spec, window, stats, servers, reports);
        this.fanOut = spec.fanOut().isPresent() ? new FanOut(simulation, spec, stats, balancers) : null;
        this.pool = spec.servers().containers().isPresent()
                ? new ServerPool(simulation, spec.servers().servers().getFirst(), servers, reports, balancers)
                : null;
        MeteredDiscovery metered = directory == null ? null : new MeteredDiscovery(simulation, spec, window, directory);
        this.discovery = metered == null ? new KnownServers(servers.count()) : metered;
        this.lists = metered == null ? null : metered.lists();
        balancers.lists(lists);
        if (metered != null) {
            metered.checks(spec.name(), new DirectChecks(servers));
        }
        this.serverMeter = new ServerMeter(simulation, spec, servers);
        DoubleSupplier known = pool == null ? null : pool::staleNanos;
        DoubleSupplier stale = metered == null ? known : metered::staleNanos;
        this.balancerMeter = new BalancerMeter(simulation, spec, stats, balancers, metered, stale);
    }

    /** Returns the target of requests. */
    RequestTarget entry() {
        return fanOut == null ? balancers : fanOut;
    }

    /** Sets the services that requests call, in the order of the specification. */
    void calls(List<Service> others) {
        if (!others.isEmpty()) {
            List<Callee> callees = others.stream()
                    .map(other -> new Callee(other.spec, other.entry()))
                    .toList();
            downstream = new Calls(spec.calls(), servers, callees);
            servers.downstream(downstream);
        }
    }

    /** Returns the number of requests that this service has sent to another. */
    long sentTo(Service other) {
        return downstream == null ? 0 : downstream.sentTo(other.spec.name());
    }

    /** Reports everything to a witness, which knows the service by this number. */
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

    void start() {
        balancers.start(discovery);
        reports.information().start();
        servers.start(discovery);
    }

    void markWarmup() {
        stats.markWarmup(simulation.now());
        CallStats calls = balancers.callStats();
        if (calls != null) {
            calls.markWarmup(servers.busyArea(), balancers.breakerOpenings());
        }
        serverMeter.markWarmup();
        balancerMeter.markWarmup();
        balancers.keyMoves().markWarmup();
    }

    void markEnd() {
        stats.markEnd(simulation.now());
        CallStats calls = balancers.callStats();
        if (calls != null) {
            calls.markEnd(servers.busyArea(), balancers.breakerOpenings());
        }
        serverMeter.markEnd();
        balancerMeter.markEnd();
        if (lists != null) {
            lists.markEnd(simulation.now());
        }
        balancers.keyMoves().markEnd();
        balancers.endpoints().ifPresent(endpoints -> endpoints.stats().markEnd(simulation.now()));
    }

    /** Adds all measures, with this prefix before their names. */
    void measure(String prefix, Map<String, Double> measures) {
        stats.measure(prefix, measures);
        if (balancers.callStats() != null) {
            balancers.callStats().measure(prefix, measures);
            stats.measureRecovery(prefix, measures);
        }
        serverMeter.measure(prefix, measures);
        balancerMeter.measure(prefix, measures);
        if (lists != null) {
            lists.measure(prefix, measures);
        }
        balancers.keyMoves().measure(prefix, measures);
        balancers.endpoints().ifPresent(endpoints -> endpoints.stats().measure(prefix, measures));
    }

    ServiceLaws bookkeeping() {
        return new ServiceLaws(simulation, spec.name(), stats, servers, balancers, fanOut);
    }
}
