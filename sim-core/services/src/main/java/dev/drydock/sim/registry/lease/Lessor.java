package dev.drydock.sim.registry.lease;

import dev.drydock.protocol.registry.Registry;
import dev.drydock.protocol.registry.RegistryCommand;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One node's copy of the registry, with the expiry of leases while the node leads.
 *
 * <p>As in etcd, time is not replicated. Only the leader tracks the age of leases, from when it applied the last
 * heartbeat; when a lease has expired, it proposes through the log to remove it, so that every copy removes the server
 * at the same position. A new leader gives every lease its full time to live again, because it does not know what is
 * left of it; without a leader no lease expires. A renewal that is ordered before the removal wins.
 */
final class Lessor extends Entity implements Registry.Listener {
    /** Time after which a proposal to expire a lease is repeated. */
    private static final long AGAIN_NANOS = 1_000_000_000;

    private record Lease(String service, String server) {}

    private final Simulation simulation;
    private final LeaseDirectory directory;
    private final int node;
    private final SimTimer timer;
    /** When leases expire; empty unless this node leads. */
    private final SortedMap<Lease, Long> deadlines;

    private Registry copy;
    private boolean leads;

    Lessor(Simulation simulation, LeaseDirectory directory, int node) {
        super(simulation);
        this.simulation = simulation;
        this.directory = directory;
        this.node = node;
        this.deadlines = new TreeMap<>(
                Comparator.comparing(Lease::service, directory.order()).thenComparing(Lease::server));
        this.timer = simulation.timer(this, 0, 0);
        this.copy = new Registry(this);
    }

    /** Replaces the copy with an empty one, for a starting node. */
    Registry renewed() {
        copy = new Registry(this);
        return copy;
    }

    /** Returns this node's copy of the registry. */
    Registry copy() {
        return copy;
    }

    /** Sets whether the node leads. */
    void leads(boolean leader) {
        leads = leader;
        deadlines.clear();
        timer.cancel();
        if (leads) {
            restored();
        }
    }

    @Override
    public void renewed(String service, String server) {
        if (leads) {
            count(service, server);
        }
    }

    @Override
    public void expired(String service, String server, long heartbeat) {
        if (leads) {
            deadlines.remove(new Lease(service, server));
        }
        directory.expired(service, server, heartbeat);
    }

    @Override
    public void changed(String service) {
        directory.changed(node, service);
    }

    @Override
    public void restored() {
        for (String service : copy.services().stream().sorted(directory.order()).toList()) {
            directory.changed(node, service);
            if (leads) {
                copy.servers(service).keySet().forEach(server -> count(service, server));
            }
        }
    }

    private void count(String service, String server) {
        long end = simulation.now() + directory.ttlNanos(service);
        deadlines.put(new Lease(service, server), end);
        if (!timer.isArmed()) {
            timer.arm(end - simulation.now());
        }
    }

    /** Checks the leases when the earliest one may have expired. */
    @Override
    protected void handle(int kind, long argument, Object payload) {
        long now = simulation.now();
        long next = Long.MAX_VALUE;
        for (Lease lease : deadlines.keySet().toArray(Lease[]::new)) {
            if (deadlines.getOrDefault(lease, Long.MAX_VALUE) <= now) {
                end(lease);
            }
            next = Math.min(next, deadlines.getOrDefault(lease, Long.MAX_VALUE));
        }
        if (next < Long.MAX_VALUE) {
            timer.arm(next - now);
        }
    }

    private void end(Lease lease) {
        Long heartbeat = copy.servers(lease.service()).get(lease.server());
        if (heartbeat == null) {
            deadlines.remove(lease);
            return;
        }
        deadlines.put(lease, simulation.now() + AGAIN_NANOS);
        directory.propose(node, new RegistryCommand.Expire(lease.service(), lease.server(), heartbeat));
    }
}
