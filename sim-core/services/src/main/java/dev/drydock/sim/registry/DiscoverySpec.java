package dev.drydock.sim.registry;

import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.TimeRange;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A kind of registry, with the settings of one service's servers and balancers. */
public interface DiscoverySpec {

    /**
     * The options that give a Raft group the elections of a system, whether it is a registry or stands alone as a preset.
     * They have the names of Raft's. In all systems a leader without a majority steps down.
     *
     * @param heartbeatNanos below the shortest election timeout
     * @param watchConnections also sets {@code stopWithoutQuorum}
     * @param blockingDisk true if a node sends nothing while its disk writes
     */
    record Elections(
            TimeRange electionTimeout,
            long heartbeatNanos,
            boolean preVote,
            boolean ticks,
            boolean watchConnections,
            long electionDelayNanos,
            boolean blockingDisk) {

        /** Returns elections by random timeouts, as in Raft's paper. */
        public static Elections random(TimeRange timeout, long heartbeatNanos) {
            return new Elections(timeout, heartbeatNanos, true, false, false, 0, false);
        }

        /** Returns elections by timeouts that count heartbeats, in a loop that also waits for the disk. */
        public static Elections ticking(long timeoutNanos, long heartbeatNanos, boolean preVote) {
            TimeRange timeout = new TimeRange(timeoutNanos, 2 * timeoutNanos);
            return new Elections(timeout, heartbeatNanos, preVote, true, false, 0, true);
        }

        /** Returns elections of the best node, a fixed time after the connection to the leader has closed or timed out. */
        public static Elections ranked(long timeoutNanos, long heartbeatNanos, long delayNanos) {
            TimeRange timeout = new TimeRange(timeoutNanos, timeoutNanos);
            return new Elections(timeout, heartbeatNanos, true, false, true, delayNanos, false);
        }
    }

    /**
     * How a registry comes to remove a server that does not work.
     *
     * @param rule what decides how long that takes, with the key that shortens it
     * @param longestNanos until balancers know, if the registry itself is well
     * @param renewed whether a new leader starts that time again
     */
    record Expiry(Term rule, long longestNanos, boolean renewed) {
        /** Allows for rounds of expiry, and for the way to the balancers. */
        private static final long SLACK_NANOS = 2_000_000_000L;

        /** Returns the expiry of a session or a lease, which ends only if the server's process stops. */
        public static Optional<Expiry> ofLease(Condition server, Term rule, long nanos) {
            return server.down() || server.paused()
                    ? Optional.of(new Expiry(rule, nanos + SLACK_NANOS, true))
                    : Optional.empty();
        }
    }

    /** Returns how the registry comes to remove a server in this condition; empty if it never does. */
    Optional<Expiry> expiry(Condition server);

    /**
     * Why balancers learn something late, even if the registry is well.
     *
     * @param rule what decides how late, with the key that shortens it
     */
    record Lag(Term rule, long longestNanos) {}

    /** Returns why balancers learn late of a change in the registry; empty if they are notified. */
    default Optional<Lag> readingLag() {
        return Optional.empty();
    }

    /** Returns why balancers learn late of a server that has registered; empty if they do at once. */
    default Optional<Lag> listingLag() {
        return readingLag();
    }

    /** Returns the age at which a balancer drops a list that was not renewed; empty for never. */
    default OptionalLong dropAfterNanos() {
        return OptionalLong.empty();
    }

    /** Returns the name of the registry in sentences, such as {@code ZooKeeper}. */
    String system();

    /** Returns the settings of the registry's own nodes, which must be equal for all services that use them. */
    default List<Object> shared() {
        return List.of();
    }

    /** Returns how the system elects its leader; empty if the scenario must describe the group. */
    Optional<Elections> elections();

    /**
     * Creates the registry on a group with this number of nodes.
     *
     * @param services all that use it, each with a specification of this class
     */
    Directory directory(Simulation simulation, List<RegisteredService> services, int nodes);
}
