package dev.drydock.sim.service;

import dev.drydock.engine.server.Condition;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.service.measure.MeteredDiscovery;
import java.util.ArrayList;
import java.util.List;

/**
 * What the processes of a service in containers tell its registry. One that hangs, pauses or is cut off says nothing, so
 * its session or lease runs out. One that has got the stop signal deregisters as soon as it can speak.
 */
final class Registrations implements Discovery {
    private final String name;
    private final MeteredDiscovery registry;
    private final List<Replica> replicas = new ArrayList<>();

    private static final class Replica {
        Condition condition = Condition.WELL;
        boolean pauses;
        /** True once the registry knows it. */
        boolean added;

        boolean registered;
    }

    Registrations(String name, MeteredDiscovery registry) {
        this.name = name;
        this.registry = registry;
    }

    private Replica replica(int server) {
        while (replicas.size() <= server) {
            replicas.add(new Replica());
        }
        return replicas.get(server);
    }

    /** Registers the newest server for the first time. */
    void add(int server, int machine) {
        Replica replica = replica(server);
        replica.added = true;
        registry.add(server, machine);
        became(name, server, replica.condition);
        up(name, server);
    }

    @Override
    public void subscribe(String service, int balancer, Subscriber subscriber) {
        registry.subscribe(service, balancer, subscriber);
    }

    @Override
    public void became(String service, int server, Condition condition) {
        Replica replica = replica(server);
        replica.condition = condition;
        if (replica.added) {
            registry.became(service, server, condition);
            update(server);
        }
    }

    @Override
    public void paused(String service, int server, boolean paused) {
        replica(server).pauses = paused;
        if (replica(server).added) {
            update(server);
        }
    }

    private void update(int server) {
        Replica replica = replicas.get(server);
        Condition condition = replica.condition;
        if (condition.down()) {
            return;
        }
        boolean silent = replica.pauses || condition.stalled();
        registry.paused(name, server, silent);
        if (replica.registered && !silent && (condition.drained() || condition.refuses())) {
            replica.registered = false;
            registry.leaves(name, server);
        }
    }

    @Override
    public void up(String service, int server) {
        Replica replica = replicas.get(server);
        replica.registered = true;
        registry.up(service, server);
    }

    @Override
    public void down(String service, int server) {
        replicas.get(server).registered = false;
        registry.down(service, server);
    }

    @Override
    public void leaves(String service, int server) {
        update(server);
    }
}
