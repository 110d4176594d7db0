package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.ServiceWitness.Errand;
import dev.drydock.protocol.balance.Load;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.ProbeSpec;

/** The probes of one balancer: each goes to a server, costs it some work, and returns with its load, or is lost. */
final class Prober extends Entity {
    private static final int ASK = 0;
    private static final int ANSWER = 1;

    private final Balancers all;
    private final Simulation simulation;
    private final Balancer balancer;
    private final ProbeSpec spec;
    private final Distances distances;
    private final RandomStream random;

    Prober(Balancers all, Balancer balancer, Distances distances, RandomStream random) {
        super(all.simulation);
        this.all = all;
        this.simulation = all.simulation;
        this.balancer = balancer;
        this.spec = all.spec.balancer().signals().probes();
        this.distances = distances;
        this.random = random;
    }

    /** Sends a probe. Its answer always arrives in a separate event, even if it takes no time. */
    void send(int server) {
        if (balancer.watched != null) {
            balancer.watched.errand(Errand.PROBE);
        }
        if (spec.loss() == 0 || !random.nextBoolean(spec.loss())) {
            simulation.schedule(this, delay(server), ASK, server);
        }
    }

    private long delay(int server) {
        Distribution latency = spec.latency().orElse(distances.to(server));
        return latency == null ? 0 : latency.sample(random);
    }

    @Override
    protected void handle(int kind, long server, Object payload) {
        if (kind == ASK) {
            ask((int) server);
        } else {
            balancer.probed((int) server, (Load) payload);
        }
    }

    private void ask(int number) {
        SimServer server = all.servers.at(number);
        if (server.speaks()) {
            Load load = all.reports.load(server);
            if (spec.costNanos() > 0) {
                all.servers.burden(number, spec.costNanos());
            }
            simulation.schedule(this, delay(number), ANSWER, number, load);
        }
    }
}
