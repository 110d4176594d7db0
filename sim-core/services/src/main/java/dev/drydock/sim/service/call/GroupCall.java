package dev.drydock.sim.service.call;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.balance.Attempt;
import dev.drydock.engine.balance.CallerDriver;
import dev.drydock.engine.balance.PendingRequest;
import dev.drydock.protocol.balance.Caller;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.cause.GroupBlames;
import dev.drydock.sim.service.cause.Inquiry;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.cause.Trail;
import dev.drydock.sim.service.server.Rows;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.KeySource;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import dev.drydock.sim.workload.CallDraws;
import dev.drydock.sim.workload.GroupEntry;
import dev.drydock.sim.workload.OperationKind;
import java.util.Arrays;

/**
 * One call of a service to the consensus group. Each server has its own {@link Caller}, and each attempt is a new
 * operation. A server that crashes or is cut off loses its operations.
 */
public final class GroupCall implements Calls.Callee, Inquiry {
    private final Simulation simulation;
    private final CallSpec spec;
    private final SimServers servers;
    private final CalledGroup group;
    private final CallDraws draws;
    private final RandomStream random;
    private final Rows<Request> requests = new Rows<>(Request::new);
    private final Rows<Sent> attempts = new Rows<>(Sent::new);

    /** By server; null until its process has made a call. */
    private Driver[] drivers = {};

    /** Null if the service does not ask where the time of its calls went. */
    private GroupBlames blames;

    /** That of the request that has just ended. */
    private GroupCallTime last;

    /** Creates the call with this number, from 0, among those of a service. */
    public GroupCall(Simulation simulation, ServiceSpec service, int call, SimServers servers, CalledGroup group) {
        this.simulation = simulation;
        this.spec = service.calls().calls().get(call);
        this.servers = servers;
        this.group = group;
        this.draws = new CallDraws(spec.operations().orElseThrow(), spec.keys().orElse(group.usualKeys()));
        this.random = simulation.stream("service/" + service.streamName() + "/group/" + call);
    }

    /** Starts to note where the time goes, before the first request. */
    void explainTo(ServiceCauses causes) {
        blames = new GroupBlames(causes, group.entry()::term);
    }

    /** Starts a request of a server. Its sender is notified when it is over, which may be at once. */
    void begin(RequestDraw demand, int server, RequestOrigin origin, int tag) {
        if (server >= drivers.length) {
            drivers = Arrays.copyOf(drivers, 2 * server + 1);
        }
        if (drivers[server] == null) {
            drivers[server] = new Driver(server);
        }
        draws.draw(demand.seed);
        int own = spec.keys().isPresent() ? -1 : KeySource.rank(demand.key);
        Request request = requests.open();
        request.kind = draws.kind();
        request.storeKey = own < 0 ? draws.key() : own;
        request.server = server;
        request.origin = origin;
        request.tag = tag;
        request.time.begin(simulation.now());
        drivers[server].begin(request);
    }

    /** Handles a server that has gone down, was cut off, or is back. */
    void became(int server, Life now) {
        Driver driver = server < drivers.length ? drivers[server] : null;
        if (driver == null) {
            return;
        }
        for (Sent attempt :
                attempts.all().filter(each -> each.server() == server).toList()) {
            if (attempt.server() == server) {
                attempt.meet(now);
            }
        }
        if (now.is(Hold.DOWN)) {
            // Its budgets and its breaker end with the process.
            drivers[server] = null;
            requests.all().forEach(request -> {
                if (request.origin != null && request.server == server) {
                    driver.cancel(request);
                }
            });
        }
    }

    @Override
    public Inquiry inquiry() {
        return this;
    }

    @Override
    public int next() {
        return requests.next();
    }

    @Override
    public boolean follow(int number, RequestOrigin origin, int tag, Trail into) {
        Request request = requests.at(number);
        if (!origin.equals(request.origin) || request.tag != tag) {
            return false;
        }
        Sent open = (Sent) request.latest();
        long now = simulation.now();
        request.time.soFar(open == null ? null : open.operation, open == null ? now : open.sentAt(), now, into);
        return true;
    }

