package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.Dispatcher;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.balance.TimelineNotes;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.course.CallStats;
import dev.drydock.record.course.ListStats;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.connection.Endpoints;
import dev.drydock.sim.service.information.ServerReports;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.FanOutSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.AttemptWork;
import dev.drydock.sim.service.traffic.BalancerChoice;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import dev.drydock.sim.service.traffic.RequestTarget;
import dev.drydock.sim.trace.Tracing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The balancers of one service and their requests in progress. Each request goes to one of them. */
public final class Balancers implements RequestTarget {
    final Simulation simulation;
    final ServiceSpec spec;
    final SimServers servers;
    final ServerReports reports;
    final Rows<SimRequest> requests = new Rows<>(SimRequest::new);
    final Zones zones;
    final TimelineNotes notes;
    final KeyMoves keyMoves;
    final ServiceCauses causes;
    final RequestDiagnosis diagnosis;
    /** Outcomes of requests; null if each is only part of a request that asks several servers. */
    final ServiceStats stats;
    /** What callers and servers did to requests; null if there is nothing to report. */
    final CallStats callStats;

    /** Null whenever {@link #callStats} is. */
    final WastedWork wasted;
    /** Null if all attempts of a request have the same work. */
    final AttemptWork attemptWork;
    /** Null if requests need not go to different servers. */
    final DistinctServers distinct;

    /** Null if requests need no connections. */
    final Endpoints endpoints;

    /** Null if balancers have no limit on the requests at a server. */
    final HeldAttempts held;
    /** Counts the requests that wrong lists cost; null if the servers are in no registry. */
    ListStats lists;

    private final List<TimelineEvent> timeline = new ArrayList<>();
    private final Balancer[] all;
    private final BalancerChoice spread;

    /**
     * Creates balancers that know no server yet.
     *
     * @param window the measured part of the trial
     * @param stats counts requests that ask one server
     */
    public Balancers(
            Simulation simulation,
            ServiceSpec spec,
            Window window,
            ServiceStats stats,
            SimServers servers,
            ServerReports reports) {
        this.simulation = simulation;
        this.spec = spec;
        this.servers = servers;
        this.reports = reports;
        this.stats = spec.fanOut().isPresent() ? null : stats;
        boolean reported = spec.withdraws() || spec.servers().admission().isPresent();
        this.callStats = reported ? new CallStats(window) : null;
        this.wasted = reported ? new WastedWork(servers, callStats) : null;
        this.attemptWork = spec.drawsAttempts() ? new AttemptWork(spec.work()) : null;
        this.distinct = spec.fanOut()
                .filter(fanOut -> fanOut.spread() == FanOutSpec.Spread.DISTINCT)
                .map(each -> new DistinctServers())
                .orElse(null);
        this.keyMoves = new KeyMoves(spec);
        this.zones = new Zones(spec);
        this.spread = new BalancerChoice(spec, simulation::stream);
        int count = spec.balancer().count();
        this.notes = new TimelineNotes(
                spec.name(),
                count,
                text -> timeline.add(new TimelineEvent(simulation.now(), TimelineEvent.Kind.REMARK, "-", 0, text)));
        this.endpoints =
                spec.balancer().connections().isPresent() ? new Endpoints(simulation, spec, window, servers) : null;
        this.held = spec.balancer().slots().limits() ? new HeldAttempts() : null;
        this.causes = new ServiceCauses(spec, window);
        this.diagnosis = new RequestDiagnosis(this);
        this.all = create(count);
        reports.listeners(all());
    }

