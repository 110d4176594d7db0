package dev.drydock.sim.service.server;

import dev.drydock.record.cause.Term;
import java.util.Optional;

/** Knows the limits and the neighbours of servers that run in containers, and so why they lack processor time. */
public interface CpuSupply {

    /**
     * The most processor time that the replicas can get where they run.
     *
     * @param neighbour the workload whose steady use takes most of the rest; empty if there is none
     */
    record Room(double cores, String neighbour) {}

    /** Notes the nanoseconds that a job has lost; it is about to leave its server. */
    void lost(int server, long throttled, long starved);

    /** Returns why servers were throttled. */
    Term throttled();

    /** Returns why servers waited for the cores of their machines. */
    Term coresShared();

    /** Returns the larger of these two reasons if jobs have lost more time than they have computed; otherwise nothing. */
    Optional<Term> severeShortage();

    /** Returns the largest number of replicas that have run at the same time. */
    int mostAtOnce();

    /** Returns the room that the replicas have now; empty unless exactly this number of them run. */
    Optional<Room> room(int replicas);
}
