package dev.drydock.sim.service.load;

/**
 * The highest rate of requests with which a service can keep up.
 *
 * @param perSecond infinite if no limit is known
 * @param exact true if it keeps up with any lower rate that its policy spreads well; otherwise the true limit may be lower
 * @param limit what sets it, as a phrase; empty if that is simply the work of its servers
 */
record Capacity(double perSecond, boolean exact, String limit) {
    static final Capacity UNKNOWN = new Capacity(Double.POSITIVE_INFINITY, false, "");

    /** Returns this, or another limit if that is lower by more than rounding. */
    Capacity orLower(double other, String why) {
        return other < perSecond * (1 - 1e-9) ? new Capacity(other, exact, why) : this;
    }

    /** Returns this as an upper bound only. */
    Capacity atMost() {
        return new Capacity(perSecond, false, limit);
    }
}
