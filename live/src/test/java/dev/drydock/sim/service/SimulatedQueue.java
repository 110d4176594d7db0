package dev.drydock.sim.service;

import dev.drydock.engine.server.Condition;
import dev.drydock.live.server.ServerQueue;
import dev.drydock.protocol.balance.Caller;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.InformationSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ProbeSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.Signals;
import dev.drydock.sim.service.spec.SpeedChanges;
import dev.drydock.sim.service.spec.WorkPer;
import dev.drydock.sim.service.traffic.RequestDraw;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queue of simulated servers: the only server of a service, behind a balancer and a caller that only observe. */
public final class SimulatedQueue implements ServerQueue {
    /** Prefix of the names of its random streams. */
    public static final String STREAMS = "service/api/server/s1";

    private final BalancedService service;
    private final Simulation simulation;
    private final Diary diary;
    private final Map<Integer, Integer> requests = new HashMap<>();
    private final Map<Integer, Sent> sent = new HashMap<>();
    private Caller.Steps steps;
    private Sent next;
    private Load load;

    private record Sent(int tag, long arrived, long deadline) {}

    /** Creates an empty server. */
    public SimulatedQueue(Simulation simulation, Kind kind, long loadWindow, Diary diary) {
        this.simulation = simulation;
        this.diary = diary;
        ServersSpec servers = new ServersSpec(
                List.of(new ServerSpec(kind.cores(), kind.speed(), 1, "", SpeedChanges.NONE)),
                kind.room(),
                kind.discipline(),
                List.of(),
                kind.rules(),
                Optional.empty());
        BalancerSpec balancer = new BalancerSpec(
                        List.of(new PolicySpec<>(new Watching(), new Nothing())), 1, Optional.empty())
                .withSignals(new Signals(InformationSpec.LIVE, ProbeSpec.FREE, new Signals.IdleReports(1), loadWindow));
        ServiceSpec spec = ServiceSpec.of("api", Optional.empty(), Distribution.constant(1), servers, balancer)
                .withCaller(Optional.of(setup -> new Watcher()));
        service = new BalancedService(
                simulation, spec.withWorkPer(WorkPer.REQUEST), new Window(0, 1L << 60, 1L << 50), null);
        service.start();
    }

    private SimServer server() {
        return service.servers.at(0);
    }

    @Override
    public void arrive(int tag, long work, int priority, long deadline) {
        next = new Sent(tag, simulation.now(), deadline);
        RequestDraw demand = new RequestDraw();
        demand.work = work;
        demand.priority = priority;
        service.entry().begin(demand, this::done, tag);
    }

    private void done(int tag, Ended ended, long waited) {
        if (ended != Ended.CANCELLED) {
            diary.note("wait of " + tag + ": " + waited);
        }
    }

    @Override
    public void cancel(int tag) {
        Integer request = requests.remove(tag);
        if (request != null) {
            steps.end(request, Ended.CANCELLED);
        }
    }

    @Override
    public void addWork(long work) {
        service.servers.burden(0, work);
    }

    @Override
    public void pace(double share) {
        server().share(share);
    }

    @Override
    public void condition(Condition condition) {
        server().condition(condition);
    }

    @Override
    public String totals() {
        return service.servers.requestsAt(0) + " here, " + server().taken() + " taken on, " + server().busyArea()
                + " worked, " + server().presentArea() + " waited and worked";
    }

    @Override
    public long backlog() {
        return server().workLeft();
    }

    /** Sends each request once, and records its outcome. */
    private final class Watcher implements Caller {
        @Override
        public void begin(int request, long now, Steps now1) {
            steps = now1;
            sent.put(request, next);
            requests.put(next.tag(), request);
            steps.send(request, false, next.deadline());
        }

        @Override
        public void begun(int request, int attempt, long now, Steps same) {
            diary.note(sent.get(request).tag() + " begun after "
                    + (now - sent.get(request).arrived()));
        }

        @Override
        public boolean hearsBegun() {
            return true;
        }

        @Override
        public void answered(int request, int attempt, Ended ended, long now, Steps same) {
            int tag = sent.get(request).tag();
            requests.remove(tag);
            diary.note(tag + " " + ended + ", " + load);
            load = null;
            steps.end(request, ended);
        }

        @Override
        public void timer(int request, int timer, long now, Steps same) {
            throw new IllegalStateException("no timer was set");
        }
    }

    /** Options of a policy without any. */
    record Nothing() {}

    /** Always chooses the only server, and records its load. */
    private final class Watching implements PolicyProvider<Nothing> {
        @Override
        public String name() {
            return "watching";
        }

        @Override
        public String summary() {
            return "the one server";
        }

        @Override
        public String source() {
            return "these tests";
        }

        @Override
        public Nothing defaults() {
            return new Nothing();
        }

        @Override
        public List<Policy.Hears> hears(Nothing options) {
            return List.of(Policy.Hears.LOAD, Policy.Hears.IDLENESS);
        }

        @Override
        public Policy create(Nothing options, Setup setup) {
            return new Policy() {
                @Override
                public void servers(Servers among, long now) {
                    // There is one.
                }

                @Override
                public int pick(Request request, Context context) {
                    return 0;
                }

                @Override
                public void reported(int server, Load said, long now) {
                    load = said;
                }

                @Override
                public void idle(int server, long now) {
                    // At first every server is idle.
                    if (now > 0) {
                        diary.note("idle");
                    }
                }
            };
        }
    }
}
