package dev.drydock.sim.registry;

import dev.drydock.protocol.TimeRange;
import dev.drydock.sim.Simulation;
import java.util.List;
import java.util.Optional;

/** A kind of registry, with the settings of one service's servers and balancers. */
public interface DiscoverySpec {

    /**
     * The settings that give a Raft group the elections of a system. In all systems a leader without a majority steps down.
     *
     * @param heartbeatNanos below the shortest election timeout
     */
    record Elections(TimeRange electionTimeout, long heartbeatNanos, boolean preVote) {}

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
