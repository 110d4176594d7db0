package dev.drydock.live.load;

import dev.drydock.engine.World;
import dev.drydock.engine.node.ReliableLink;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreLoadPart.ClientLink;
import dev.drydock.live.transport.Shaper;
import dev.drydock.live.transport.Transport.Impairment;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The simulated network between clients and nodes, in addition to the real one. Its links act like those between nodes. */
public final class ClientNetwork {
    /** One direction between a site and a node. */
    private record Way(int site, int node, boolean back) {}

    private final List<StoreLoadPart.Site> sites;
    private final World world;
    private final BiConsumer<Long, Runnable> at;
    private final SplittableRandom random;
    private final Map<Way, Shaper> shapers = new HashMap<>();
    private final Map<Way, Resending> connections = new HashMap<>();
    private Set<Integer> cut = Set.of();
    private Impairment impairment = Impairment.NONE;

    /** @param at runs an action at a time of the world */
    public ClientNetwork(List<StoreLoadPart.Site> sites, World world, BiConsumer<Long, Runnable> at) {
        this.sites = sites;
        this.world = world;
        this.at = at;
        this.random = new SplittableRandom(world.stream("ways").nextLong());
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
    public void impair(double loss, double reorder, double factor) {
        if (!(loss >= 0 && loss <= 1) || !(reorder >= 0 && reorder <= 1) || !(factor >= 1 && factor <= 1e6)) {
            throw new IllegalArgumentException("loss and reorder must be from 0 to 1 and slower from 1 to 1000000, not "
                    + loss + ", " + reorder + " and " + factor);
        }
        impairment = new Impairment(loss, 0, reorder, factor);
    }

    /**
     * Carries a request to a node, or an answer back.
     *
     * @return false if it is lost, or waits for a retransmission
     */
    public boolean carry(int process, int node, boolean back, int bytes, Runnable onArrival) {
        Way way = new Way(process % sites.size(), node, back);
        Shaper shaper = shaper(way);
        long left = shaper.leaves(world.now(), bytes);
        if (shaper.isConnection() && !cut.contains(node)) {
            return connections.computeIfAbsent(way, Resending::new).send(onArrival, left);
        }
        long delay = draw(way, left);
        if (delay != ReliableLink.LOST) {
            arrive(left + delay, onArrival);
        }
        return delay != ReliableLink.LOST;
    }

    private void arrive(long time, Runnable onArrival) {
        if (time <= world.now()) {
            onArrival.run();
        } else {
            at.accept(time, onArrival);
        }
    }

    private long draw(Way way, long left) {
        Shaper shaper = shaper(way);
        return cut.contains(way.node()) || shaper.isLost(impairment)
                ? ReliableLink.LOST
                : shaper.due(left, impairment) - left;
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
            return draw(way, world.now());
        }

        @Override
        protected long roundTrip() {
            return (long) ((link(way).there().delay().median()
                            + link(way).back().delay().median())
                    * impairment.slower());
        }

        @Override
        protected void wakeAt(long time) {
            at.accept(time, () -> resend(Math.max(time, world.now())));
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

    private Shaper shaper(Way way) {
        return shapers.computeIfAbsent(
                way, any -> new Shaper(way.back() ? link(way).back() : link(way).there(), random, world.now()));
    }

    private ClientLink link(Way way) {
        return sites.get(way.site()).links().get(way.node());
    }
}
