package dev.drydock.sim.workload;

import dev.drydock.protocol.Note;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.ForwardingObserver;
import dev.drydock.sim.node.SimNode;
import java.util.List;

/**
 * What TCP tells clients about a node whose process has ended: attempts in progress are reset one latency later, and new ones
 * are refused after a round trip. A paused node, a dead machine and a cut link tell them nothing.
 */
public final class ConnectionResets extends Entity implements ForwardingObserver.Listener {
    private static final int REFUSED = 0;
    private static final int RESET = 1;

    private final Simulation simulation;
    private final Network network;
    private final List<? extends SimNode<?, ?>> nodes;
    private List<ClientProcess> processes = List.of();

    /** Creates connections without clients; the list of nodes may be filled later. */
    public ConnectionResets(Simulation simulation, Network network, List<? extends SimNode<?, ?>> nodes) {
        super(simulation);
        this.simulation = simulation;
        this.network = network;
        this.nodes = nodes;
    }

    /** Sets the list of all client processes, which grows. */
    void serve(List<ClientProcess> all) {
        processes = all;
    }

    @Override
    public void noted(int node, Note note) {}

    @Override
    public void became(int node, Kind kind) {
        if (kind == Kind.CRASHED || kind == Kind.HALTED) {
            close(node);
        }
    }

    /** Resets the attempts that wait for a node. */
    public void close(int node) {
        for (ClientProcess process : processes) {
            int site = network.site(process.number());
            if (process.waitsFor(network, node) && !nodes.get(node).isSilent() && !network.isCut(node, site)) {
                simulation.schedule(this, (long) network.meanLatency(node, site), RESET, process.sends, process);
            }
        }
    }

    /** Returns true if a node refuses the connection for a process's attempt, which the process will then hear. */
    boolean refuses(ClientProcess process, int site, int node) {
        SimNode<?, ?> asked = nodes.get(node);
        if (asked.isUp() || asked.isSilent() || network.isCut(site, node) || network.isCut(node, site)) {
            return false;
        }
        simulation.schedule(this, network.roundTrip(site, node), REFUSED, process.sends, process);
        return true;
    }

    @Override
    protected void handle(int kind, long attempt, Object payload) {
        ((ClientProcess) payload).hearClosed(attempt, kind == RESET);
    }
}
