package dev.drydock.sim.service.queue;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Discipline;
import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.Brokers;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.ServiceTraffic;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs a broker that a test has built, perhaps with a seeded mistake. Of its two consumers, the first crashes after a second. */
public final class MistakenQueue {
    private static final long SECOND = 1_000_000_000L;
    private static final long END = 10 * SECOND;

    private MistakenQueue() {}

    /** Returns the names of the laws that are broken. */
    public static List<String> brokenLaws(BrokerSpec settings, Function<QueueParts, Broker> brokers) {
        return QueueLaws.verdicts(List.of(run(settings, brokers).laws())).stream()
                .filter(verdict -> verdict.status() != Verdict.Status.HELD)
                .map(Verdict::name)
                .toList();
    }

    /** Returns the broker after the trial. */
    static Broker run(BrokerSpec settings, Function<QueueParts, Broker> brokers) {
        ServiceSpec spec = ServiceSpec.of(
                "orders",
                Optional.of(new TrafficSpec(new ArrivalSpec.Poisson(300), Optional.empty())),
                Distribution.constant(SECOND / 100),
                new ServersSpec(Collections.nCopies(2, ServerSpec.DEFAULTS), Optional.empty(), Discipline.FIFO),
                new BalancerSpec(List.of(Brokers.policy(settings)), 1, Optional.empty()));
        Simulation simulation = new Simulation(1);
        Window window = new Window(0, END, SECOND);
        SimServers servers = new SimServers(simulation, spec);
        QueueParts parts = QueueParts.of(simulation, spec, window, servers, new ServiceStats(window), false);
        Broker broker = brokers.apply(parts);
        servers.observer(new Consumers(parts, broker));
        servers.start(new Unlisted());
        new ServiceTraffic(simulation, spec, broker, END).start();
        simulation.runUntil(SECOND);
        servers.at(0).condition(Condition.of(List.of(new Trouble.Crash(false))));
        simulation.runUntil(END);
        broker.close(END);
        return broker;
    }

    private static final class Unlisted implements Discovery {
        @Override
        public void subscribe(String service, int balancer, Subscriber subscriber) {}

        @Override
        public void up(String service, int server) {}

        @Override
        public void leaves(String service, int server) {}
    }
}
