package dev.drydock.engine.server;

import java.util.SortedMap;

/** Applies faults to the servers of a service: to simulated servers in the simulator, to processes in a live run. */
public interface ServerMeans {

    /** Puts servers, identified by numbers from 0, into these conditions, which replace the previous ones. */
    void change(SortedMap<Integer, Condition> conditions);
}
