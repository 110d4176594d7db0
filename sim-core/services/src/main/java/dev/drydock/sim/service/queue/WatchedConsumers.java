package dev.drydock.sim.service.queue;

import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.ServerObserver;
import dev.drydock.sim.service.server.SimServer;

/** Reports the servers of a queue to a witness, besides their usual observer. */
public final class WatchedConsumers implements ServerObserver {
    private final Simulation simulation;
    private final ServerObserver usual;
    private final QueueWitness witness;

    private WatchedConsumers(Simulation simulation, ServerObserver usual, QueueWitness witness) {
        this.simulation = simulation;
        this.usual = usual;
        this.witness = witness;
    }

    /** Reports a queue to a witness from now on, and returns the observer that its servers must have for that. */
    public static ServerObserver of(QueueParts parts, ServerObserver usual, QueueWitness witness) {
        Introduction.of(parts, witness);
        WatchedConsumers watched = new WatchedConsumers(parts.simulation(), usual, witness);
        if (parts.spec().isConsumed()) {
            parts.servers().all().forEach(watched::introduce);
        }
        return watched;
    }

    private void introduce(SimServer server) {
        witness.opened(simulation.now(), server.spec().cores());
        server.onPrefetch = change -> witness.prefetched(simulation.now(), server.number(), change);
    }

    @Override
    public void opened(SimServer server) {
        introduce(server);
        usual.opened(server);
    }

    @Override
    public void changed(SimServer server) {
        witness.changed(simulation.now(), server.number(), server.condition());
        usual.changed(server);
    }

    @Override
    public void cameUp(SimServer server) {
        usual.cameUp(server);
    }

    @Override
    public void took(SimServer server, Job job) {
        usual.took(server, job);
    }

    @Override
    public void letGo(SimServer server) {
        usual.letGo(server);
    }

    @Override
    public void answers(SimServer server, Job job, Ended ended) {
        usual.answers(server, job, ended);
    }
}
