package dev.drydock.sim.service.server;

import dev.drydock.engine.Life;

/** Other services that a server calls before it answers. */
public interface Downstream {

    /**
     * Makes the calls of a job whose own work is done. {@link SimServers#called} is called when enough of them have
     * been answered.
     */
    void call(Job job);

    /** Notes that the job's server no longer waits for the answers. */
    void abandon(Job job);

    /** Notes that a server has gone down, was cut off, or is back, after that has affected its jobs. */
    void became(int server, Life life);
}
