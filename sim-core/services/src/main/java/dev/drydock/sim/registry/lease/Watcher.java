package dev.drydock.sim.registry.lease;

import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.registry.RegisteredService;
import java.util.List;
import java.util.function.Consumer;

/**
 * Watches the registry for one balancer: one node reports every change that it applies. When the node gives no sign of
 * life, the balancer watches the next one; meanwhile it keeps the last list, or until that is too old. A node that is
 * cut off from its group continues to report what it knows (as in etcd, for a watch that does not require a leader).
 */
final class Watcher extends Entity {
    private static final int SILENCE = 0;
    private static final int DROP = 1;

    private final Network network;
    private final RegisteredService service;
    private final int client;
    private final int site;
    private final int nodes;
    private final Consumer<List<String>> listed;
    private final SimTimer silence;
    private final SimTimer drop;
    private int target;
    private long watch;
    private long count;

    Watcher(
            Simulation simulation,
            Network network,
            Place place,
            RegisteredService service,
            Consumer<List<String>> listed) {
        super(simulation);
        this.network = network;
        this.service = service;
        this.client = place.client();
        this.site = place.site();
        this.nodes = place.nodes();
        this.listed = listed;
        this.target = client % nodes;
        this.silence = simulation.timer(this, SILENCE, 0);
        this.drop = simulation.timer(this, DROP, 0);
    }

    /**
     * Location and identity of a watcher.
     *
     * @param client its number among the clients of the registry
     * @param site of the network
     * @param nodes number of nodes that it may watch
     */
    record Place(int client, int site, int nodes) {}

    /** Starts to watch after a delay. */
    void start(long delayNanos) {
        silence.arm(delayNanos);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == DROP) {
            listed.accept(List.of());
            return;
        }
        if (watch > 0) {
            send(target, new WatchMessage.Unwatch(client));
            target = (target + 1) % nodes;
        }
        count = 0;
        send(target, new WatchMessage.Watch(client, service.service(), ++watch));
        silence.arm(LeaseSpec.of(service).timeoutNanos());
    }

    /** Handles a list from a node. */
    void receive(int from, WatchMessage.Event event) {
        if (from != target || event.watch() != watch) {
            send(from, new WatchMessage.Unwatch(client));
            return;
        }
        if (event.count() < count) {
            return;
        }
        count = event.count();
        silence.arm(LeaseSpec.of(service).everyNanos() + LeaseSpec.of(service).timeoutNanos());
        LeaseSpec.of(service).dropAfterNanos().ifPresent(drop::arm);
        listed.accept(event.servers());
    }

    private void send(int node, WatchMessage message) {
        network.send(site, node, message.bytes(), message);
    }
}
