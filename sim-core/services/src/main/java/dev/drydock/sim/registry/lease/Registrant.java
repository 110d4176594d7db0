package dev.drydock.sim.registry.lease;

import dev.drydock.protocol.registry.RegistryCommand;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.RegisteredService;

/** Registers one server when it comes up, and then keeps its lease alive with heartbeats. */
final class Registrant extends Entity {
    private final GroupClient client;
    private final String service;
    private final String server;
    private final long everyNanos;
    private final SimTimer timer;
    private long heartbeat;
    private boolean up;

    Registrant(Simulation simulation, GroupClient client, RegisteredService service, String server) {
        super(simulation);
        this.client = client;
        this.service = service.service();
        this.server = server;
        this.everyNanos = LeaseSpec.of(service).heartbeatNanos();
        this.timer = simulation.timer(this, 0, 0);
    }

    /**
     * Called when the server has come up.
     *
     * @param delayNanos until its first heartbeat
     */
    void up(long delayNanos) {
        up = true;
        timer.arm(delayNanos);
    }

    /** Called when the server has gone down: stops the heartbeats. */
    void down() {
        up = false;
        timer.cancel();
        client.forget();
    }

    /** Deregisters the server. */
    void leave() {
        down();
        client.ask(new RegistryCommand.Deregister(service, server), result -> {});
    }

    /** Stops the heartbeats while the server is frozen, or starts them again. */
    void paused(boolean paused) {
        if (paused) {
            timer.cancel();
            client.forget();
        } else if (up) {
            timer.arm(0);
        }
    }

    /** Sends a heartbeat, which replaces one without an answer. */
    @Override
    protected void handle(int kind, long argument, Object payload) {
        timer.arm(everyNanos);
        client.ask(new RegistryCommand.Register(service, server, ++heartbeat), result -> {});
    }
}
