package dev.drydock.sim.service.information;

/** A balancer that receives reports of idle servers. */
public interface IdleListener {

    /** Returns the number of idle servers that it knows and has not used. */
    int idleServers();

    /** Adds a server that has just started, which is idle. */
    void idle(int server);

    /** Receives the report of a server that became idle, after the time the message takes. */
    void reportIdle(int server);
}
