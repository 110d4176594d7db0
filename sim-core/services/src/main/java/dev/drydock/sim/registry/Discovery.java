package dev.drydock.sim.registry;

import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.course.LookupStats;
import java.util.Optional;
import java.util.function.Consumer;

/** Service discovery: servers register here, and balancers get the list of servers. */
public interface Discovery {

    /** A balancer that receives the list. */
    interface Subscriber {

        /**
         * Called when the list has changed.
         *
         * @param servers the listed servers as ascending numbers
         */
        void listed(int[] servers);

        /** Called when a look-up has failed. */
        default void unserved() {}

        /** Returns where a registry reports the balancer's look-ups; empty if they are not measured. */
        default Optional<LookupStats> lookups() {
            return Optional.empty();
        }
    }

    /** Sends health checks to the servers of a service. They wait in a server's queue, as requests do. */
    interface Checks {

        /**
         * Sends a check, which needs no work.
         *
         * @param answered is called in a later event, or never; with {@code UNROUTED} if the connection fails
         * @return gives the check up, after which its answer is ignored
         */
        Runnable send(int server, Consumer<Ended> answered);
    }

    /** Sets the way in which the registry can check a service's servers. */
    default void checks(String service, Checks checks) {}

    /** Called when the faults of a server have changed, before the methods that say what follows from that. */
    default void became(String service, int server, Condition condition) {}

    /** Sets the receiver of a balancer's list. */
    void subscribe(String service, int balancer, Subscriber subscriber);

    /** Called when a server has come up. */
    void up(String service, int server);

    /** Called when a server has gone down without deregistering. */
    default void down(String service, int server) {}

    /** Called when a server freezes, which also stops its heartbeats, or resumes. */
    default void paused(String service, int server, boolean paused) {}

    /** Called when a server leaves voluntarily: it deregisters, and finishes the requests that it has. */
    void leaves(String service, int server);
}
