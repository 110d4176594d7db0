package dev.drydock.sim.service.spec;

/**
 * Whether the attempts of a request share their work, if it is retried, hedged or sent to several servers. Both models are described in Gardner,
 * Harchol-Balter, Scheller-Wolf and Van Houdt, "A better model for job redundancy: decoupling server slowdown and job
 * size", IEEE/ACM Transactions on Networking 25(6), 2017.
 */
public enum WorkPer {
    /**
     * Each attempt has its own work, drawn independently ("independent runtimes"), as most of the theory assumes. So a hedge
     * can finish before the first attempt even if all servers are equally fast.
     */
    ATTEMPT,
    /**
     * All attempts have the same work: a large request is large everywhere, and only servers differ in speed ("S&amp;X").
     */
    REQUEST
}
