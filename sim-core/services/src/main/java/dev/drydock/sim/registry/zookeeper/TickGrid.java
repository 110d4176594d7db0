package dev.drydock.sim.registry.zookeeper;

/**
 * The times at which a leader expires sessions: multiples of the tick on its own clock ({@code ExpiryQueue}).
 *
 * @param offsetNanos the first of these times; less than a tick
 */
public record TickGrid(long tickNanos, long offsetNanos) {

    /** Returns the first tick strictly after a time. */
    public long after(long nanos) {
        return offsetNanos + (Math.floorDiv(nanos - offsetNanos, tickNanos) + 1) * tickNanos;
    }

    /** Returns when a session expires whose client the leader last heard at this time. */
    public long expiry(long heardNanos, long timeoutNanos) {
        return after(heardNanos + timeoutNanos);
    }
}
