package dev.drydock.sim.registry.lease;

import dev.drydock.protocol.Result;
import dev.drydock.protocol.registry.RegistryCommand;
import dev.drydock.protocol.registry.RegistryResult;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.RegisteredService;
import java.util.List;
import java.util.function.Consumer;

/**
 * Polls the registry for one balancer: reads the list periodically, and keeps the last one while the registry does not
 * answer, or until that list is too old.
 */
final class RegistryPoller extends Entity {
    private static final int POLL = 0;
    private static final int DROP = 1;

    private final GroupClient client;
    private final RegisteredService service;
    private final Consumer<List<String>> listed;
    private final SimTimer poll;
    private final SimTimer drop;

    RegistryPoller(
            Simulation simulation, GroupClient client, RegisteredService service, Consumer<List<String>> listed) {
        super(simulation);
        this.client = client;
        this.service = service;
        this.listed = listed;
        this.poll = simulation.timer(this, POLL, 0);
        this.drop = simulation.timer(this, DROP, 0);
    }

    /** Starts to poll after a delay. */
    void start(long delayNanos) {
        poll.arm(delayNanos);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == DROP) {
            listed.accept(List.of());
            return;
        }
        poll.arm(LeaseSpec.of(service).everyNanos());
        if (!client.isAsking()) {
            client.ask(new RegistryCommand.Read(service.service()), this::answered);
        }
    }

    private void answered(Result result) {
        LeaseSpec.of(service).dropAfterNanos().ifPresent(drop::arm);
        listed.accept(((RegistryResult.Listed) result).servers());
    }
}
