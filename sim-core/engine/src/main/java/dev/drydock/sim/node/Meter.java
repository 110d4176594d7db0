package dev.drydock.sim.node;

import dev.drydock.record.NodeResource;
import java.util.function.LongSupplier;

/** How busy one processor, card, link or disk is, and how long operations have waited for it. */
public final class Meter {
    public final NodeResource resource;

    /** The index of its node. A link belongs to its sender, unless that is a client. */
    public final int node;

    private final LongSupplier busy;

    /** The time that sampled operations have waited for it in the present period. */
    long waited;

    /** Its busy time when the measured time and the present period began. */
    long atWarmup;

    long atPeriod;

    /** Its busy time at the last two samples. */
    long older;

    long newer;

    Meter(NodeResource resource, int node, LongSupplier busy) {
        this.resource = resource;
        this.node = node;
        this.busy = busy;
    }

    long busy() {
        return busy.getAsLong();
    }

    /** Adds time that an operation has waited for it. */
    public void waited(long nanos) {
        waited += nanos;
    }
}
