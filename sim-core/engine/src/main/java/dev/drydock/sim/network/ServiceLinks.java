package dev.drydock.sim.network;

import dev.drydock.engine.node.ReliableLink;
import dev.drydock.engine.node.guest.ServiceCall;
import dev.drydock.engine.node.guest.SharedServices;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.trace.Tracing;

/**
 * Carries guests' calls to their services, which are at the place of the first node, and the answers back. These links have
 * the latency and the losses of the network, but no fault cuts them.
 */
final class ServiceLinks extends Entity {
    private static final int AT_SERVICE = 0;
    private static final int AT_NODE = 1;
    private static final int RESEND = 2;

    private final Simulation simulation;
    private final Network network;
    private final Tracing tracing;
    private final RandomStream random;
    private final SharedServices services;
    private final boolean ordered;
    private final Link[] there;
    private final Link[] back;

    ServiceLinks(Simulation simulation, Network network, NetworkSpec spec, Endpoints endpoints, Tracing tracing) {
        super(simulation);
        this.simulation = simulation;
        this.network = network;
        this.tracing = tracing;
        this.random = simulation.stream("network/services");
        this.services =
                new SharedServices(name -> simulation.stream("service/" + name).nextLong());
        this.ordered = spec.ordered();
        this.there = new Link[endpoints.nodes().size()];
        this.back = new Link[there.length];
        for (int node = 0; node < there.length; node++) {
            there[node] = endpoints.link(node, 0, spec, null);
            back[node] = endpoints.link(0, node, spec, null);
            if (spec.connections()) {
                connect(there[node], AT_SERVICE, node);
                connect(back[node], AT_NODE, node);
            }
        }
    }

    private void connect(Link link, int kind, int node) {
        link.connection = new ReliableLink<>() {
            @Override
            protected long transmit() {
                return network.tryPacket(link, random);
            }

            @Override
            protected long roundTrip() {
                return (long) (there[node].meanLatency() + back[node].meanLatency());
            }

            @Override
            protected void wakeAt(long time) {
                simulation.schedule(ServiceLinks.this, time - simulation.now(), RESEND, node, link);
            }

            @Override
            protected void deliver(Object message, long arrival, long delay) {
                simulation.schedule(ServiceLinks.this, arrival - simulation.now(), kind, node, message);
            }

            @Override
            protected void giveUp(Object message) {
                drop(node, message);
            }
        };
    }

    /** Breaks the connections of a node. */
    void goesDown(int node) {
        if (there[node].connection != null) {
            there[node].connection.reset(message -> drop(node, message));
            back[node].connection.reset(message -> drop(node, message));
        }
    }

    private void drop(int node, Object message) {
        tracing.tell(What.DROP, "n" + (node + 1), "services", message);
    }

    /** Sends a message that holds a call. */
    void send(int node, ServiceCall call, int size, Object message) {
        carry(there[node], AT_SERVICE, node, "n" + (node + 1), call.kind().id(), size, message);
    }

    private void carry(Link link, int kind, int node, String from, String to, int size, Object message) {
        network.traffic().add(message, size);
        tracing.tell(What.SEND, from, to, message);
        tracing.hash().fold(((long) size << 32) | node);
        if (link.connection != null) {
            link.connection.send(message, simulation.now());
            return;
        }
        long latency = network.tryPacket(link, random);
        if (latency < 0) {
            tracing.tell(What.DROP, from, to, message);
        } else {
            long arrival = simulation.now() + latency;
            simulation.schedule(
                    this, (ordered ? link.inOrder(arrival) : arrival) - simulation.now(), kind, node, message);
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        int node = (int) argument;
        if (kind == RESEND) {
            ((Link) payload).connection.resend(simulation.now());
            return;
        } else if (kind == AT_NODE) {
            network.receiver(node).receive(node, payload);
            return;
        }
        ServiceCall call = ServiceCall.in(payload).orElseThrow();
        services.answer(call)
                .ifPresent(answer ->
                        carry(back[node], AT_NODE, node, call.kind().id(), "n" + (node + 1), answer.bytes(), answer));
    }
}
