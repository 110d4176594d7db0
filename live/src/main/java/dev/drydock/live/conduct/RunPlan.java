package dev.drydock.live.conduct;

import dev.drydock.engine.server.ServerMeans;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.RegistryPlan;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.sim.fault.FaultPlan;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.operator.Agenda;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Everything the conductor needs for one run.
 *
 * @param members its processes; the position in this list is the index in the fleet
 * @param group of nodes, if the run has one
 * @param serverFaults faults of the servers of each service, by the service's name
 * @param window when it is measured
 * @param proof true to kill all nodes at once at the end, restart them and read every key, which proves that
 *     acknowledged writes are durable
 * @param streams random streams by name, for choices made during the run
 * @param registry if the nodes are those of a real registry
 * @param programs of the real system, if the run has one
 * @param tenancy the processes that run as the containers of the scenario
 */
public record RunPlan(
        List<Member> members,
        Optional<Group> group,
        SortedMap<String, RecurringFaults<?, ServerMeans>> serverFaults,
        Window window,
        boolean proof,
        Function<String, ? extends Randomness> streams,
        Optional<Registry> registry,
        Optional<Installation> programs,
        Tenancy tenancy) {
    public RunPlan {
        members = List.copyOf(members);
        serverFaults = new TreeMap<>(serverFaults);
    }

    /** Returns this plan with the programs of its real system. */
    public RunPlan with(Optional<Installation> found) {
        return new RunPlan(members, group, serverFaults, window, proof, streams, registry, found, tenancy);
    }

    /**
     * The group of nodes of a run.
     *
     * @param nodes all of them, ordered by number from 1
     * @param members initial members
     * @param leastMembers minimum number of members at any time, whatever the operator does
     * @param named maps the name of a node or a place to the numbers of its nodes
     * @param faults of the nodes
     * @param agenda the operator's tasks
     * @param operator its links to the nodes
     * @param electsFirst true if the load only begins once the nodes have a leader, as it always does with a real system
     * @param lingerNanos how long the load waits once the group has a leader
     * @param learners nodes besides the members that receive the log
     */
    public record Group(
            List<NodeId> nodes,
            List<NodeId> members,
            int leastMembers,
            Function<String, SortedSet<Integer>> named,
            FaultPlan faults,
            Agenda agenda,
            StoreLoadPart.Site operator,
            boolean electsFirst,
            long lingerNanos,
            List<NodeId> learners) {
        public Group {
            nodes = List.copyOf(nodes);
            members = List.copyOf(members);
        }

        /** Returns the names of the nodes. */
        List<String> names() {
            return nodes.stream().map(NodeId::toString).toList();
        }
    }

    /**
     * The real registry of a run's service.
     *
     * @param listed numbers of the servers that are listed when the run begins, ascending from 0
     */
    public record Registry(RegistryPlan system, List<Integer> listed) {
        public Registry {
            listed = List.copyOf(listed);
        }
    }

    /**
     * The times of a run, from the beginning of its load.
     *
     * All processes read the same monotonic clock through {@link System#nanoTime}, because the containers of one
     * machine share CLOCK_MONOTONIC: they begin at the same time without synchronising clocks, and one-way delays can
     * be measured.
     *
     * @param durationNanos period in which operations and faults may begin
     * @param warmupNanos first part of that period, which is not measured
     * @param graceNanos additional time for unfinished operations
     * @param intervalNanos of the curves over time
     */
    public record Window(long durationNanos, long warmupNanos, long graceNanos, long intervalNanos) {}
}
