package dev.drydock.sim.service.server;

import dev.drydock.engine.balance.LoadLog;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Intake;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.LoadChanges;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.ContainerServers;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The servers of one service, by number, and the jobs that are there or in transit. */
public final class SimServers {

    final Simulation simulation;
    /** Shared by the servers that do not run in containers. */
    final Cores ownCores;

    final ServiceSpec spec;
    /** Whether senders may cancel jobs. */
    final boolean hasCaller;

    /** Whether cores wait for other services. */
    final boolean holdsCore;

    final Jobs jobs;

    private final double usualSpeed;

    /** Share of the capacity that the traffic leaves; a guess if that is not known, and never so little that no backlog ends. */
    final double spare;
    /** By number of cores: the intake that all such servers share if they have no rules of admission. */
    private final Map<Integer, Intake> intakes = new TreeMap<>();

    /** Null if there are few servers. */
    public final Prefetcher prefetcher;

    private SimServer[] servers;
    /** Number of requests at each server: in one array, as policies read many of them. Null until it is needed. */
    private int[] requests;

    /** Null until it is asked for. */
    private LoadLog log;

    ServerObserver observer;

    /** Whether the observer hears of each job. */
    boolean reportsJobs;

    ConditionListener conditions = (server, condition) -> {};
    Discovery discovery;
    /** Null if no other service is called. */
    Downstream downstream;
    /** Null unless the servers run in containers. */
    CpuSupply cpuSupply;

    /** Creates the servers that a service has from the start. */
    public SimServers(Simulation simulation, ServiceSpec spec) {
        this.simulation = simulation;
        this.ownCores = new Cores(simulation);
        this.spec = spec;
        this.hasCaller = spec.withdraws() || spec.balancer().connections().isPresent();
        this.holdsCore = spec.calls().holdsCore();
        this.jobs = new Jobs(simulation);
        double[] speeds =
                spec.servers().servers().stream().mapToDouble(ServerSpec::speed).toArray();
        Arrays.sort(speeds);
        this.usualSpeed = speeds[speeds.length / 2];
        this.spare = Math.max(0.1, 1 - spec.offeredLoad().orElse(0.75));
        List<ServerSpec> first = spec.servers().containers().isPresent()
                ? List.of()
                : spec.servers().servers();
        int replicas =
                spec.servers().containers().map(ContainerServers::replicas).orElse(0);
        boolean many = first.size() >= Prefetcher.FROM_SERVERS || replicas >= Prefetcher.FROM_CONTAINERS;
        this.prefetcher = many ? new Prefetcher(this) : null;
        this.servers = new SimServer[first.size()];
        Arrays.setAll(servers, number -> SimServer.of(this, number, first.get(number), null));
    }

    /** Returns the intake for a new server. */
    Intake intake(SimServer server) {
        int capacity = spec.servers().queue().orElse(Integer.MAX_VALUE);
        return spec.servers()
                .admission()
                .map(rules -> rules.create(simulation.stream(server.streamName() + "/admission")))
                .map(rules -> new Intake(server.spec.cores(), capacity, rules))
                .orElseGet(
                        () -> intakes.computeIfAbsent(server.spec.cores(), cores -> new Intake(cores, capacity, null)));
    }

    /**
     * Adds a server, which has not started yet.
     *
     * @param group of its container; null if it has cores of its own
     */
    public SimServer add(ServerSpec server, ControlGroup group) {
        int number = servers.length;
        servers = Arrays.copyOf(servers, number + 1);
        requests = requests == null ? null : Arrays.copyOf(requests, number + 1);
        servers[number] = SimServer.of(this, number, server, group);
        logSpeed(servers[number]);
        observer.opened(servers[number]);
        conditions.became(number, Condition.WELL);
        return servers[number];
    }

    /** Sets the observer of the jobs at servers. */
    public void observer(ServerObserver seeing) {
        observer = seeing;
        reportsJobs = true;
    }

    /** Sets whether the observer hears of single jobs. A new observer does. */
    public void reportJobs(boolean wanted) {
        reportsJobs = wanted;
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
        observer(watched);
    }

    /** Sets the other services that servers call before they answer. */
    public void downstream(Downstream others) {
        downstream = others;
    }

    /** Sets what knows the containers in which the servers run. */
    public void cpuSupply(CpuSupply supply) {
        cpuSupply = supply;
    }

    /** Returns what knows the containers in which the servers run; null if they do not. */
    public CpuSupply cpuSupply() {
        return cpuSupply;
    }

    /** Starts the servers, and lists them for balancers. */
    public void start(Discovery list) {
        discovery = list;
        for (SimServer server : servers) {
            server.cameUp();
            server.start();
        }
    }

    /** Ends a job at its server with this outcome. Every answer, refusal and reset passes here. */
    void leave(SimServer server, Job job, Ended ended) {
        if (job.request == Job.PROBE) {
            jobs.close(job);
        } else if (server.isUnreachable()) {
            SimServer.met(job, Mishap.ANSWER_LOST);
            server.lose(job);
        } else {
            if (reportsJobs) {
                observer.answers(server, job, ended);
            }
            job.sender.left(job, ended);
        }
    }

    /** Returns true if a job needs other services, even if it is no longer needed itself. */
    boolean asksOthers(Job job) {
        return downstream != null && job.request >= Job.NOBODY && !job.poisoned;
    }

    /** Notes that a job will fail, because too many requests of one of its calls have. */
    public void callFailed(Job job) {
        SimServer.met(job, Mishap.CALL_FAILED);
    }

    /** Ends a job after enough of its calls to other services were answered. */
    public void called(Job job, Ended ended) {
        if (holdsCore) {
            at(job.server()).resume(job, ended);
        } else {
            at(job.server()).called(job, ended);
        }
    }

    /** Returns the calls that the servers make. */
    public CallsSpec calls() {
        return spec.calls();
    }

    /** Returns the speed that at least half of the servers are declared to have. */
    public double usualSpeed() {
        return usualSpeed;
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
        if (requests == null) {
            countRequests();
        }
        return requests[server];
    }

    /** Starts to count requests, at the latest before the first job that is the cost of a probe. */
    private void countRequests() {
        if (requests == null) {
            requests = all().stream().mapToInt(SimServer::present).toArray();
        }
    }

    /** Notes that a job enters a server, or with -1 that it leaves. */
    void holds(int server, Job job, int more) {
        if (log != null) {
            log.add(server);
        }
        if (requests != null && job.request != Job.PROBE) {
            requests[server] += more;
        }
    }

    /** Returns the log of changes to the servers' loads and speeds, which starts with the first call. */
    public LoadChanges changes() {
        if (log == null) {
            log = new LoadLog(servers.length, server -> servers[server].present() > 0);
            all().forEach(this::logSpeed);
        }
        return log;
    }

    /** Logs that a job enters or leaves a server. */
    void logLoad(int server) {
        if (log != null) {
            log.add(server);
        }
    }

    /** Logs the speed of a server. */
    void logSpeed(SimServer server) {
        if (log != null) {
            log.add(server.number, server.rate() / server.usual());
        }
    }

    /** Gives a server work whose result is not needed. */
    public void burden(int server, long work) {
        countRequests();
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
