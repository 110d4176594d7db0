package dev.drydock.engine.server;

/**
 * The order in which a server serves its requests. Each core serves one request at a time, except under processor
 * sharing.
 */
public enum Discipline {
    /** First in, first out, without interruption. */
    FIFO,
    /** Last in, first out, without interruption (L. Kleinrock: "Queueing Systems, Volume 1", 1975, section 5.10). */
    LIFO,
    /**
     * The newest request is served at once; an interrupted one resumes later where it stopped (preemptive-resume). With
     * one core, the mean time is that of processor sharing, whatever the distribution of work (F. Baskett, K. M.
     * Chandy, R. R. Muntz, F. G. Palacios: "Open, closed, and mixed networks of queues with different classes of
     * customers", JACM 22(2), 1975, type 4).
     */
    PREEMPTIVE_LIFO,
    /** All requests at once, each with an equal share of the cores but at most one core. */
    PROCESSOR_SHARING,
    /**
     * The lowest priority number first, and first in, first out among equals, without interruption: head of the line
     * (A. Cobham: "Priority assignment in waiting line problems", Operations Research 2(1), 1954).
     */
    PRIORITY,
    /**
     * The shortest remaining processing time first; an interrupted request resumes later where it stopped (L. E.
     * Schrage, L. W. Miller: "The queue M/G/1 with the shortest remaining processing time discipline", Operations
     * Research 14(4), 1966).
     */
    SRPT;

    /** Returns true if a request, once started, is served without interruption. */
    public boolean isUninterrupted() {
        return this == FIFO || this == LIFO || this == PRIORITY;
    }
}
