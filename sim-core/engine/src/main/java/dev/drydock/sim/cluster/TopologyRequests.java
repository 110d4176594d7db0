package dev.drydock.sim.cluster;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.workload.Topology;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.ForwardingObserver;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.workload.Clients;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Gives each node its neighbours after every boot. That is part of starting it, so no fault of the network interferes. */
final class TopologyRequests implements ForwardingObserver.Listener {
    private final Surroundings around;
    private final ClientRequest request;
    private final BitSet refused = new BitSet();

    /** The nodes that have started while requests are held back; null if they are not. */
    private BitSet held;

    TopologyRequests(Topology topology, Surroundings around) {
        this.around = around;
        this.request =
                new ClientRequest(Clients.SET_UP, topology.among(around.nodes().size()));
    }

    @Override
    public void noted(int node, Note note) {}

    @Override
    public void became(int node, Kind kind) {
        if (kind == Kind.STARTED && held != null) {
            held.set(node);
        } else if (kind == Kind.STARTED) {
            around.simulation().timer(() -> send(node)).arm(0);
        }
    }

    /** Holds the requests back until {@link #release}. */
    void hold() {
        held = new BitSet();
    }

    /** Sends the requests that were held back; false if that has been done before. */
    boolean release() {
        if (held == null) {
            return false;
        }
        for (int node = held.nextSetBit(0); node >= 0; node = held.nextSetBit(node + 1)) {
            send(node);
        }
        held = null;
        return true;
    }

    private void send(int node) {
        around.tracing().tell(What.REQUEST, "c" + request.id().session(), "n" + (node + 1), request);
        Network network = around.network();
        network.handOver(network.site(request.id().session()), node, request);
    }

    /** Takes a node's reply as it is given, since the network may lose it. */
    void replied(Reply reply, int node) {
        refused.set(node, !(reply instanceof Reply.Answered));
    }

    /** Says which nodes have refused it; empty if none has. */
    Optional<String> missing(List<? extends SimNode<?, ?>> nodes) {
        List<String> names = nodes.stream()
                .filter(node -> refused.get(node.index()))
                .map(SimNode::name)
                .sorted(NodeNaming.ORDER)
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(WorkloadCheck.listed(names) + " refused the topology");
    }
}
