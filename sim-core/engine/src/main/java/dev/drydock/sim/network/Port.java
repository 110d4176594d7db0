package dev.drydock.sim.network;

import dev.drydock.sim.Simulation;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Where the nodes of many groups on one machine join their networks. They have one card, and one queue and one bottleneck for each
 * other machine and each site of clients, as if all their messages there went through one connection.
 */
public final class Port {
    /** Null without a bandwidth. */
    final Card card;

    /** The {@linkplain Link#trunk trunks} to other ports and to sites, and those from sites. */
    final Map<Object, Link> outward = new LinkedHashMap<>();

    final Map<Object, Link> inward = new LinkedHashMap<>();

    /** Creates a port without nodes; {@link Bandwidth#share} adds them. */
    public Port(Simulation simulation, NetworkSpec spec) {
        card = spec.bitsPerSecond().isPresent()
                ? new Card(simulation, spec.bitsPerSecond().getAsLong(), 1)
                : null;
    }

    /** Returns for how long its card has been sending so far; 0 without a bandwidth. */
    public long busyNanos() {
        return card == null ? 0 : card.busyNanos();
    }
}
