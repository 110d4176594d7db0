package dev.drydock.sim.service;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.record.FaultBand;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.call.CalledGroup;
import dev.drydock.sim.service.call.Calls;
import dev.drydock.sim.service.call.Calls.Callee;
import dev.drydock.sim.service.call.GroupCall;
import dev.drydock.sim.service.cause.GroupRules;
import dev.drydock.sim.service.cause.Inquiry;
import dev.drydock.sim.service.cause.OverloadedCallee;
import dev.drydock.sim.service.measure.InProgress;
import dev.drydock.sim.service.measure.ServerMeter;
import dev.drydock.sim.service.measure.ServiceLaws;
import dev.drydock.sim.service.server.CpuSupply;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestTarget;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Assembles one service: its servers, what brings requests to them, and their measurement. Requests do not pass through it. */
abstract class Service {
    final Simulation simulation;
    final ServiceSpec spec;
    final ServiceStats stats;
    final SimServers servers;
    final ServerMeter serverMeter;

    /** Null if it calls no other service. */
    private Calls downstream;
    /** Empty unless the servers have faults. */
    private List<Double> speedsAtEnd = List.of();
    /** Empty unless its servers were containers, and as many as there can be, at the end of the load. */
    Optional<CpuSupply.Room> roomAtEnd = Optional.empty();
    /** The most containers that it had at once until the end; 0 if its servers are none. */
    int mostReplicas;

    /**
     * Creates the servers of a service.
     *
     * @param window the measured part of the trial
     */
    Service(Simulation simulation, ServiceSpec spec, Window window) {
        this.simulation = simulation;
        this.spec = spec;
        this.stats = new ServiceStats(window);
        if (spec.traffic().map(TrafficSpec::arrivals).orElse(null) instanceof ArrivalSpec.Closed loop) {
            stats.hasClients(loop.clients());
        }
        this.servers = new SimServers(simulation, spec);
        this.serverMeter = new ServerMeter(simulation, spec, servers);
    }

    /** Returns the target of requests. */
    abstract RequestTarget entry();

    /** Returns its servers if they are containers; null if all exist from the start. */
    abstract ServerPool pool();

    /** Returns its requests in progress. */
    abstract InProgress inProgress();

    abstract void start();

    /** Reports everything to a witness, which knows the service by this number. */
    abstract void watch(ServiceWitness witness, int number);

    abstract void trace(Tracing tracing);

    /** Returns its key events, other than faults. */
    abstract List<TimelineEvent> timeline(String prefix);

    /** Leaves its causes out of the record, if that saves time. */
    void skipCauses() {}

    /** Adds its causes and tracks, other than those of its requests; the prefix is that of its measures. */
    abstract void record(String prefix, Recording recording);

    /** Returns the statistics that it reports. They differ from {@link #stats} if its messages can end in other queues. */
    ServiceStats reported() {
        return stats;
    }

    /** Returns true if nothing is meant to end its requests, as in a queue of dead letters. */
    boolean keepsAll() {
        return false;
    }

    /** Notes after the trial that it waits for a service that cannot serve more, which its causes then name. */
    void waitsFor(OverloadedCallee callee) {
        if (pool() != null && callee.beyondCapacity()) {
            pool().behind = Optional.of(callee);
        }
    }

    /** Starts to note what is compared with the times of the group, for which it waits. */
    void watchGroup() {}

    /** Returns what its own calls to the group show, after the trial; empty if it makes none. */
    abstract Optional<GroupRules> groupRules();

    /**
     * Notes after the trial which calls to the group can have held it up.
     *
     * @param alone false if the servers or the traffic of any service were disturbed too
     */
    abstract void exposedToGroup(List<GroupRules> calls, boolean alone);

    /** Ends what is still being measured when the trial is over. */
    void close(long now) {}

    /** Returns true if a noticeable share of this service's messages moved on to the other service, so a backlog there delays them. */
    boolean dependsOn(Service other) {
        return false;
    }

    /** Returns how the load was spread over its servers. */
    List<ServerLoad> loads() {
        return serverMeter.loads();
    }

    /**
     * Adds the times that had not ended with the load.
     *
     * @param overloaded whether it has no steady state
     */
    void censored(String prefix, boolean overloaded, Map<String, Double> times) {}

    /** Returns true if its backlog kept growing, and not only because of these faults and spikes. */
    abstract boolean backlogGrows(List<FaultBand> passing);

    /** Returns true if its losses make up for a load of which this share is beyond the capacity. */
    abstract boolean sheds(double excess);

    /** Returns true if it shares out requests so that each server keeps up with this rate, which all together can serve. */
    abstract boolean spreads(double perSecond);

    /** Returns true if requests reached its servers more than once. */
    abstract boolean repeatsRequests();

    /** Returns true if its latest failures are at least half of this share; the other half allows for chance. */
    final boolean failsLately(double share) {
        return stats.lateFailures() > 0 && 2 * stats.lateFailures() >= share;
    }

    /** Returns the speed that faults left a server with at the end of the load; 0 if it did not serve. */
    final double speedAtEnd(SimServer server) {
        return speedsAtEnd.isEmpty() ? server.spec().speed() : speedsAtEnd.get(server.number());
    }

    /**
     * Finds the other services to which it sends requests.
     *
     * @param group null if no service calls it
     */
    void connect(Function<String, Service> named, CalledGroup group) {
        List<Callee> callees = new ArrayList<>();
        for (CallSpec call : spec.calls().calls()) {
            if (call.toGroup()) {
                callees.add(new GroupCall(simulation, spec, callees.size(), servers, group));
            } else {
                Service other = named.apply(call.service());
                callees.add(new Calls.OtherService(other.spec, other.entry(), other.inquiry()));
            }
        }
        if (!callees.isEmpty()) {
            downstream = new Calls(spec, servers, callees);
            servers.downstream(downstream);
            calls(downstream);
        }
    }

    /** Learns of its calls to other services, if it has any. */
    void calls(Calls calls) {}

    /** Returns what tells callers what became of their requests; null if a broker takes them. */
    Inquiry inquiry() {
        return null;
    }

    /** Returns the number of requests that this service has sent to another. */
    long sentTo(Service other) {
        return downstream == null ? 0 : downstream.sentTo(other.spec.name());
    }

    void markWarmup() {
        stats.markWarmup(simulation.now());
        serverMeter.markWarmup();
    }

    void markEnd() {
        stats.markEnd(simulation.now());
        serverMeter.markEnd();
        if (servers.cpuSupply() != null) {
            mostReplicas = servers.cpuSupply().mostAtOnce();
            roomAtEnd = spec.servers()
                    .containers()
                    .flatMap(ContainerServers::ceiling)
                    .flatMap(most -> servers.cpuSupply().room(most.replicas()));
        }
        if (!spec.servers().faults().isEmpty()) {
            speedsAtEnd = servers.all().stream()
                    .map(server -> server.isInService()
                            ? server.spec().speed() * server.condition().speed()
                            : 0)
                    .toList();
        }
    }

    /** Adds all measures, with this prefix before their names. */
    void measure(String prefix, Map<String, Double> measures) {
        reported().measure(prefix, measures);
        serverMeter.measure(prefix, measures);
    }

    final ServiceLaws bookkeeping() {
        return new ServiceLaws(simulation, spec.name(), stats, servers, inProgress());
    }
}
