package dev.drydock.live.load;

import dev.drydock.engine.node.ReliableLink;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreLoadPart.ClientLink;
import dev.drydock.protocol.balance.Randomness;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The simulated network between clients and nodes, in addition to the real one: delays, losses and partitions. */
final class ClientNetwork {
    /** One direction between a site and a node. */
    private record Way(int site, int node, boolean back) {}

    private final List<StoreLoadPart.Site> sites;
    private final LoadLoop loop;
    private final Randomness random;
    private final Map<Way, Resending> connections = new HashMap<>();
    private Set<Integer> cut = Set.of();
    private double moreLoss;
    private double slower = 1;

    ClientNetwork(List<StoreLoadPart.Site> sites, LoadLoop loop) {
        this.sites = sites;
        this.loop = loop;
        this.random = loop.stream("ways");
    }

    /** Drops all messages to and from these nodes from now on. */
    void cut(Set<Integer> nodes) {
        cut = new TreeSet<>(nodes);
        connections.forEach((way, connection) -> {
            if (cut.contains(way.node())) {
                connection.reset(connection::giveUp);
            }
        });
    }

    /** Replaces the impairment of every link. */
    void impair(double loss, double factor) {
        if (!(loss >= 0 && loss <= 1) || !(factor >= 1 && factor <= 1e6)) {
            throw new IllegalArgumentException(
                    "loss must be from 0 to 1 and slower from 1 to 1000000, not " + loss + " and " + factor);
        }
        moreLoss = loss;
        slower = factor;
    }

    /**
     * Carries a request to a node, or an answer back.
     *
     * @return false if it is lost, or waits for a retransmission
     */
    boolean carry(int process, int node, boolean back, Runnable onArrival) {
        Way way = new Way(process % sites.size(), node, back);
        if (link(way).connection() && !cut.contains(node)) {
            return connections.computeIfAbsent(way, Resending::new).send(onArrival, loop.now());
        }
        long delay = draw(way);
        if (delay != ReliableLink.LOST) {
            arrive(loop.now() + delay, onArrival);
        }
        return delay != ReliableLink.LOST;
    }

    private void arrive(long time, Runnable onArrival) {
        if (time <= loop.now()) {
            onArrival.run();
        } else {
            loop.at(time, onArrival);
        }
    }

    private long draw(Way way) {
        ClientLink link = link(way);
        return isLost(link, way.node())
                ? ReliableLink.LOST
                : (long) ((way.back() ? link.back() : link.there()).sample(random::nextDouble) * slower);
    }

    private final class Resending extends ReliableLink<Runnable> {
        private final Way way;

        /** A timer may be late, so each one takes the oldest message and not its own. */
        private final ArrayDeque<Runnable> underWay = new ArrayDeque<>();

        Resending(Way way) {
            this.way = way;
        }

        @Override
        protected long transmit() {
            return draw(way);
        }

        @Override
        protected long roundTrip() {
            return (long) ((link(way).there().median() + link(way).back().median()) * slower);
        }

        @Override
        protected void wakeAt(long time) {
            loop.at(time, () -> resend(Math.max(time, loop.now())));
        }

        @Override
        protected void deliver(Runnable onArrival, long arrival, long delay) {
            underWay.add(onArrival);
            arrive(arrival, () -> underWay.remove().run());
        }

        @Override
        protected void giveUp(Runnable onArrival) {
            // The attempt times out.
        }
    }

    private boolean isLost(ClientLink link, int node) {
        return cut.contains(node) || falls(link.loss()) || falls(moreLoss);
    }

    private boolean falls(double share) {
        return share > 0 && random.nextDouble() < share;
    }

    private ClientLink link(Way way) {
        return sites.get(way.site()).links().get(way.node());
    }
}
