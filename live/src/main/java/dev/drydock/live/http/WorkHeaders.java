package dev.drydock.live.http;

import dev.drydock.protocol.balance.Load;

/** Headers that describe a balanced request, and with which a server reports its load. */
public final class WorkHeaders {
    /**
     * In a request: work in nanoseconds on a core of speed 1. Requests to a balancer may list several values, separated
     * by commas, one per attempt; the last applies to all further attempts.
     */
    public static final String WORK = "x-drydock-work";
    /** In a request: a whole number, used as the hash of its key, or any text, which is hashed. */
    public static final String KEY = "x-drydock-key";
    /** In a request: its priority; 0 is served first. */
    public static final String PRIORITY = "x-drydock-priority";
    /** In a request: a whole number from which its calls are drawn, and by which they are found after the run. */
    public static final String REQUEST = "x-drydock-request";
    /** In an attempt after the first: its number, from 0. */
    public static final String ATTEMPT = "x-drydock-attempt";
    /** In an attempt: when its caller stops waiting, by {@link System#nanoTime}. */
    public static final String DEADLINE = "x-drydock-deadline";
    /** In a request: 1 if the balancer is to announce each retry and hedge with the status 102, as no answer may follow. */
    public static final String ANNOUNCE = "x-drydock-announce";
    /** In an attempt: its identifier, if another may take its place without cancelling it; see {@link #REPLACED_PATH}. */
    public static final String HEDGED = "x-drydock-hedged";
    /** Where a server hears that the attempt in {@link #HEDGED} is no longer needed. That changes only its measures. */
    public static final String REPLACED_PATH = "/replaced";
    /** Where a server gives its periodic load report. Unlike a probe, that is answered whatever becomes of requests. */
    public static final String REPORT_PATH = "/report";
    /** In an attempt: 1 if the server is to report when it begins. */
    public static final String BEGUN = "x-drydock-begun";
    /** In a probe: its cost in nanoseconds of work. */
    public static final String COST = "x-drydock-cost";
    /** In an answer: how long the request waited for a core, in all attempts. */
    public static final String WAITED = "x-drydock-waited-nanos";
    /** In a server's answer: how long it worked on the request. */
    public static final String WORKED = "x-drydock-worked-nanos";
    /** In a balancer's answer: the name of {@link dev.drydock.protocol.balance.Ended}. */
    public static final String ENDED = "x-drydock-ended";
    /** In a balancer's answer: when it was sent, by {@link System#nanoTime}. */
    public static final String ANSWERED = "x-drydock-answered";
    /** In a balancer's answer: the server that answered. */
    public static final String SERVER = "x-drydock-server";
    /** In a balancer's own answer to a request that has failed: the server of the last attempt, if there was one. */
    public static final String TRIED = "x-drydock-tried";

    /** Beside that: {@code REFUSED} or {@code RESET} if the connection to this server failed. */
    public static final String BROKEN = "x-drydock-broken";

    /** In a balancer's answer: the number of attempts. */
    public static final String ATTEMPTS = "x-drydock-attempts";
    /** In a load report: time that the server needs for its current requests, in nanoseconds. */
    public static final String BACKLOG = "x-drydock-backlog-nanos";

    private static final String REQUESTS = "x-drydock-requests";
    private static final String LATENCY = "x-drydock-latency-nanos";
    private static final String UTILISATION = "x-drydock-utilisation";
    private static final String PER_SECOND = "x-drydock-per-second";
    private static final String ERRORS = "x-drydock-errors-per-second";
    private static final String WAITING = "x-drydock-waiting";
    private static final String SERVICE = "x-drydock-service-nanos";

    private WorkHeaders() {}

    /** Adds a load report to headers. */
    public static HeaderText writeLoad(Load load, HeaderText headers) {
        return headers.with(REQUESTS, load.requests())
                .with(LATENCY, load.latencyNanos())
                .with(UTILISATION, load.utilisation())
                .with(PER_SECOND, load.perSecond())
                .with(ERRORS, load.errorsPerSecond())
                .with(WAITING, load.waiting())
                .with(SERVICE, load.serviceNanos());
    }

    /**
     * Reads a load report; null if there is none.
     *
     * @throws HttpException when it is invalid
     */
    public static Load readLoad(Headers headers) throws HttpException {
        if (!headers.has(REQUESTS)) {
            return null;
        }
        return new Load(
                (int) headers.number(REQUESTS, 0, 0, Integer.MAX_VALUE),
                headers.number(LATENCY, 0, 0, Long.MAX_VALUE),
                Math.min(1, headers.amount(UTILISATION)),
                headers.amount(PER_SECOND),
                headers.amount(ERRORS),
                (int) headers.number(WAITING, 0, 0, Integer.MAX_VALUE),
                headers.amount(SERVICE));
    }
}
