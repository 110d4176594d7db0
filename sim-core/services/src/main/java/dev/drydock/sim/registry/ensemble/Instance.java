package dev.drydock.sim.registry.ensemble;

import dev.drydock.engine.Life;
import dev.drydock.sim.registry.RegisteredService;

/**
 * One server of a service, as a registry knows it.
 *
 * @param id its number among the servers of all services
 * @param service the number of its service
 * @param server its number in the service
 * @param host the number of its machine: its id if it has one of its own, and higher than all those for a container
 * @param life that of its client, which counts as frozen while its container hangs or is cut off
 */
public record Instance(int id, int service, int server, RegisteredService of, int host, Life life) {

    /** Returns its name in sentences, such as {@code api/s3}. */
    public String name() {
        return of.nameOf(server);
    }
}
