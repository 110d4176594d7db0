package dev.drydock.sim.workload;

/** What each node of a group has done for clients, whether or not they still waited for it. */
public final class RequestCounts {
    /** The requests that it has handled. One that a fault slowed by a factor counts that many times. */
    public final double[] requests;

    /** The operations that it was the first to answer. */
    public final long[] answers;

    RequestCounts(int nodes) {
        requests = new double[nodes];
        answers = new long[nodes];
    }
}
