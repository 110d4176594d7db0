package dev.drydock.live.discovery;

import java.util.List;

/**
 * The requests of a balancer that have not succeeded, from which the losses to wrong lists are counted.
 *
 * @param requests for each, the choices of the balancer in order
 * @param complete false if there were more than {@value #MOST}, and the rest is missing
 */
public record Unserved(List<List<Pick>> requests, boolean complete) {
    /** The number of requests that a balancer remembers. */
    public static final int MOST = 100_000;

    public Unserved {
        requests = List.copyOf(requests);
    }

    /**
     * The choice of a server for one attempt.
     *
     * @param nanos when, by {@link System#nanoTime}
     * @param server negative if there was none
     */
    public record Pick(long nanos, int server) {}
}
