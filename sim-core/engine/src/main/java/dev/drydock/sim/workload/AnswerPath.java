package dev.drydock.sim.workload;

import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.NodeWaits;
import dev.drydock.sim.node.Wait;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The steps and messages that led to an answer, followed backwards from node to node. The path ends when the request was handled,
 * or earlier at a timer, at another client's request, or at a message that its sender does not remember.
 */
final class AnswerPath {
    /** One step of a node, and the message that it sent towards the answer. */
    static final class Hop {
        NodeWaits node;
        int to;
        long processor;
        long disk;
        long lost;
        long sending;
    }

    /** A path may visit every node, and have this many hops more. */
    private static final int MORE_HOPS = 4;

    private final Network network;
    private final List<NodeWaits> nodes;
    private final List<Hop> hops = new ArrayList<>();
    private long[] trips = {};
    int length;

    /** The time between the handling of the request and the start of the path. */
    long before;

    AnswerPath(Network network, List<NodeWaits> nodes) {
        this.network = network;
        this.nodes = nodes;
    }

    Hop hop(int number) {
        return hops.get(number);
    }

    /**
     * Follows an answer that arrives now.
     *
     * @param lastRound true to stop at the step in which the node that was asked began the last round
     */
    void follow(AttemptTrace attempt, boolean lastRound, long now) {
        NodeWaits node = nodes.get(attempt.answerer);
        long handled = attempt.handled + node.now() - now;
        length = 0;
        before = attempt.answered - attempt.handled;
        Hop hop = add(node, attempt.site);
        Wait step = attempt.last;
        while (true) {
            long span = before - Math.max(0, Math.min(before, step.arrived() - handled));
            takeStep(hop, step, span);
            before -= span;
            int at = hop.node.node();
            int from = step.from();
            if (before == 0
                    || from < 0
                    || from >= nodes.size()
                    || from == at
                    || length == nodes.size() + MORE_HOPS
                    || (lastRound && length > 1 && at == attempt.node)) {
                // The answer left with a later write of the node, but a round among the nodes came before that.
                before = length == 1 && before > 0 ? Math.max(0, before - quorumTrip(at)) : before;
                return;
            }
            hop = add(nodes.get(from), at);
            long arrived = step.arrived();
            step = hop.node.before(step.message(), at, now - attempt.arrived);
            if (step == null) {
                before = Math.max(0, before - network.oneWay(from, at) - network.oneWay(attempt.node, from));
                add(nodes.get(attempt.node), from);
                return;
            }
            // What is sent later to others takes its share of the card, and any further delay is the latency's.
            long most = Bandwidth.of(network).isLimited(from, at)
                    ? before
                    : step.unsent() * Bandwidth.of(network).queues(from);
            hop.sending = Math.min(
                    Math.min(before, most), Math.max(step.unsent(), arrived - step.sent() - network.oneWay(from, at)));
            before = Math.max(0, Math.min(before, step.sent() - handled));
        }
    }

    private long quorumTrip(int node) {
        trips = trips.length == nodes.size() ? trips : new long[nodes.size()];
        for (int other = 0; other < trips.length; other++) {
            trips[other] = network.roundTrip(node, other);
        }
        Arrays.sort(trips);
        return trips[trips.length / 2];
    }

    /** Takes as much of a step's waits as fits into this time at its end. */
    private static void takeStep(Hop hop, Wait step, long span) {
        long disk = Math.min(step.disk(), span);
        long processor = Math.min(step.processor(), span - disk);
        hop.disk = disk - Math.min(step.diskLost(), disk);
        hop.processor = processor - (long) ((double) step.processorLost() * processor / Math.max(1, step.processor()));
        hop.lost = disk + processor - hop.disk - hop.processor;
    }

    private Hop add(NodeWaits node, int to) {
        if (length == hops.size()) {
            hops.add(new Hop());
        }
        Hop hop = hops.get(length++);
        hop.node = node;
        hop.to = to;
        hop.processor = 0;
        hop.disk = 0;
        hop.lost = 0;
        hop.sending = 0;
        return hop;
    }
}
