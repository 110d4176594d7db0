package dev.drydock.sim.workload;

import dev.drydock.engine.client.LeaderSearch;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.NodeWaits;
import dev.drydock.sim.node.RequestObserver;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.trace.Tracing;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/** One group or shard as its clients see it: what they know of its leader, and the way of their requests and its replies. */
public final class Destination implements Network.Receiver, RequestObserver {
    /** Begins the traced reply of a connection that was reset or refused. */
    public static final String CLOSED = "connection ";

    /** What its nodes have done for clients. */
    public final RequestCounts counts;

    final Network network;
    final LeaderSearch search;
    final Diagnosis diagnosis;

    private final Simulation simulation;
    private final Tracing tracing;
    private final List<String> nodeNames;
    private final BitSet answering = new BitSet();

    /** By process: the writes in its session when it last turned to another shard. */
    private final Map<Integer, Long> writes = new LinkedHashMap<>();

    private final NodeSessions sessions;
    private final ConnectionResets resets;
    private Clients clients;

    /** Takes each reply to {@link Clients#SET_UP}, with its node. */
    private ObjIntConsumer<Reply> setUp;

    /**
     * Creates a destination that no clients use yet.
     *
     * @param sessions lets requests pass only while the session with their node is connected; or null
     * @param resets tells clients that a node is down; or null
     */
    public Destination(
            Surroundings around,
            WorkloadSpec spec,
            Diagnosis diagnosis,
            NodeSessions sessions,
            ConnectionResets resets) {
        this.simulation = around.simulation().main();
        this.network = around.network();
        this.tracing = around.tracing();
        this.diagnosis = diagnosis;
        this.counts = new RequestCounts(around.nodes().size());
        this.nodeNames = around.nodes().stream().map(tracing.naming()::of).toList();
        this.sessions = sessions;
        this.resets = resets;
        this.search = new LeaderSearch(
                new Neighbours(network, around.membership()), around.nodes().size(), spec.giveUpNanos());
    }

    /** Returns what finds out why its operations wait. */
    public Diagnosis diagnosis() {
        return diagnosis;
    }

    void serve(Clients all) {
        clients = all;
        for (int site = 0; site < network.sites(); site++) {
            network.attach(network.site(site), this);
        }
        if (resets != null) {
            resets.serve(all.processes.all);
        }
    }

    long writes(int process) {
        return writes.getOrDefault(process, 0L);
    }

    void keepWrites(int process, long count) {
        if (count > 0) {
            writes.put(process, count);
        }
    }

    /** Sets what takes each reply to {@link Clients#SET_UP}, with its node, at the moment when the node gives it. */
    public void onSetUp(ObjIntConsumer<Reply> listener) {
        setUp = listener;
    }

    /** Lets the clients know which node leads, as they would from earlier operations. */
    public void knowLeader(int node) {
        search.answered(node, false);
    }

    /** Returns the number of nodes that have answered an operation. */
    public int answeringNodes() {
        return answering.cardinality();
    }

    @Override
    public void receive(int from, Object message) {
        ClientReply answer = (ClientReply) message;
        if (answer.request().sequence() != Clients.SET_UP.sequence()) {
            ClientProcess process = clients.processes.get(answer.request().session());
            if (process == null) {
                throw new GuestFailure(
                        "n" + (from + 1) + " answered c" + answer.request().session()
                                + ", but there is no such client; an answer must go to the source of its request");
            } else if (equals(process.group)) {
                process.hear(from, answer.request(), answer.reply());
            }
        }
    }

    @Override
    public void lost(Object message) {
        boolean answer = message instanceof ClientReply;
        RequestId request = answer ? ((ClientReply) message).request() : ((ClientRequest) message).id();
        OperationTrace trace = traceOf(request);
        if (trace != null) {
            clients.processes.get(request.session()).lostMessage = true;
            trace.lose(answer, network.site(request.session()));
        }
    }

    @Override
    public void delayed(Object message, long nanos) {
        OperationTrace trace =
                traceOf(message instanceof ClientReply reply ? reply.request() : ((ClientRequest) message).id());
        if (trace != null) {
            trace.resent(message instanceof ClientReply, nanos);
        }
    }

    @Override
    public void handled(RequestId request, NodeWaits node) {
        diagnosis.accounts.holds.requested(node.node());
        counts.requests[node.node()] +=
                diagnosis.slow.processors.factor(node.node(), simulation.now(), simulation.now());
        OperationTrace trace = traceOf(request);
        if (trace != null) {
            trace.handled(node, simulation.now());
        }
    }

    @Override
    public void replied(RequestId request, Reply reply, NodeWaits node) {
        ClientProcess process = request.sequence() != 0 ? clients.processes.get(request.session()) : null;
        if (reply instanceof Reply.Answered
                && process != null
                && equals(process.group)
                && process.takesFirstAnswer(request)) {
            counts.answers[node.node()]++;
        }
        OperationTrace trace = traceOf(request);
        if (trace != null) {
            trace.replied(reply, node, simulation.now());
        } else if (setUp != null && request.equals(Clients.SET_UP)) {
            setUp.accept(reply, node.node());
        }
    }

    /** Returns null for a request of the operator or a registry, for {@link Clients#SET_UP}, and for one whose operation has ended. */
    private OperationTrace traceOf(RequestId request) {
        ClientProcess process = request.sequence() != 0 ? clients.processes.get(request.session()) : null;
        return process != null && equals(process.group) && process.isAt(request) ? process.trace : null;
    }

    /** Called when a process receives a node's reply. */
    void heard(ClientProcess process, int from, Reply reply) {
        if (!(reply instanceof Reply.NotLeader)) {
            answering.set(from);
        }
        if (tracing.on()) {
            tracing.tell(What.REPLY, name(process), "n" + (from + 1), reply);
        }
    }

    /** Called when a process learns that its connection to a node was reset or refused. */
    void heardClosed(ClientProcess process, int from, boolean reset) {
        if (tracing.on()) {
            tracing.tell(What.REPLY, name(process), "n" + (from + 1), CLOSED + (reset ? "reset" : "refused"));
        }
    }

    /** Sends a process's request to a node. */
    void send(ClientProcess process, int node, ClientRequest request) {
        if (tracing.on()) {
            tracing.tell(What.REQUEST, name(process), "n" + (node + 1), request);
        }
        int site = network.site(process.number());
        if (resets != null && resets.refuses(process, site, node)) {
            return;
        }
        Reply instead = sessions == null ? null : sessions.turnAway(site, node);
        if (instead == null) {
            process.connected = true;
            network.send(site, node, request.bytes(), request);
        } else {
            process.trace.disconnected(simulation.now());
            clients.turnAway(
                    diagnosis.shard, node, new ClientReply(request.id(), instead), network.roundTrip(site, node));
        }
    }

    /** Returns the name of the node with an index. */
    String nodeName(int node) {
        return nodeNames.get(node);
    }

    private static String name(ClientProcess process) {
        return "c" + process.number();
    }
}
