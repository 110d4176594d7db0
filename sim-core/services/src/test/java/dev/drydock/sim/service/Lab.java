package dev.drydock.sim.service;

import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;
import java.util.Optional;

/** One service whose requests are sent and observed by a test; all go to server s1. */
final class Lab {
    static final long SECOND = 1_000_000_000;

    /** Is notified when a request of a test is over. */
    interface Listener {
        void over(int tag, Ended ended, long now);
    }

    /** Options of a policy without options. */
    record Nothing() {}

    /** Always chooses the first server. */
    record First() implements PolicyProvider<Nothing> {
        @Override
        public String name() {
            return "first";
        }

        @Override
        public String summary() {
            return "always the first server";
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
        public Policy create(Nothing options, Setup setup) {
            return new Policy() {
                private Servers servers;

                @Override
                public void servers(Servers among, long now) {
                    servers = among;
                }

                @Override
                public int pick(Request request, Context context) {
                    return servers.at(0);
                }
            };
        }
    }

    final Simulation simulation;
    final BalancedService service;
    final ServiceStats stats;
    private final Listener listener;

    Lab(long seed, ServersSpec servers, Listener listener) {
        this.simulation = new Simulation(seed);
        this.listener = listener;
        Window window = new Window(0, 1_000_000 * SECOND, 1_000 * SECOND);
        this.service = new BalancedService(simulation, spec(servers, new ArrivalSpec.Poisson(1), 1e6), window, null);
        this.stats = service.stats;
        service.start();
    }

    static ServiceSpec spec(ServersSpec servers, ArrivalSpec arrivals, double meanWork) {
        BalancerSpec balancer =
                new BalancerSpec(List.of(new PolicySpec<>(new First(), new Nothing())), 1, Optional.empty());
        return ServiceSpec.of(
                "api",
                Optional.of(new TrafficSpec(arrivals, Optional.empty())),
                Distribution.exponential(meanWork),
                servers,
                balancer);
    }

    static ServersSpec one(Discipline discipline, int cores) {
        return one(discipline, cores, SpeedChanges.NONE);
    }

    static ServersSpec one(Discipline discipline, int cores, SpeedChanges changes) {
        return new ServersSpec(List.of(new ServerSpec(cores, 1, 1, "", changes)), Optional.empty(), discipline);
    }

    SimServer server() {
        return service.servers.at(0);
    }

    /** Schedules an action. */
    void at(long time, Runnable action) {
        Entity once = new Entity(simulation) {
            @Override
            protected void handle(int kind, long argument, Object payload) {
                action.run();
            }
        };
        simulation.schedule(once, time - simulation.now(), 0, 0);
    }

    /** Sends a request that arrives now. */
    void arrive(int tag, long work, int priority) {
        RequestDraw demand = new RequestDraw();
        demand.work = work;
        demand.priority = priority;
        service.entry().begin(demand, (of, ended, waited) -> listener.over(of, ended, simulation.now()), tag);
    }
}
