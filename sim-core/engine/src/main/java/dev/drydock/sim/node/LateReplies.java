package dev.drydock.sim.node;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Network;
import java.util.function.ObjLongConsumer;

/**
 * The replies that wait for a node's state machine. To save an event, the network gets each in advance, with the time
 * at which it leaves. If the node is stopped or slowed before then, the reply is taken back.
 */
final class LateReplies {
    private final Simulation simulation;
    private final Network network;
    private final WaitQueue replies = new WaitQueue();
    private int count;

    LateReplies(Simulation simulation, Network network) {
        this.simulation = simulation;
        this.network = network;
    }

    void add(ClientReply reply, long delayNanos) {
        forgetSent();
        count++;
        Wait entry = replies.add();
        entry.at = simulation.now() + delayNanos;
        entry.message = reply;
    }

    /** Takes back those that have not left, and passes on a copy of each with the time that it still had to wait. */
    void recall(ObjLongConsumer<ClientReply> into) {
        forgetSent();
        for (; count > 0; count--) {
            Wait entry = replies.remove();
            ClientReply reply = (ClientReply) entry.message;
            network.recall(reply);
            into.accept(new ClientReply(reply.request(), reply.reply()), entry.at - simulation.now());
        }
    }

    private void forgetSent() {
        for (; count > 0 && replies.first().at <= simulation.now(); count--) {
            replies.remove();
        }
    }
}
