package dev.drydock.sim.service.server;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Arrays;
import java.util.List;

/** The servers of one service, by number, and the jobs that are there or in transit. */
public final class SimServers {
    final Simulation simulation;
    final ServiceSpec spec;
    /** Whether senders may cancel jobs. */
    final boolean hasCaller;

    final Jobs jobs;
    private SimServer[] servers;
    /** Number of requests at each server: in one array, as policies read many of them. */
    private int[] requests;

    ServerObserver observer;
    ConditionListener conditions = (server, condition) -> {};
    Discovery discovery;
    /** Null if no other service is called. */
    Downstream downstream;

    /** Creates the servers that a service has from the start. */
    public SimServers(Simulation simulation, ServiceSpec spec) {
        this.simulation = simulation;
        this.spec = spec;
        this.hasCaller = spec.withdraws() || spec.balancer().connections().isPresent();
        this.jobs = new Jobs(simulation);
        List<ServerSpec> first = spec.servers().containers().isPresent()
                ? List.of()
                : spec.servers().servers();
        this.requests = new int[first.size()];
        this.servers = new SimServer[first.size()];
        Arrays.setAll(servers, number -> SimServer.of(this, number, first.get(number)));
    }

    /** Adds a server, which has not started yet. */
    public SimServer add(ServerSpec server) {
        int number = servers.length;
        servers = Arrays.copyOf(servers, number + 1);
        requests = Arrays.copyOf(requests, number + 1);
        servers[number] = SimServer.of(this, number, server);
        observer.opened(servers[number]);
        conditions.became(number, Condition.WELL);
        return servers[number];
    }

    /** Sets the observer of the jobs at servers. */
    public void observer(ServerObserver seeing) {
        observer = seeing;
    }

    /** Sets the listener for the conditions of servers, and reports the present ones to it. */
    public void conditions(ConditionListener listener) {
        conditions = listener;
        all().forEach(server -> listener.became(server.number, server.condition()));
    }

    /** Reports everything that happens at the servers to a witness as well, which knows them by the service's number. */
    public void watch(ServiceWitness witness, int service) {
        WatchedServers watched = new WatchedServers(simulation, observer, witness, service);
        all().forEach(watched::introduce);
        observer = watched;
    }

    /** Sets the other services that servers call before they answer. */
    public void downstream(Downstream others) {
        downstream = others;
    }

    /** Starts the servers, and lists them for balancers. */
    public void start(Discovery list) {
        discovery = list;
        for (SimServer server : servers) {
            server.cameUp();
            server.start();
        }
    }

    /** Ends a job at its server with this outcome, unless other services must answer first. */
    void leave(Job job, Ended ended) {
        if (job.request == Job.PROBE) {
            jobs.close(job);
        } else if (ended == Ended.OK && asksOthers(job) && !holdsCore()) {
            downstream.call(job);
        } else {
            answer(job, ended);
        }
    }

    /** Returns true if a job needs other services, even if it is no longer needed itself. */
    boolean asksOthers(Job job) {
        return downstream != null && job.request >= Job.NOBODY && !job.poisoned;
    }

    /** Returns true if cores wait for other services. */
    boolean holdsCore() {
        return spec.calls().holdsCore();
    }

    /** Ends a job after enough of its calls to other services were answered. */
    public void called(Job job, Ended ended) {
        if (holdsCore()) {
            at(job.server()).resume(job, ended);
        } else {
            answer(job, ended);
        }
    }

    private void answer(Job job, Ended ended) {
        observer.answers(at(job.server()), job, ended);
        job.sender.left(job, ended);
    }

    /** Returns the jobs that are at servers or in transit. */
    public Jobs jobs() {
        return jobs;
    }

    /** Returns the server with this number. */
    public SimServer at(int server) {
        return servers[server];
    }

    /** Returns the number of servers. */
    public int count() {
        return servers.length;
    }

    /** Returns all servers, by number. */
    public List<SimServer> all() {
        return Arrays.asList(servers);
    }

    /** Returns the number of requests at a server, not counting the cost of probes. */
    public int requestsAt(int server) {
        return requests[server];
    }

    /** Changes the number of requests at a server. */
    void holds(int server, int more) {
        requests[server] += more;
    }

    /** Gives a server work whose result is not needed. */
    public void burden(int server, long work) {
        servers[server].arrive(jobs.open(null, Job.PROBE, 0, server, work, Long.MAX_VALUE));
    }

    /** Returns the total busy time of the cores of all servers, in nanoseconds. */
    public double busyArea() {
        double sum = 0;
        for (SimServer server : servers) {
            sum += server.busyArea();
        }
        return sum;
    }
}
