package dev.drydock.engine.balance;

import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Servers;

/**
 * Sees everything that happens to the requests and servers of services, for tools that step through a run. It must not
 * change anything. All times are in nanoseconds.
 *
 * <p>Services, their balancers and their servers have numbers from 0. So have requests and attempts, but those are
 * reused: a request's number after {@link #over}, an attempt's once {@link #sent} is called with the same number again.
 * If a request needs several answers, each part is a request of its own.
 */
public interface ServiceWitness {

    /** There is a service; called for each, in order, before anything happens. */
    default void service(int service, Described what) {}

    /**
     * A service for people.
     *
     * @param balancers 0 if its servers pull from a broker; everything else is then reported to {@link #queue}
     * @param policy its name in scenario files, with options that are not the defaults
     * @param rule what the policy does, in one line
     */
    record Described(String name, int balancers, String policy, String rule) {}

    /** There is a new server. */
    default void opened(long now, int service, int server, int cores) {}

    /** A server's speed or its faults have changed; a core does this much work per nanosecond. */
    default void changed(long now, int service, int server, double speed, Condition condition) {}

    /** The number of requests at a server has changed, or the number of its busy cores. */
    default void holds(long now, int service, int server, int requests, int busy) {}

    /** A balancer now chooses among these servers, because the list or their health has changed. */
    default void uses(long now, int service, int balancer, Servers servers) {}

    /** A request has arrived at a balancer. */
    default void arrived(long now, int service, int balancer, int request) {}

    /** A balancer has decided where to send a request's next attempt. */
    default void decided(long now, int service, int request, Decision decision) {}

    /** The attempt that was decided on last has a number now. */
    default void sent(long now, int service, int request, int attempt) {}

    /** What can happen between an attempt and its connection. */
    enum Connecting {
        /** No connection is free for it yet. */
        WAITS,
        /** It has waited, and is now sent. */
        SENT,
        /** It fails, because no connection could be opened. */
        FAILED,
        /** It fails, because its connection broke. */
        BROKE,
        /** It will fail, because the server closes its idle connection before it arrives. */
        CROSSED
    }

    /**
     * An attempt does not simply travel on an open connection.
     *
     * @param server its server; negative if it has none
     * @param why as {@link Decision#why}; null if the reason of its decision still holds
     */
    default void connecting(long now, int service, int attempt, Connecting what, int server, String why) {}

    /**
     * A server answers an attempt, which its balancer may no longer need.
     *
     * @param arrived time of its arrival at the server
     * @param waited how long it waited there for a core
     */
    default void served(long now, int service, int attempt, Ended how, long arrived, long waited) {}

    /**
     * A server has done its own work for an attempt or a health check.
     *
     * @param nanos how long that took, without waiting and calls
     * @param size how long it takes a core of speed 1
     * @param check true for a health check
     */
    default void worked(long now, int service, int server, long nanos, long size, boolean check) {}

    /** A balancer has got the answer to an attempt, or has given it up. */
    default void ended(long now, int service, int attempt, Ended how) {}

    /** A balancer has answered a request. */
    default void over(long now, int service, int request, Ended how) {}

    /** What a balancer does apart from attempts. */
    enum Errand {
        /** It sends a probe, which may be lost. */
        PROBE,
        /** As a gRPC client, it gets the addresses of the servers. */
        LOOKUP,
        /** The registry does not serve its query or watch. */
        FAILED_LOOKUP,
        /** It cannot open a connection. */
        FAILED_CONNECT
    }

    /** A balancer has done something apart from attempts. */
    default void errand(long now, int service, Errand what) {}

    /** Returns the witness of the messages of a service whose servers pull from a broker; null for none. */
    default QueueWitness queue(int service) {
        return null;
    }
}
