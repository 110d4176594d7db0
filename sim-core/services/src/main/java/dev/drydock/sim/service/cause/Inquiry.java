package dev.drydock.sim.service.cause;

import dev.drydock.sim.service.traffic.RequestOrigin;

/** Tells the senders of requests to a service what became of them. It changes nothing in the simulation. */
public interface Inquiry {
    /** Returns the number that the next request will have. */
    int next();

    /** Adds the time of a request so far; returns false, and adds nothing, if that number no longer belongs to it. */
    boolean follow(int number, RequestOrigin origin, int tag, Trail into);

    /** Adds the time of the request that has just succeeded. Valid only at the start of {@link RequestOrigin#done}. */
    void explain(Trail into);

    /** Returns why the request that has just ended failed. Valid only at the start of {@link RequestOrigin#done}. */
    RequestBlame blame();
}
