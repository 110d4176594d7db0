package dev.drydock.engine.server;

import java.util.SortedMap;

/** Applies faults to the servers of a service: to simulated servers in the simulator, to processes in a live run. */
public interface ServerMeans {

    /** Puts servers, identified by numbers from 0, into these conditions, which replace the previous ones. */
    void change(SortedMap<Integer, Condition> conditions);

    /** True if a change takes time, so that requests would meet the states between those of one instant. */
    default boolean takesTime() {
        return false;
    }
}
