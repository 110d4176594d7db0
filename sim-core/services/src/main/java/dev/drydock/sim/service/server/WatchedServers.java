package dev.drydock.sim.service.server;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.processor.ControlGroup;

/** Reports what happens at the servers of one service to a witness, besides their usual observer. */
final class WatchedServers implements ServerObserver {
    private final Simulation simulation;
    private final ServerObserver usual;
    private final ServiceWitness witness;
    private final int service;

    WatchedServers(Simulation simulation, ServerObserver usual, ServiceWitness witness, int service) {
        this.simulation = simulation;
        this.usual = usual;
        this.witness = witness;
        this.service = service;
    }

    /** Reports a new server to the witness alone. */
    void introduce(SimServer server) {
        witness.opened(simulation.now(), service, server.number, server.spec.cores());
        report(server);
        if (server.controlGroup() != null) {
            server.controlGroup().onSpeed(() -> report(server));
        }
    }

    private void report(SimServer server) {
        ControlGroup group = server.controlGroup();
        double speed = server.rate() * (group == null ? 1 : group.speed());
        witness.changed(simulation.now(), service, server.number, speed, server.condition());
    }

    private void holds(SimServer server) {
        int requests = server.all.requestsAt(server.number);
        witness.holds(simulation.now(), service, server.number, requests, Math.min(requests, server.busy()));
    }

    @Override
    public void opened(SimServer server) {
        introduce(server);
        usual.opened(server);
    }

    @Override
    public void changed(SimServer server) {
        report(server);
        usual.changed(server);
    }

    @Override
    public void cameUp(SimServer server) {
        usual.cameUp(server);
    }

    @Override
    public void restarted(SimServer server) {
        usual.restarted(server);
    }

    @Override
    public void took(SimServer server, Job job) {
        if (server.controlGroup() == null) {
            job.size = job.work;
        }
        holds(server);
        usual.took(server, job);
    }

    @Override
    public void letGo(SimServer server) {
        holds(server);
        usual.letGo(server);
    }

    @Override
    public void answers(SimServer server, Job job, Ended ended) {
        if (job.request >= Job.NOBODY) {
            witness.served(simulation.now(), service, job.row, ended, job.arrived, job.waited);
        }
        if (ended == Ended.OK && !server.all.asksOthers(job)) {
            worked(server, job);
        }
        usual.answers(server, job, ended);
    }

    @Override
    public void calls(SimServer server, Job job) {
        worked(server, job);
        usual.calls(server, job);
    }

    private void worked(SimServer server, Job job) {
        witness.worked(
                simulation.now(),
                service,
                server.number,
                simulation.now() - job.arrived - job.waited,
                job.size,
                job.request == Job.CHECK);
    }
}
