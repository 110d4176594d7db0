package dev.drydock.live.transport;

import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.transport.Transport.Impairment;
import java.util.random.RandomGenerator;

/**
 * Decides what happens to each message on a link, with random draws in the simulator's order: the message waits for the
 * bottleneck behind earlier ones, is lost or not, and then takes its latency. Not thread-safe.
 */
public final class Shaper {
    /** The extra delay of a reordered message is at most this multiple of its latency, unless the plan specifies it. */
    private static final long REORDER_FACTOR = 3;

    private final LinkPlan plan;
    private final RandomGenerator random;
    private long freeAt;
    private long lastDue;

    /**
     * Creates the shaper of one link.
     *
     * @param now the time from which its bottleneck is free
     */
    public Shaper(LinkPlan plan, RandomGenerator random, long now) {
        this.plan = plan;
        this.random = random;
        this.freeAt = now;
        this.lastDue = now;
    }

    /** Returns when a message sent now has passed the bottleneck. */
    public long leaves(long now, int bytes) {
        if (plan.bytesPerSecond() == 0) {
            return now;
        }
        long begins = freeAt - now > 0 ? freeAt : now;
        freeAt = begins + Math.round(bytes * 1e9 / plan.bytesPerSecond());
        return freeAt;
    }

    /** Returns true if lost messages are sent again. */
    public boolean isConnection() {
        return plan.connection();
    }

    /** Returns the usual time there and back, as if the way back were like this one. */
    long roundTrip(Impairment impairment) {
        return 2 * slower(plan.delay().median(), impairment);
    }

    /** Draws whether a message is lost. */
    public boolean isLost(Impairment impairment) {
        return chance(plan.loss()) || chance(impairment.loss());
    }

    boolean isDuplicated(Impairment impairment) {
        return chance(plan.duplicate()) || chance(impairment.duplicate());
    }

    /** Returns when a message, or its duplicate, arrives that has passed the bottleneck at {@code left}. */
    public long due(long left, Impairment impairment) {
        long delay = slower(plan.delay().sample(random::nextDouble), impairment);
        long due = left + delay;
        if (chance(plan.reorder()) || chance(impairment.reorder())) {
            return due
                    + (plan.reorderBy().isNone()
                            ? random.nextLong(REORDER_FACTOR * Math.max(delay, 1) + 1)
                            : slower(plan.reorderBy().sample(random::nextDouble), impairment));
        }
        if (plan.ordered()) {
            lastDue = due - lastDue > 0 ? due : lastDue;
            return lastDue;
        }
        return due;
    }

    private static long slower(long delay, Impairment impairment) {
        return impairment.slower() == 1 ? delay : (long) (delay * impairment.slower());
    }

    private boolean chance(double share) {
        return share > 0 && random.nextDouble() < share;
    }
}
