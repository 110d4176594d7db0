package dev.drydock.sim.registry.lease;

import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.SimNode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Receives the messages to a node: answers watches of the registry from the node's copy, and passes the rest to the
 * protocol.
 */
final class NodeEndpoint extends Entity implements Network.Receiver {
    private final Network network;
    private final LeaseDirectory directory;
    private final SimNode<?, ?> node;
    private final SimTimer life;
    private final SortedMap<Integer, Watched> watchers = new TreeMap<>();

    private static final class Watched {
        private final WatchMessage.Watch watch;
        private final int site;
        private long count;

        Watched(WatchMessage.Watch watch, int site) {
            this.watch = watch;
            this.site = site;
        }
    }

    NodeEndpoint(Simulation simulation, Network network, LeaseDirectory directory, SimNode<?, ?> node) {
        super(simulation);
        this.network = network;
        this.directory = directory;
        this.node = node;
        this.life = simulation.timer(this, 0, 0);
    }

    @Override
    public void receive(int from, Object message) {
        switch (message) {
            case WatchMessage.Watch watch -> watch(from, watch);
            case WatchMessage.Unwatch unwatch -> watchers.remove(unwatch.client());
            default -> node.receive(from, message);
        }
    }

    private void watch(int site, WatchMessage.Watch watch) {
        // A node that is paused or down does not answer.
        if (node.isRunning()) {
            Watched watched = new Watched(watch, site);
            watchers.put(watch.client(), watched);
            tell(watched);
            if (!life.isArmed()) {
                life.arm(directory.everyNanos());
            }
        }
    }

    /** Called when the node goes down: forgets its watchers. */
    void down() {
        watchers.clear();
        life.cancel();
    }

    /** Called when the node's copy has changed. */
    void changed(String service) {
        for (Watched watched : watchers.values()) {
            if (watched.watch.service().equals(service)) {
                tell(watched);
            }
        }
    }

    /** Sends a sign of life to the watchers. */
    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (watchers.isEmpty()) {
            return;
        }
        life.arm(directory.everyNanos());
        if (node.isRunning()) {
            watchers.values().forEach(this::tell);
        }
    }

    private void tell(Watched watched) {
        List<String> servers = directory.listedAt(node.index(), watched.watch.service());
        WatchMessage.Event event =
                new WatchMessage.Event(watched.watch.client(), watched.watch.watch(), ++watched.count, servers);
        network.send(node.index(), watched.site, event.bytes(), event);
    }
}
