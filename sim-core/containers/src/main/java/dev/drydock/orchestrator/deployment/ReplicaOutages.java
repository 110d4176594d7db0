package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Cause;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.registry.DiscoverySpec.Expiry;
import dev.drydock.sim.service.cause.Replicas;
import dev.drydock.sim.service.cause.Reset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Follows why each server of a service that runs in containers does not answer. It hears of a change before the server does. */
final class ReplicaOutages implements Replicas {
    private static final int KILLED = 137;

    /** Set before the first request. */
    OutageRules rules;
    /** Set before the first request. */
    Unscheduled unscheduled;
    /** Set before the first request. */
    Supplier<Optional<Reset>> reset;
    /** Set before the first request; null unless the replicas are in a registry. */
    RegistryRules registry;

    private final Machines machines;

    /** By server. */
    private final List<Replica> replicas = new ArrayList<>();

    /** The replica that left the routes last, or with a registry stopped answering last; null if none has. */
    private Replica left;
    /** The replica that registered last, and when. */
    private Replica registered;

    private long registeredAt;

    private static final class Replica {
        final Container container;

        /** Null while its process answers. */
        Outage outage;

        /** Why a check has failed since it was last added to the routes; null if none has. */
        Outage unready;

        /** Why its last check failed that may get it stopped; null if that passed. */
        Outage condemned;
        /** True if its process has got the stop signal, and is in a registry. */
        boolean deregisters;

        Replica(Container container) {
            this.container = container;
        }
    }

    ReplicaOutages(Machines machines) {
        this.machines = machines;
    }

    /** Adds the container of the next server. */
    void opened(Container container) {
        int server = replicas.size();
        replicas.add(new Replica(container));
        if (container.state() == Container.State.STOPPING) {
            stops(server);
        } else if (!container.state().hasProcess()) {
            ended(server);
        } else if (!container.answers()) {
            replicas.getLast().outage = Outage.NOT_LISTENING;
        }
    }

    void answers(int server, boolean now) {
        replicas.get(server).outage = now ? null : Outage.HANGS;
        replicas.get(server).deregisters = false;
    }

    /** @param failure null if it passed */
    void checked(int server, HealthCheck check, Outage failure) {
        Replica replica = replicas.get(server);
        replica.unready = failure == null ? replica.unready : failure;
        if (check.equals(replica.container.spec().liveness().orElse(null))
                || check.equals(replica.container.spec().health().orElse(null))) {
            replica.condemned = failure == null ? null : failure.restarted();
        }
    }

    /** Handles the stop signal. A process that did not answer before keeps its outage. */
    void stops(int server) {
        Replica replica = replicas.get(server);
        if (replica.outage == null) {
            Outage usual = registry == null || replica.deregisters ? Outage.STOPPED : Outage.KILLED;
            replica.outage = replica.condemned == null ? usual : replica.condemned;
        }
    }

    void ended(int server) {
        Replica replica = replicas.get(server);
        Container container = replica.container;
        if (!machines.isUp(container.machine())) {
            replica.outage = Outage.MACHINE_DOWN;
        } else if (container.oomKilled()) {
            replica.outage = Outage.OUT_OF_MEMORY;
        } else if (container.exitCode() == KILLED
                || container.spec().behaviour().exits().isEmpty()) {
            stops(server);
        } else if (replica.outage == null || replica.outage == Outage.NOT_LISTENING) {
            replica.outage = Outage.EXITED;
        }
    }

    /** Notes that a replica has registered, or can reach its registry again. */
    void registers(int server, long now) {
        registered = replicas.get(server);
        registeredAt = now;
    }

    /** Notes that a replica in a registry has got the stop signal. */
    void deregisters(int server) {
        replicas.get(server).deregisters = true;
        lost(server);
    }

    /** Notes that a replica in a registry has stopped answering, or is about to. */
    void lost(int server) {
        left = replicas.get(server);
    }

    void routed(int[] removed, int[] added) {
        for (int server : removed) {
            left = replicas.get(server);
        }
        for (int server : added) {
            replicas.get(server).unready = null;
        }
    }

    @Override
    public Cause outage(int server, boolean accepted) {
        Replica replica = replicas.get(server);
        Outage outage = outage(replica);
        if (!accepted) {
            return rules.arriving(outage, replica.container.spec());
        }
        return outage == Outage.STOPPED && replica.container.exitCode() == KILLED
                ? rules.killed(replica.container.spec())
                : rules.accepted(outage, replica.container.spec());
    }

    private Outage outage(Replica replica) {
        if (isCutOff(replica)) {
            return Outage.CUT_OFF;
        }
        return replica.outage != null ? replica.outage : replica.deregisters ? Outage.STOPPED : Outage.CUT_OFF;
    }

    @Override
    public Expiry expiry(int server) {
        Replica replica = replicas.get(server);
        return registry.expiry(outage(replica), replica.container.spec());
    }

    @Override
    public Cause unlisted(long now) {
        ContainerSpec fresh = registered.container.spec();
        boolean updated =
                left != null && left.deregisters && !left.container.spec().equals(fresh);
        return registry.unlisted(now - registeredAt, updated ? fresh : null);
    }

    private boolean isCutOff(Replica replica) {
        int machine = replica.container.machine();
        return machines.isUp(machine) && !machines.isReachable(machine);
    }

    @Override
    public Cause absence() {
        Cause pending = unscheduled.now();
        if (pending != null) {
            return pending;
        }
        if (left == null) {
            return rules.absent(Outage.NOT_STARTED, null);
        }
        Outage outage = isCutOff(left) ? Outage.CUT_OFF : left.outage != null ? left.outage : left.unready;
        return rules.absent(outage == null ? Outage.STOPPED : outage, left.container.spec());
    }

    @Override
    public String countKey() {
        return rules.countKey();
    }

    @Override
    public Optional<Reset> reset() {
        return reset.get();
    }
}
