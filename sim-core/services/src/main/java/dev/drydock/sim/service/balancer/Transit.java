package dev.drydock.sim.service.balancer;

import dev.drydock.engine.Boot;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.Jobs;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;

/** The messages between one balancer and its servers, other than probes. Without a latency, most need no event. */
final class Transit extends Entity {
    private static final int ANSWER = 0;
    private static final int UNROUTED = 1;
    private static final int IDLE = 2;

    private final Simulation simulation;
    private final SimServers servers;
    private final Jobs jobs;
    private final Balancer balancer;
    private final Distances distances;
    private final RandomStream random;

    Transit(Balancers all, Balancer balancer, Distances distances, RandomStream random) {
        super(all.simulation);
        this.simulation = all.simulation;
        this.servers = all.servers;
        this.jobs = servers.jobs();
        this.balancer = balancer;
        this.distances = distances;
        this.random = random;
    }

    /** True if messages to and from this server take no time. */
    boolean isInstant(int server) {
        return distances.to(server) == null;
    }

    /** Takes an attempt or a health check to a server that is not {@linkplain #isInstant instant}. */
    void send(Job job) {
        simulation.schedule(servers.at(job.server()), travel(job), SimServer.ARRIVE, job.row);
    }

    /** Tells a server that an attempt is no longer needed, as soon as its sender can. The kernel does so for a dead one. */
    void cancel(Job job, Boot sender) {
        if (sender == null || sender.isHeard()) {
            cancel(job);
            return;
        }
        long handle = job.handle();
        sender.await(() -> {
            if (jobs.current(handle) != null && sender.isReachable()) {
                cancel(job);
            }
        });
    }

    private void cancel(Job job) {
        SimServer server = servers.at(job.server());
        if (isInstant(job.server())) {
            server.cancel(job);
        } else {
            simulation.schedule(server, delay(job.server()), SimServer.CANCEL, job.handle());
        }
    }

    /** Takes an answer to the balancer, always in an event of its own. */
    void answer(Job job, Ended ended) {
        job.leaves(simulation.now());
        simulation.schedule(this, isInstant(job.server()) ? 0 : travel(job), ANSWER, job.row, ended);
    }

    /** Ends an attempt that has no server, in an event of its own. */
    void answerUnrouted(Job job) {
        simulation.schedule(this, 0, UNROUTED, job.handle());
    }

    /** Tells the balancer that a server is idle. */
    void reportIdle(int server) {
        if (isInstant(server)) {
            balancer.idle(server);
        } else {
            simulation.schedule(this, delay(server), IDLE, server);
        }
    }

    /** Only attempts count towards the time spent between zones. */
    private long travel(Job job) {
        return job.request == Job.CHECK ? delay(job.server()) : distances.travel(job.server(), random);
    }

    private long delay(int server) {
        return distances.to(server).sample(random);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        switch (kind) {
            case IDLE -> balancer.idle((int) argument);
            case UNROUTED -> balancer.unrouted(jobs.current(argument));
            default -> balancer.arrived(jobs.at((int) argument), (Ended) payload);
        }
    }
}
