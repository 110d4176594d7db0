package dev.drydock.sim.cluster;

import dev.drydock.engine.World;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.fault.NodeMeans;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.Membership;
import dev.drydock.sim.operator.Agenda;
import dev.drydock.sim.operator.Operator;
import dev.drydock.sim.operator.OperatorObserver;
import dev.drydock.sim.trace.Tracing;

/** The operator of a simulated group, with its own endpoint in the network. */
final class SimulatedOperator extends Operator implements Network.Receiver {
    private static final String NAME = "operator";

    private final Network network;
    private final Tracing tracing;

    SimulatedOperator(
            World world,
            Agenda agenda,
            NodeMeans group,
            Membership membership,
            OperatorObserver observer,
            Network network,
            Tracing tracing) {
        super(world, agenda, group, membership, observer);
        this.network = network;
        this.tracing = tracing;
        network.attach(network.site(SESSION), this);
    }

    @Override
    protected void send(int node) {
        if (tracing.on()) {
            tracing.tell(What.REQUEST, NAME, "n" + (node + 1), request());
        }
        network.send(network.site(SESSION), node, request().bytes(), request());
    }

    @Override
    public void receive(int from, Object message) {
        ClientReply answer = (ClientReply) message;
        if (isAsking(answer.request())) {
            if (tracing.on()) {
                tracing.tell(What.REPLY, NAME, "n" + (from + 1), answer.reply());
            }
            receive(from, answer.reply());
        }
    }
}
