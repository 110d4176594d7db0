package dev.drydock.sim.service.server;

/** Other services that a server calls before it answers. */
public interface Downstream {

    /**
     * Makes the calls of a job whose own work is done. {@link SimServers#called} is called when enough of them have
     * been answered.
     */
    void call(Job job);

    /** Notes that the job's server no longer waits for the answers. */
    void abandon(Job job);
}
