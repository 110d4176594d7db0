package dev.drydock.sim.service;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.course.CallStats;
import dev.drydock.record.course.ConnectionStats;
import dev.drydock.record.course.ListStats;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.call.Calls;
import dev.drydock.sim.service.call.FanOut;
import dev.drydock.sim.service.cause.Facts;
import dev.drydock.sim.service.cause.GroupRules;
import dev.drydock.sim.service.cause.Inquiry;
import dev.drydock.sim.service.cause.OverloadedCallee;
import dev.drydock.sim.service.cause.Replicas;
import dev.drydock.sim.service.information.ServerReports;
import dev.drydock.sim.service.load.LoadModel;
import dev.drydock.sim.service.measure.BalancedRequests;
import dev.drydock.sim.service.measure.BalancerMeter;
import dev.drydock.sim.service.measure.InProgress;
import dev.drydock.sim.service.measure.MeteredDiscovery;
import dev.drydock.sim.service.server.DirectChecks;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestTarget;
import dev.drydock.sim.trace.Tracing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/** A service whose balancers send each request to a server. */
final class BalancedService extends Service implements ServerPool.Users {
    /** A smaller share of late failures may be a burst, rather than a limit that has begun to act. */
    private static final double CLEAR_SHARE = 0.05;

    private final Window measuredPart;
    private final ServerReports reports;
    private final Balancers balancers;
    /** Null if a request asks one server. */
    private final FanOut fanOut;
    /** Null if all servers exist from the start. */
    private final ServerPool pool;
    /** Null if its servers are in no registry. */
    private final ListStats lists;

    /** Null if the servers are in no registry. */
    private final MeteredDiscovery metered;

    /** Null unless its servers are containers in a registry. */
    private final Registrations registrations;

    private final Discovery discovery;
    private final BalancerMeter balancerMeter;

    private boolean measured;

    /**
     * Creates the parts of a service.
     *
     * @param directory in which its servers are listed; null if balancers know all of them
     */
    BalancedService(Simulation simulation, ServiceSpec spec, Window window, Directory directory) {
        super(simulation, spec, window);
        this.measuredPart = window;
        this.reports = new ServerReports(simulation, spec, servers);
        this.balancers = new Balancers(simulation, spec, window, stats, servers, reports);
        this.fanOut = spec.fanOut().isPresent() ? new FanOut(simulation, spec, stats, balancers) : null;
        this.pool = spec.servers().containers().isPresent()
                ? new ServerPool(simulation, spec.servers().servers().getFirst(), servers, this)
                : null;
        this.metered = directory == null ? null : new MeteredDiscovery(simulation, spec, window, directory);
        this.registrations = metered == null || pool == null ? null : new Registrations(spec.name(), metered);
        this.discovery = metered == null ? new KnownServers(servers.count()) : pool == null ? metered : registrations;
        this.lists = metered == null ? null : metered.lists();
        balancers.lists(lists);
        balancers.diagnosis().listedIn(directory);
        if (metered != null) {
            metered.checks(spec.name(), pool == null ? new DirectChecks(servers) : pool::check);
        }
        DoubleSupplier known = pool == null ? null : pool::staleNanos;
        DoubleSupplier stale = metered == null ? known : metered::staleNanos;
        this.balancerMeter = new BalancerMeter(simulation, spec, stats, balancers, metered, stale);
        if (spec.caller().isPresent()) {
            stats.watchServers(() -> servers.all().stream()
                    .filter(SimServer::isInService)
                    .mapToLong(SimServer::present)
                    .sum());
        }
    }

    @Override
    RequestTarget entry() {
        return fanOut == null ? balancers : fanOut;
    }

    @Override
    Inquiry inquiry() {
        return fanOut == null ? balancers.diagnosis() : fanOut;
    }

    @Override
    void calls(Calls calls) {
        balancers.diagnosis().calls(calls.follow(simulation, balancers.causes()));
    }

