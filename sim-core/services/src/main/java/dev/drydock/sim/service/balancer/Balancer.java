package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.Dispatcher;
import dev.drydock.engine.balance.OwnConnections;
import dev.drydock.engine.balance.Roster;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.balance.ServiceWitness.Connecting;
import dev.drydock.protocol.balance.Caller;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.LoadChanges;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.cause.Limit;
import dev.drydock.sim.service.information.IdleListener;
import dev.drydock.sim.service.information.Information;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.JobSender;
import dev.drydock.sim.service.server.Jobs;
import dev.drydock.sim.service.server.Mishap;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.AttemptWork;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import dev.drydock.sim.trace.Tracing;
import java.util.List;
import java.util.SortedMap;

/**
 * One simulated balancer of a service. It chooses servers and keeps account of requests; {@link Transit} and
 * {@link Prober} carry its messages.
 */
public sealed class Balancer extends Dispatcher<SimRequest, Job> implements JobSender, IdleListener
        permits CappedBalancer, ConnectedBalancer {
    final Balancers all;
    private final Simulation simulation;
    private final SimServers servers;
    private final Jobs jobs;
    private final Rows<SimRequest> requests;
    private final RequestDiagnosis diagnosis;
    private final AvoidableWaits waits;
    private final Information information;
    private final RandomStream random;
    private final Distances distances;
    private final Transit transit;
    private final Roster roster;
    private final Prober prober;
    /** Null if each request is only part of another. */
    private final ServiceStats stats;

    /** Those that it had when it started; null if there are none. */
    private Followers followers;
    /** Null if it has a policy of its own. */
    private final Balancer proxy;
    /** Null if tracing is off. */
    AttemptTrace trace;
    /** Null if there is no witness. */
    WatchedChoices watched;

    /** Creates a balancer that uses the policy and the view of health of a proxy, or its own if that is null. */
    Balancer(Balancers all, int number, Balancer proxy) {
        super(
                all.simulation,
                setup(all, number, ""),
                setup -> proxy == null ? policy(all.spec, setup) : proxy.policy(),
                all.spec.caller(),
                all.simulation.stream(name(all, number) + "/caller"));
        this.all = all;
        this.proxy = proxy;
        this.simulation = all.simulation;
        this.servers = all.servers;
        this.jobs = servers.jobs();
        this.requests = all.requests;
        this.diagnosis = all.diagnosis;
        this.waits = diagnosis.waits;
        this.stats = all.stats;
        this.information = all.reports.information();
        this.random = simulation.stream(name(all, number));
        this.distances = new Distances(all.spec.balancer(), all.zones, number);
        this.transit = new Transit(all, this, distances, simulation.stream(name(all, number) + "/network"));
        this.roster = new Roster(
                simulation,
                this,
                setup(all, number, "/phases"),
                all.zones.all(),
                proxy == null ? all.spec.balancer().health().orElse(null) : null,
                all.notes);
        this.prober = new Prober(all, this, distances, simulation.stream(name(all, number) + "/probes"));
    }

    private static Policy policy(ServiceSpec service, Setup setup) {
        PolicySpec<?> policy = service.balancer().policy();
        return service.servers()
                .priorities()
                .policy(() -> policy.create(setup), policy.weights() == Policy.Weights.CONFIGURED);
    }

    static String name(Balancers all, int number) {
        return "service/" + all.spec.streamName() + "/balancer/" + number;
    }

    private static Setup setup(Balancers all, int number, String stream) {
        List<Integer> zones = all.zones.ofBalancers();
        RandomStream random = all.simulation.stream(name(all, number) + stream);
        return new Setup(number, all.spec.balancer().count(), zones.get(number), zones, random);
    }

    SortedMap<Integer, Long> abandoned() {
        return OwnConnections.abandonedBy(policy());
    }

    /** Starts it, after {@link #trace} and {@link #watch}, and before it gets its first list. */
    void start() {
        followers = Followers.of(this);
        roster.start();
    }

    void trace(Tracing tracing) {
        trace = new AttemptTrace(tracing, all.spec.name() + "/b" + (setup().balancer() + 1));
    }

    void watch(ServiceWitness witness, int service) {
        watched = new WatchedChoices(this, setup().balancer(), servers, witness, service);
    }

    /** Creates a request that arrives now, and will begin. */
    final SimRequest receive(RequestDraw demand, RequestOrigin origin, int tag) {
        long now = now();
        SimRequest request = requests.open();
        request.arrives(demand, origin, this, now);
        request.tag = tag;
        if (watched != null) {
            watched.arrived(request);
        }
        if (stats != null) {
            stats.began(now);
        }
        return request;
    }

    @Override
    public void servers(Servers among) {
        super.servers(among);
        if (watched != null) {
            watched.uses(among);
        }
    }

    @Override
    protected final Balancer policyOwner() {
        return proxy == null ? this : proxy;
    }

    @Override
    public final Roster judge() {
        return proxy == null ? roster : proxy.roster;
    }

    @Override
    public Roster roster() {
        return roster;
    }

    @Override
    protected SimRequest request(int request) {
        return requests.at(request);
    }

    @Override
    protected int pick(SimRequest request) {
        information.look();
        int server = request.attempts() == 0 ? pickFirst(request) : pickAgain(request);
        if (followers != null) {
            followers.picked(request, server, servers());
        }
        return server;
    }

    private int pickFirst(SimRequest request) {
        if (request.isSetBack) {
            diagnosis.sendsAtLast(request);
        }
        int server = choose(request);
        return all.distinct != null && server >= 0 ? distinct(server) : server;
    }

    private int pickAgain(SimRequest request) {
        diagnosis.repeats(request);
        if (all.attemptWork != null) {
            request.work = all.attemptWork.of(request.seed, request.attempts());
        }
        int server = choose(request);
        diagnosis.repeatsAt(request, server);
        return server;
    }

    /** Returns the server for the next attempt of a request. */
    int choose(SimRequest request) {
        return pick(request, watched == null ? this : watched.begin());
    }

    /** Notes if a wrong list has led a request to this server, or to none. */
    final void blameList(SimRequest request, int server) {
        if (all.lists != null && request.misled == null) {
            request.misled = all.lists.misleads(server, simulation.now());
        }
    }

    /** Sets the server of an attempt that has waited, unless it has one; a negative number leaves it without. */
    final void direct(Job job, int server) {
        if (job.server() != LATER) {
            return;
        }
        SimRequest request = request(job.request);
        blameList(request, Math.max(server, Policy.NOBODY));
        if (server >= 0) {
            assign(request, job, server);
            if (job.number() == 0) {
                all.keyMoves.sent(request.key(), server);
            }
        }
    }

    final void report(Job job, Connecting what, String why) {
        if (watched != null) {
            watched.connecting(job, what, why);
        }
    }

    private int distinct(int picked) {
        int server = all.distinct.instead(picked, servers(), random);
        if (watched != null && server != picked) {
            watched.replaced();
        }
        return server;
    }

    @Override
    protected Job open(SimRequest request, int server, long deadline) {
        Job job = jobs.open(this, request.number(), request.attempts(), server, request.work, deadline);
        job.priority = request.priority();
        job.key = request.key();
        job.seed = seed(request);
        if (watched != null) {
            watched.sent(request, job);
        }
        return job;
    }

    private long seed(SimRequest request) {
        return all.attemptWork == null ? request.seed : AttemptWork.seed(request.seed, request.attempts());
    }

    @Override
    protected void send(SimRequest request, Job job) {
        distances.sent(job.server());
        waits.sent(job.server(), servers(), judge());
        carry(job);
    }

    @Override
    public long sendCheck(int server, int round, long costNanos) {
        Job job = jobs.open(this, Job.CHECK, round, server, costNanos, Long.MAX_VALUE);
        long handle = job.handle();
        carry(job);
        return handle;
    }

    /** A check still on its way returns like any other, and is ignored. */
    @Override
    public void withdrawCheck(int server, long check) {
        Job job = jobs.current(check);
        if (job != null && servers.at(server).withdraw(job)) {
            jobs.close(job);
        }
    }

    private void carry(Job job) {
        if (trace != null) {
            trace.sent(job);
        }
        if (transit.isInstant(job.server())) {
            servers.at(job.server()).arrive(job);
        } else {
            transit.send(job);
        }
    }

    @Override
    public void left(Job job, Ended ended) {
        if (job.request == Job.NOBODY) {
            abandoned(job);
        } else if (transit.isInstant(job.server()) && !isBusy()) {
            arrived(job, ended);
        } else {
            transit.answer(job, ended);
        }
    }

    @Override
    public void met(Job job, Mishap mishap) {
        diagnosis.met(this, job, mishap);
    }

    @Override
    protected void explained(SimRequest request, Caller.Reason reason) {
        diagnosis.explained(request, reason);
    }

    /** Returns the server to which an attempt that waits for a connection will go; negative if that is not known. */
    int awaited(Job job) {
        return job.server();
    }

    @Override
    public long prefetch(Job job) {
        SimRequest request = request(job.request);
        return request.arrived + request.tag;
    }

    /** Handles an answer that has arrived. */
    void arrived(Job job, Ended ended) {
        if (job.request < 0) {
            arrivedWithoutRequest(job, ended);
            return;
        }
        if (followers != null) {
            followers.answered(job, ended);
        }
        SimRequest request = request(job.request);
        note(request, job, ended);
        jobs.close(job);
        answered(request, job, ended, job.takeLoad());
    }

    private void arrivedWithoutRequest(Job job, Ended ended) {
        if (job.request == Job.CHECK) {
            jobs.close(job);
            roster.checked(job.server(), job.number(), ended);
        } else {
            abandoned(job);
        }
    }

    private void note(SimRequest request, Job job, Ended ended) {
        request.waited += job.waited;
        if (ended == Ended.OK) {
            request.answer = job.row;
        } else {
            diagnosis.failed(request, job);
        }
    }

    @Override
    protected void answerUnrouted(SimRequest request, Job job) {
        diagnosis.stranded(this, job);
        transit.answerUnrouted(job);
    }

    /**
     * @param job null if it was given up in the meantime
     */
    final void unrouted(Job job) {
        if (job != null) {
            if (watched != null) {
                watched.ended(job, Ended.UNROUTED);
            }
            diagnosis.failed(request(job.request), job);
            jobs.close(job);
            answered(request(job.request), job, Ended.UNROUTED, null);
        }
    }

    @Override
    public void reportIdle(int server) {
        transit.reportIdle(server);
    }

    @Override
    protected final void withdraw(Job job, Ended as, boolean tell) {
        if (as != Ended.CANCELLED) {
            diagnosis.gaveUp(request(job.request), job, Limit.TIMEOUT, tell);
        }
        drop(job, as, tell);
    }

    /** Drops an attempt that is given up. */
    void drop(Job job, Ended as, boolean tell) {
        if (watched != null) {
            watched.ended(job, as);
        }
        if (job.server() == Policy.NOBODY) {
            jobs.close(job);
            return;
        }
        SimRequest request = request(job.request);
        job.request = Job.NOBODY;
        if (job.isLost()) {
            servers.at(job.server()).cancel(job);
        } else if (tell) {
            transit.cancel(job, request.sender());
        }
    }

    @Override
    protected void finish(SimRequest request, Ended ended) {
        if (followers != null) {
            followers.over(request, ended);
        }
        long now = now();
        if (stats != null) {
            stats.ended(now, request.arrived, request.waited, ended);
        }
        diagnosis.ended(request, ended, now);
        request.inProgress = false;
        requests.close(request.number());
        request.origin.done(request.tag, ended, request.waited);
    }

    @Override
    public void abandoned(Job job) {
        if (all.wasted != null) {
            all.wasted.add(job);
        }
        job.load = null;
        jobs.close(job);
    }

    @Override
    public void begun(Job job) {
        begun(request(job.request), job);
    }

    /** Returns the distances to servers and the cost of crossing zones. */
    public Distances distances() {
        return distances;
    }

    @Override
    public final long now() {
        return simulation.now();
    }

    @Override
    public RandomStream random() {
        return random;
    }

    @Override
    public int requestsAt(int server) {
        return information.requestsAt(server);
    }

    @Override
    public long workAt(int server) {
        return information.workAt(server);
    }

    @Override
    public LoadChanges changes() {
        return information.changes();
    }

    @Override
    public double speedOf(int server) {
        return servers.at(server).usual();
    }

    @Override
    protected void sendProbe(int server) {
        prober.send(server);
    }

    @Override
    public void count(String name, long amount) {
        simulation.counts().add(name, amount);
    }
}
