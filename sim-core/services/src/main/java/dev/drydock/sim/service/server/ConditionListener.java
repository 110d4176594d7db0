package dev.drydock.sim.service.server;

import dev.drydock.engine.server.Condition;

/** Follows the conditions of the servers of a service. */
public interface ConditionListener {

    /** A server is new, or its condition has changed; its jobs have not been affected yet. */
    void became(int server, Condition condition);
}