    @Override
    public void runIn(Replicas replicas) {
        balancers.diagnosis().replicas(replicas);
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
    public Optional<DiscoverySpec> registry() {
        return spec.balancer().discovery().filter(any -> registrations != null);
    }

    @Override
    public void registers(SimServer server, int machine) {
        registrations.add(server.number(), machine);
        reports.cameUp(server);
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
        if (metered != null) {
            metered.watch(witness, number);
        }
    }

    @Override
    void trace(Tracing tracing) {
        balancers.trace(tracing);
    }

    /** Exempts the servers of time 0 from slow start, even if a registry lists them only later. */
    void startsRunning() {
        balancers
                .all()
                .forEach(balancer -> balancer.roster()
                        .alreadyRunning(server -> simulation.now() == 0
                                || (discovery instanceof MeteredDiscovery registry && registry.wasAlwaysUp(server))));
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
        balancers.markWarmup();
        balancerMeter.markWarmup();
        balancers.keyMoves().markWarmup();
    }

    @Override
    void markEnd() {
        super.markEnd();
        balancers.markEnd();
        balancerMeter.markEnd();
        if (lists != null) {
            lists.markEnd(simulation.now());
        }
        balancers.keyMoves().markEnd();
        balancers.endpoints().ifPresent(endpoints -> endpoints.stats().markEnd(simulation.now()));
    }

    @Override
    void close(long now) {
        balancers.close();
    }

    @Override
    void measure(String prefix, Map<String, Double> measures) {
        super.measure(prefix, measures);
        stats.measureRecovery(prefix, measures);
        if (balancers.callStats() != null) {
            balancers.callStats().measure(prefix, measures);
        }
        balancerMeter.measure(prefix, measures);
        if (lists != null) {
            lists.measure(prefix, measures);
        }
        balancers.keyMoves().measure(prefix, measures);
        balancers.endpoints().ifPresent(endpoints -> endpoints.stats().measure(prefix, measures));
        measures.computeIfPresent(prefix + ConnectionStats.UNCONNECTED, (name, mean) -> mean + meanAbandoned());
        measureCauses(prefix, measures);
    }

    /** The model of connections opens those too that a policy never asks for again. */
    private double meanAbandoned() {
        long nanos = 0;
        for (long since : balancers.abandoned().values()) {
            nanos += Math.max(0, measuredPart.endNanos() - Math.max(since, measuredPart.warmupNanos()));
        }
        return (double) nanos / (measuredPart.endNanos() - measuredPart.warmupNanos());
    }

    private void measureCauses(String prefix, Map<String, Double> measures) {
        if (!measured && fanOut != null) {
            fanOut.countUnanswered();
        } else if (!measured) {
            balancers.diagnosis().countUnanswered();
        }
        measured = true;
        double utilisation = measures.get(prefix + Measures.UTILISATION);
        double busiest = utilisation * measures.getOrDefault(prefix + Measures.IMBALANCE, 0.0);
        for (ServerLoad load : pool == null ? List.<ServerLoad>of() : loads()) {
            busiest = Math.max(busiest, load.utilisation());
        }
        double arrivals = measures.get(prefix + Measures.ARRIVALS);
        double offered = spec.loadAt(arrivals);
        double handshakes = measures.getOrDefault(prefix + ConnectionStats.Event.OPENED.measure, 0.0)
                * spec.balancer()
                        .connections()
                        .map(ConnectionSpec::connectCostNanos)
                        .orElse(0L)
                / (measuredPart.endNanos() - measuredPart.warmupNanos());
        balancers
                .causes()
                .measured(new Facts(
                        utilisation,
                        busiest,
                        balancers.diagnosis().avoidableWaits(),
                        balancers.diagnosis().keptOut(),
                        measures.getOrDefault(prefix + ConnectionStats.UNCONNECTED, 0.0),
                        balancers
                                .endpoints()
                                .map(each -> each.stats().meanUnknown()
                                        / balancers.all().size())
                                .orElse(0.0),
                        List.copyOf(balancers.abandoned().keySet()),
                        (int) servers.all().stream()
                                .filter(server -> server.requests() > 0)
                                .count(),
                        offered,
                        measures.getOrDefault(prefix + Measures.WASTED_WORK, 0.0),
                        repeatsRequests(),
                        measures.getOrDefault(prefix + Measures.EJECTIONS, 0.0) > 0,
                        balancers.diagnosis().countKey(),
                        pool == null ? Optional.empty() : pool.reset(),
                        spec.calls().holdsCore() && (pool == null ? 2 * offered < utilisation : threadsMostlyWait()),
                        handshakes > spec.workAt(arrivals),
                        servers.cpuSupply()));
    }

    /** Returns what the trial has shown about it, once it is measured. */
    Facts facts() {
        return balancers.causes().facts();
    }

    @Override
    void waitsFor(OverloadedCallee callee) {
        super.waitsFor(callee);
        balancers.causes().waitsFor(callee);
    }

    @Override
    void watchGroup() {
        stats.watchOutages();
        balancers.causes().noteWaits();
    }

    @Override
    Optional<GroupRules> groupRules() {
        return balancers.causes().ofGroup();
    }

    @Override
    void exposedToGroup(List<GroupRules> calls, boolean alone) {
        balancers.causes().exposedToGroup(calls, alone);
    }

    void beyondCapacity(boolean beyond) {
        balancers.causes().beyondCapacity(beyond);
    }

    private boolean threadsMostlyWait() {
        double computing = servers.all().stream()
                .map(SimServer::cpuLosses)
                .mapToDouble(losses -> losses == null ? 0 : losses.computingArea())
                .sum();
        return 2 * computing < servers.busyArea();
    }

    @Override
    void skipCauses() {
        balancers.causes().skip();
    }

    @Override
    void record(String prefix, Recording recording) {
        CallStats calls = balancers.callStats();
        balancers.causes().record(prefix, stats.measured(), calls == null ? 0 : calls.requests(), recording);
        if (lists != null) {
            lists.record(spec.name(), recording);
        }
        balancers.endpoints().ifPresent(each -> each.stats().record(spec.name(), recording));
    }

    @Override
    void censored(String prefix, boolean overloaded, Map<String, Double> times) {
        stats.censored(prefix, times);
        if (lists != null) {
            lists.censored(prefix, times);
        }
        balancers.endpoints().ifPresent(each -> each.stats().censored(prefix, times));
    }

    @Override
    List<TimelineEvent> timeline(String prefix) {
        List<TimelineEvent> timeline = new ArrayList<>(balancers.timeline());
        if (lists != null) {
            timeline.addAll(lists.timeline(server -> prefix + ServerSpec.name(server)));
        }
        return timeline;
    }

    @Override
    boolean backlogGrows(List<FaultBand> passing) {
        return stats.backlogGrows(true) && !stats.isExplainedBy(passing);
    }

    /** A limit or a timeout counts once it acts. Until then, a trial shows neither the losses nor the waits that are to come. */
    @Override
    boolean sheds(double excess) {
        if (!LoadModel.hasLimit(spec) && spec.caller().isEmpty()) {
            return failsLately(excess);
        }
        return 2 * stats.failures() >= excess || (failsLately(excess) && stats.lateFailures() >= CLEAR_SHARE);
    }

    @Override
    boolean spreads(double perSecond) {
        if (spec.balancer().policy().provider().hasFixedShares()
                && spec.fanOut().isEmpty()) {
            return true;
        }
        double all =
                (double) servers.all().stream().mapToLong(SimServer::requests).sum();
        double work = perSecond / 1e9 * spec.legs() * spec.work().mean();
        // A server's count of requests varies by its square root.
        return servers.all().stream()
                .allMatch(server -> work * (server.requests() - Math.sqrt((double) server.requests()))
                        <= all * server.spec().cores() * speedAtEnd(server));
    }

    @Override
    boolean repeatsRequests() {
        return balancers.callStats() != null && balancers.callStats().hasExtraAttempts();
    }
}