    private Balancer[] create(int count) {
        boolean shares = spec.balancer()
                .connections()
                .filter(connections -> connections.sharesProxy(spec.balancer().policy()))
                .isPresent();
        Map<Integer, Balancer> proxies = new TreeMap<>();
        List<Balancer> created = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            Integer zone = zones.ofBalancers().get(number);
            Balancer balancer = endpoints != null
                    ? new ConnectedBalancer(this, number, proxies.get(zone))
                    : held != null ? new CappedBalancer(this, number) : new Balancer(this, number, null);
            created.add(balancer);
            if (shares) {
                proxies.putIfAbsent(zone, balancer);
            }
        }
        return created.toArray(Balancer[]::new);
    }

    /** Sets what counts the requests that wrong lists cost; null for nothing. Call it before {@link #start}. */
    public void lists(ListStats counting) {
        lists = counting;
    }

    /** Starts the balancers, which learn their servers from this discovery. */
    public void start(Discovery discovery) {
        all().forEach(Balancer::start);
        for (int number = 0; number < all.length; number++) {
            discovery.subscribe(spec.name(), number, all[number].roster()::listed);
        }
    }

    @Override
    public void begin(RequestDraw demand, RequestOrigin origin, int tag) {
        Balancer balancer = choose(demand);
        balancer.begin(balancer.receive(demand, origin, tag));
    }

    /** Creates a request that arrives now; it must still {@linkplain SimRequest#begin begin}. */
    public SimRequest open(RequestDraw demand, RequestOrigin origin, int tag) {
        return choose(demand).receive(demand, origin, tag);
    }

    private Balancer choose(RequestDraw demand) {
        return all[all.length == 1 ? 0 : spread.next(demand.key)];
    }

    /** Returns all balancers, by number. */
    public List<Balancer> all() {
        return List.of(all);
    }

    /** Returns the counts of the service's requests by cause. */
    public ServiceCauses causes() {
        return causes;
    }

    /** Returns what finds the causes of its requests, or of their legs. */
    public RequestDiagnosis diagnosis() {
        return diagnosis;
    }

    /** Returns the zones of the service. */
    public Zones zones() {
        return zones;
    }

    /** Returns the servers' side of connections; empty if requests need none. */
    public Optional<Endpoints> endpoints() {
        return Optional.ofNullable(endpoints);
    }

    /** Returns how often keys changed their server. */
    public KeyMoves keyMoves() {
        return keyMoves;
    }

    /** Returns what callers and servers did to requests; null if there is nothing to report. */
    public CallStats callStats() {
        return callStats;
    }

    /** Marks the end of the warm-up. */
    public void markWarmup() {
        if (callStats != null) {
            callStats.markWarmup(servers.busyArea(), breakerOpenings());
            wasted.markWarmup();
        }
    }

    /** Marks the end of the load. */
    public void markEnd() {
        if (callStats != null) {
            callStats.markEnd(servers.busyArea(), breakerOpenings());
            wasted.markEnd();
        }
    }

    /** Counts the requests and the work that have not ended when the trial has. */
    public void close() {
        if (callStats != null) {
            requests.all().filter(request -> request.inProgress).forEach(request -> {
                callStats.unanswered(request.arrived, request.attempts());
                diagnosis.countRepetitions(request);
            });
            wasted.close();
        }
    }

    /** Returns what sends related requests to different servers; null if they may go to the same one. */
    public DistinctServers distinct() {
        return distinct;
    }

    /** Starts tracing attempts. */
    public void trace(Tracing tracing) {
        all().forEach(balancer -> balancer.trace(tracing));
    }

    /** Starts to report everything to a witness, which knows the service by this number. */
    public void watch(ServiceWitness witness, int service) {
        all().forEach(balancer -> balancer.watch(witness, service));
    }

    /** Returns the timeline of all balancers, in order. */
    public List<TimelineEvent> timeline() {
        return timeline;
    }

    /** Returns the number of requests in progress. */
    public int underWay() {
        return requests.size();
    }

    /** Returns when each request in progress arrived. */
    public LongStream arrivals() {
        return requests.all().filter(request -> request.inProgress).mapToLong(request -> request.arrived);
    }

    /** Returns the usable servers to which no balancer has asked to connect again, each with the time since when. */
    public SortedMap<Integer, Long> abandoned() {
        SortedMap<Integer, Long> common = all[0].abandoned();
        for (int number = 1; number < all.length && !common.isEmpty(); number++) {
            SortedMap<Integer, Long> own = all[number].abandoned();
            common.keySet().retainAll(own.keySet());
            common.replaceAll((server, since) -> Math.max(since, own.get(server)));
        }
        return common;
    }

    /** Returns how often circuit breakers have opened. */
    private long breakerOpenings() {
        return all().stream().mapToLong(Dispatcher::breakerOpenings).sum();
    }
}