    @Override
    public void explain(Trail into) {
        into.add(last.trail);
    }

    @Override
    public RequestBlame blame() {
        return last.blame();
    }

    /** A request with all its attempts. */
    private final class Request extends PendingRequest {
        final GroupCallTime time = new GroupCallTime(blames, this);
        OperationKind kind;
        int storeKey;
        int server;
        int tag;

        /** Null once it has ended. */
        RequestOrigin origin;

        Request(int number) {
            super(number);
        }

        /** Returns 0, because the nodes decide what an operation costs. */
        @Override
        public long work() {
            return 0;
        }

        @Override
        public Boot sender() {
            return origin.sender(tag);
        }
    }

    /** An attempt. Its row is free once it has neither a request nor an operation. */
    private final class Sent extends Attempt implements GroupEntry.Listener {
        private final int row;

        /** Null once it is given up. */
        Request request;

        /** Null if it was lost, or its server could not send it. */
        GroupEntry.Started operation;

        Sent(int row) {
            this.row = row;
        }

        /** Loses the operation with its server. After a cut, the server finds its connection broken. */
        void meet(Life now) {
            if (!now.is(Hold.DOWN) && !now.is(Hold.CUT_OFF)) {
                if (request != null && operation == null) {
                    answer(Ended.FAILED);
                }
            } else if (operation != null) {
                GroupEntry.Started lost = operation;
                operation = null;
                lost.drop();
            }
        }

        @Override
        public Boot sender() {
            return servers.at(server()).life().boot();
        }

        @Override
        public void ended(GroupEntry.End end) {
            if (request == null) {
                close();
            } else if (operation != null) {
                answer(
                        switch (end) {
                            case ANSWERED -> Ended.OK;
                            case FAILED -> Ended.FAILED;
                            case TIMED_OUT -> Ended.TIMED_OUT;
                        });
            }
        }

        private void answer(Ended ended) {
            Request of = leave();
            close();
            drivers[server()].hear(of, this, ended);
        }

        /** Leaves its request, and returns that. */
        Request leave() {
            Request of = request;
            request = null;
            of.time.add(operation, sentAt(), simulation.now());
            return of;
        }

        void close() {
            operation = null;
            attempts.close(row);
        }
    }

    /** The caller of one server. */
    private final class Driver extends CallerDriver<Request, Sent> {
        private final int site;

        Driver(int server) {
            super(simulation, new Setup(server, servers.count(), 0, random), spec.caller(), random);
            this.site = group.sites().site(servers.at(server).spec().zone(), server);
        }

        @Override
        protected Request request(int number) {
            return requests.at(number);
        }

        @Override
        protected void attempt(Request request, boolean elsewhere, long deadline) {
            if (blames != null && request.attempts() > 0) {
                blames.retried();
            }
            Sent attempt = attempts.open();
            attempt.identify(request.attempts(), request.server, simulation.now());
            attempt.request = request;
            sent(request, attempt);
            if (request.sender().isHeard()) {
                attempt.operation = group.entry().start(site, request.kind, request.storeKey, attempt);
            }
        }

        void hear(Request request, Sent attempt, Ended ended) {
            answered(request, attempt, ended);
        }

        /** The copy of a hedged request that has lost runs to its end, since the group cannot take it back. */
        @Override
        protected void givenUp(Sent attempt, Ended as, boolean tell) {
            attempt.leave();
            if (attempt.operation == null) {
                attempt.close();
            } else if (tell && as == Ended.TIMED_OUT) {
                attempt.operation.expire();
            }
        }

        @Override
        protected void explained(Request request, Caller.Reason reason) {
            request.time.explained(reason);
        }

        @Override
        protected void finish(Request request, Ended ended) {
            RequestOrigin origin = request.origin;
            request.origin = null;
            last = request.time;
            last.end(simulation.now());
            requests.close(request.number());
            origin.done(request.tag, ended, 0);
        }
    }
}
