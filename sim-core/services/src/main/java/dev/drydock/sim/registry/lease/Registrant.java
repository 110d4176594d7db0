package dev.drydock.sim.registry.lease;

import dev.drydock.engine.Life;
import dev.drydock.engine.Timer;
import dev.drydock.protocol.registry.RegistryCommand;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.RegisteredService;

/** Registers one server when it comes up, and then keeps its lease alive with heartbeats. */
final class Registrant {
    final Life life;

    private final GroupClient client;
    private final String service;
    private final String server;
    private final long everyNanos;
    private final Timer timer;
    private long heartbeat;

    Registrant(Simulation simulation, GroupClient client, RegisteredService service, String server) {
        this.life = client.life;
        this.client = client;
        this.service = service.service();
        this.server = server;
        this.everyNanos = LeaseSpec.of(service).heartbeatNanos();
        this.timer = life.timer(simulation, this::beat);
    }

    /**
     * Called when the server has come up.
     *
     * @param delayNanos until its first heartbeat
     */
    void up(long delayNanos) {

        timer.arm(delayNanos);
    }

    /** Called when the server has gone down: stops the heartbeats. */
    void down() {

        timer.cancel();
        client.forget();
    }

    /** Deregisters the server. */
    void leave() {
        down();
        client.ask(new RegistryCommand.Deregister(service, server), result -> {});
    }

    /** Sends a heartbeat, which replaces one without an answer. */
    private void beat() {
        timer.arm(everyNanos);
        client.ask(new RegistryCommand.Register(service, server, ++heartbeat), result -> {});
    }
}
