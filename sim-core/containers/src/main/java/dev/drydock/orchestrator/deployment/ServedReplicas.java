package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.service.ServerPool;
import dev.drydock.sim.service.server.Slowdown;
import java.util.Optional;

/**
 * The replicas of a workload as servers behind balancers. A server follows its container's state: up, closing, hanging,
 * dead, or cut off.
 */
abstract class ServedReplicas extends ReplicaServers {
    final ReplicaOutages outages;

    ServedReplicas(Machines machines, Docker engine, ServerPool pool) {
        super(machines, engine, pool);
        this.outages = new ReplicaOutages(machines);
        pool.explainedBy(outages);
    }

    /** Sets the rules for the causes of lost requests. */
    void explainWith(OutageRules rules, Unscheduled unscheduled) {
        outages.unscheduled = unscheduled;
        outages.rules = rules;
        outages.registry =
                pool.registry().map(each -> new RegistryRules(each, rules)).orElse(null);
    }

    /**
     * Notes the result of a check of a container.
     *
     * @param failure null if it passed
     */
    void checked(Container container, HealthCheck check, Outage failure) {
        Server server = servers.get(container.id());
        if (server != null) {
            outages.checked(server.number, check, failure == Outage.PROBES_QUEUED ? queued(server) : failure);
        }
    }

    /** Returns why checks wait too long in the queue of a server. */
    private Outage queued(Server server) {
        Slowdown.Kind shortage = pool.server(server.number).cpuLosses().holdUp();
        if (shortage == null) {
            return Outage.PROBES_QUEUED;
        }
        return shortage == Slowdown.Kind.THROTTLED ? Outage.PROBES_THROTTLED : Outage.PROBES_CORES_SHARED;
    }

    /** Updates the server when its container starts or stops answering. */
    @Override
    public void answers(Container container, boolean now) {
        Server server = servers.get(container.id());
        if (server == null) {
            return;
        }
        if (now && server.up && container.state() == Container.State.STOPPING) {
            pool.hangs(server.number, false);
        } else if (now) {
            setUp(server, true);
            outages.answers(server.number, true);
            pool.starts(server.number);
        } else if (container.state().hasProcess()) {
            outages.answers(server.number, false);
            pool.hangs(server.number, server.up);
        }
    }

    /** Closes the server of a container that is being stopped. */
    @Override
    public void closes(Container container) {
        Server server = servers.get(container.id());
        if (server != null && server.up) {
            outages.stops(server.number);
            pool.afterRunning(server.number, 0, () -> pool.closes(server.number));
            if (pool.server(server.number).spec().changes().pauses().isPresent()
                    && !pool.simulation().inPrelude()) {
                pool.afterRunning(server.number, engine.stopLeft(container), engine.delayExit(container));
            }
        }
    }

    /** Ends the server of a container whose process has ended. */
    @Override
    public void ended(Container container) {
        Server server = servers.get(container.id());
        if (server != null) {
            outages.ended(server.number);
            end(server);
        }
    }

    /** Returns the queue that checks of a container wait in; empty if no requests reach it, as on a machine that is cut off. */
    Optional<Queue> queue(Container container) {
        return Optional.ofNullable(servers.get(container.id()))
                .filter(server -> pool.answers(server.number))
                .map(server -> new Queue(pool, server.number));
    }

    /** The queue of one server. */
    record Queue(ServerPool pool, int server) {}
}
