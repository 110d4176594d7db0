package dev.drydock.sim.service;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.Ending;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.CallStats;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.ConnectionStats;
import dev.drydock.record.course.ListStats;
import dev.drydock.record.course.Miss;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.RequestMeasures;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.EndState;
import dev.drydock.sim.measure.Explaining;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.service.balancer.KeyMoves;
import dev.drydock.sim.service.call.CalledGroup;
import dev.drydock.sim.service.fault.ServerFaults;
import dev.drydock.sim.service.measure.BalancerMeter;
import dev.drydock.sim.service.measure.ServerMeter;
import dev.drydock.sim.service.measure.ServiceLaws;
import dev.drydock.sim.service.queue.Handovers;
import dev.drydock.sim.service.queue.QueueLaws;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.traffic.ServiceTraffic;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** All services and queues of one simulation, and their traffic. */
public final class Services implements Part, EndState, Explaining {
    /** A trial waits for up to three hours of delays. */
    private static final long LONGEST_DELAYS = 3 * 3_600_000_000_000L;

    private final Simulation simulation;
    private final ServicesSpec spec;
    private final List<Service> services = new ArrayList<>();
    private final Map<String, ServiceTraffic> traffic = new LinkedHashMap<>();
    private final List<ServerFaults> faults = new ArrayList<>();
    /** The queues that hold messages back for a time which the trial can wait for. */
    private final List<QueuedService> delaying;
    /** The most by which they make the trial longer. */
    private final long allDelays;

    private final GroupExposure exposure;

    /** Null if no service calls it. */
    private final CalledGroup group;

    /** Null until the trial is measured. */
    private SteadyStates steady;

    /**
     * Creates services.
     *
     * @param directory in which the servers of services with discovery are listed; null if there are none
     * @param group null if no service calls it
     */
    public Services(Simulation simulation, ServicesSpec spec, Directory directory, CalledGroup group) {
        this.simulation = simulation;
        this.spec = spec;
        this.group = group;
        long end = spec.measure().durationNanos();
        MessageRoutes routes = new MessageRoutes(spec.services());
        Handovers handovers = new Handovers();
        for (ServiceSpec each : spec.services()) {
            boolean listed = directory != null && each.balancer().discovery().isPresent();
            Window window = spec.measure().window();
            Service service = each.broker().isPresent()
                    ? new QueuedService(simulation, each, window, isAwaited(each), routes, handovers)
                    : new BalancedService(simulation, each, window, listed ? directory : null);
            services.add(service);
            if (spec.measure().startsRunning() && service instanceof BalancedService balanced) {
                balanced.startsRunning();
            }
            if (each.traffic().isPresent()) {
                traffic.put(each.name(), new ServiceTraffic(simulation, each, service.entry(), end));
            }
        }
        for (int i = 0; i < services.size(); i++) {
            ServiceSpec each = services.get(i).spec;
            faults.add(new ServerFaults(each, prefix(i), end, simulation::stream));
        }
        services.forEach(service -> service.connect(this::named, group));
        this.exposure = new GroupExposure(spec, services);
        this.delaying = queues().filter(queue -> queue.delay > 0 && queue.delay <= LONGEST_DELAYS)
                .toList();
        this.allDelays = (long) Math.min(LONGEST_DELAYS, routes.allDelaysNanos());
    }

    /** Returns true if clients of a closed loop, or other services, wait for its answers. */
    private boolean isAwaited(ServiceSpec service) {
        return service.traffic()
                        .filter(each -> each.arrivals() instanceof ArrivalSpec.Closed)
                        .isPresent()
                || spec.services().stream()
                        .flatMap(each -> each.calls().calls().stream())
                        .anyMatch(call -> call.service().equals(service.name()));
    }

    private Stream<QueuedService> queues() {
        return services.stream().filter(QueuedService.class::isInstance).map(QueuedService.class::cast);
    }

