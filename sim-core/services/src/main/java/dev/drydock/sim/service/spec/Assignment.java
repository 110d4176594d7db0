package dev.drydock.sim.service.spec;

/** How requests are assigned to the balancers of a service. */
public enum Assignment {
    /** To a random one. */
    RANDOM,
    /** To each in turn. */
    ROUND_ROBIN,
    /** All requests with the same key to the same one. */
    BY_KEY
}
