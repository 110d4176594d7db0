package dev.drydock.sim.service.queue;

import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.Optional;

/** The delay between a broker and its clients. */
public final class BrokerLatency {
    /** Null for none. */
    private final Distribution oneWay;

    private final RandomStream random;

    BrokerLatency(Optional<Distribution> oneWay, RandomStream random) {
        this.oneWay = oneWay.orElse(null);
        this.random = random;
    }

    /** Returns true if there is no delay, so that no event is needed. */
    public boolean isNone() {
        return oneWay == null;
    }

    /** Draws the delay of one direction. */
    public long oneWay() {
        return oneWay == null ? 0 : oneWay.sample(random);
    }

    /** Draws the time from a request to its answer. */
    public long roundTrip() {
        return oneWay() + oneWay();
    }
}