    private Service named(String name) {
        return services.stream()
                .filter(service -> service.spec.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Traces attempts, if tracing is on, and reports everything to the witness of services, if there is one. */
    public void trace(Tracing tracing) {
        ServiceWitness witness = tracing.serviceWitness();
        for (int i = 0; witness != null && i < services.size(); i++) {
            services.get(i).watch(witness, i);
        }
        if (tracing.on()) {
            services.forEach(service -> service.trace(tracing));
        }
    }

    /** Starts the traffic. */
    @Override
    public void start() {
        // Dead letters of a backlog may go to any service, so those without a broker start first.
        services.stream().filter(BalancedService.class::isInstance).forEach(Service::start);
        queues().forEach(queue -> queue.spec
                .queue()
                .map(each -> each.contents().backlog())
                .filter(count -> count > 0)
                .ifPresent(count -> traffic.get(queue.spec.name()).preload(count)));
        queues().forEach(Service::start);
        for (int i = 0; i < services.size(); i++) {
            SimServers servers = services.get(i).servers;

            faults.get(i)
                    .start(
                            simulation,
                            changed -> changed.forEach(
                                    (server, now) -> servers.at(server).condition(now)));
        }
        traffic.values().forEach(ServiceTraffic::start);
    }

    /**
     * Returns the servers of a service that runs in containers.
     *
     * @throws IllegalArgumentException if there is no such service, or it has servers of its own
     */
    public ServerPool pool(String name) {
        for (Service service : services) {
            if (service.spec.name().equals(name) && service.pool() != null) {
                return service.pool();
            }
        }
        throw new IllegalArgumentException("there is no service " + name + " whose servers are containers");
    }

    /** Returns the queue of this name, or that of a service with a broker; empty for any other name. */
    public Optional<PulledQueue> queue(String name) {
        return queues().filter(queue -> queue.spec.name().equals(name))
                .findFirst()
                .map(QueuedService::pulled);
    }

    /** Marks the end of the warm-up. */
    @Override
    public void markWarmup() {
        services.forEach(Service::markWarmup);
    }

    /** Marks the end of the load, after which no requests arrive. */
    @Override
    public void markEnd() {
        services.forEach(Service::markEnd);
        for (Service service : services) {
            service.stats.markStateAtEnd(
                    isFaulty(service)
                            || ServiceEnding.needed(service, this::named).stream()
                                    .anyMatch(this::isFaulty),
                    spec.callsGroup() && group.entry().isRescued());
        }
    }

    private boolean isFaulty(Service service) {
        return service.servers.all().stream()
                        .anyMatch(server ->
                                !server.isInService() || server.condition().speed() < 1)
                || (service.spec.calls().toGroup() && group.entry().isInTrouble());
    }

    /** Returns true while requests are in progress, for at most as long again as the load lasted, and for any delays. */
    @Override
    public boolean isBusy() {
        return underWay() > 0 && simulation.now() <= horizon();
    }

    /** Returns the number of requests in progress, without messages that are meant to stay in their queue. */
    public long underWay() {
        long sum = 0;
        for (Service service : services) {
            sum += service.keepsAll() ? 0 : service.stats.begun() - service.stats.over();
        }
        return sum;
    }

    /** Adds all measures, after {@link #markEnd}. */
    @Override
    public void measure(Map<String, Double> measures) {
        if (steady == null) {

            long until = Math.max(horizon(), simulation.now());
            queues().forEach(queue -> queue.over(until));
            services.forEach(service -> service.close(simulation.now()));
            services.forEach(service -> service.bookkeeping()
                    .arrivals()
                    .forEach(arrived -> service.stats.unanswered(arrived, until - arrived)));
            exposure.measure();
            steady = new SteadyStates(spec, services, exposure);
            // A group has been measured before, under the name that now goes to the first service.
            Optional.ofNullable(measures.remove(Measures.OVERLOADED))
                    .ifPresent(ofGroup -> measures.put(Measures.OVERLOADED_OPERATIONS, ofGroup));
        }
        for (int i = 0; i < services.size(); i++) {
            Service service = services.get(i);
            service.measure(prefix(i), measures);
            measures.replace(prefix(i) + Measures.OVERLOADED, steady.isOverloaded(service) ? 1.0 : 0.0);
            if (steady.isOverloaded(service)) {
                measures.replace(prefix(i) + Measures.RECOVERED, 0.0);
            }
        }
        services.forEach(service -> {
            steady.behind(service).ifPresent(service::waitsFor);
            if (service instanceof BalancedService balanced) {
                balanced.beyondCapacity(steady.isBeyondCapacity(service));
            }
        });
    }

    @Override
    public void skipCauses() {
        services.forEach(Service::skipCauses);
    }

    @Override
    public void record(Recording recording) {
        for (int i = 0; i < services.size(); i++) {
            Service service = services.get(i);
            service.record(prefix(i), recording);
            service.reported().record(service.spec.name(), prefix(i), offered(service), recording);
        }
        steady.bottlenecks().forEach(recording::add);
    }

    @Override
    public void censored(Map<String, Double> measures, Map<String, Double> times) {
        for (int i = 0; i < services.size(); i++) {
            services.get(i).censored(prefix(i), steady.isOverloaded(services.get(i)), times);
        }
    }

    /** Counts requests where they are sent, so that one that the service never noticed is missed. */
    private long offered(Service service) {
        ServiceTraffic own = traffic.get(service.spec.name());
        return (own == null ? 0 : own.sent())
                + services.stream().mapToLong(caller -> caller.sentTo(service)).sum();
    }

    /** Returns until when requests may still be answered. */
    @Override
    public long horizon() {
        long duration = spec.measure().durationNanos();
        long lastDue = duration;
        for (int i = 0; i < delaying.size(); i++) {
            lastDue = Math.max(lastDue, delaying.get(i).lastDue());
        }
        return duration + Math.min(lastDue, duration + allDelays);
    }

    /** Adds the histograms of sojourn and waiting times, in nanoseconds. */
    @Override
    public void latencies(SortedMap<String, Histogram> latencies) {
        for (int i = 0; i < services.size(); i++) {
            latencies.put(
                    prefix(i) + Measures.SOJOURN, services.get(i).reported().sojourn());
            latencies.put(prefix(i) + Measures.WAIT, services.get(i).reported().waiting());
        }
    }

    /** Returns how the load was spread over the servers of all services; empty if there are too many. */
    @Override
    public List<ServerLoad> loads() {
        return services.stream().flatMap(service -> service.loads().stream()).toList();
    }

    /** Returns what callers of the first service with traffic measured, interval by interval. */
    @Override
    public List<SeriesPoint> series() {
        return services.get(entry()).reported().series(spec.measure().durationNanos());
    }

    /** Returns the faults of the servers of all services with their durations. */
    @Override
    public List<FaultBand> bands() {
        return Stream.concat(faults.stream(), queues().map(QueuedService::outages))
                .flatMap(each -> each.bands().stream())
                .toList();
    }

    /** Returns, in order, when servers crashed, started, paused and continued, and which ones balancers used. */
    @Override
    public List<TimelineEvent> timeline() {
        List<TimelineEvent> timeline = new ArrayList<>();
        for (int i = 0; i < services.size(); i++) {
            timeline.addAll(faults.get(i).timeline());
            timeline.addAll(services.get(i).timeline(prefix(i)));
        }
        timeline.sort(Comparator.comparingLong(TimelineEvent::timeNanos));
        return timeline;
    }

    @Override
    public List<Ending> endings() {
        return IntStream.range(0, services.size())
                .mapToObj(i -> ServiceEnding.of(services.get(i), faults.get(i)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns traffic that never came or stopped, and faults that the trial does not reach. */
    @Override
    public List<Miss> misses() {
        List<Miss> missing = new ArrayList<>();
        for (Service service : services) {
            service.spec
                    .traffic()
                    .flatMap(given -> Completeness.ofTraffic(
                            service.spec.name(),
                            given.clients(),
                            service.stats.begun(),
                            traffic.get(service.spec.name()).awaited(),
                            spec.measure().durationNanos()))
                    .ifPresent(missing::add);
        }
        faults.forEach(each -> missing.addAll(each.tooLate()));
        queues().forEach(queue -> missing.addAll(queue.outages().tooLate()));
        return missing;
    }

    /** Returns the verdicts on the laws of queues, on conservation and on Little's law. */
    @Override
    public List<Verdict> verdicts() {
        List<Verdict> verdicts = new ArrayList<>(
                QueueLaws.verdicts(queues().map(QueuedService::laws).toList()));
        verdicts.addAll(
                ServiceLaws.verdicts(services.stream().map(Service::bookkeeping).toList()));
        return verdicts;
    }

    /** Returns the prefix of a service's measures: none for the first one with traffic, its name for the others. */
    private String prefix(int index) {
        return index == entry() ? "" : services.get(index).spec.name() + ".";
    }

    private int entry() {
        for (int i = 0; i < services.size(); i++) {
            if (services.get(i).spec.traffic().isPresent()) {
                return i;
            }
        }
        throw new IllegalStateException("some service has traffic");
    }

    /** Declares the measures of each service. */
    public static List<Measure> measures() {
        return Stream.of(
                        RequestMeasures.outcomes(),
                        ServerMeter.measures(),
                        CallStats.measures(),
                        BalancerMeter.measures(),
                        ListStats.measures(),
                        ConnectionStats.measures(),
                        KeyMoves.measures(),
                        QueueMeasures.all(),
                        RequestMeasures.latencies())
                .flatMap(List::stream)
                .map(Measure::ownable)
                .toList();
    }
}
