package dev.drydock.sim.registry;

/**
 * A service that is discovered through the registry.
 *
 * @param service its name
 * @param servers number of servers that exist from the start; 0 if they are containers
 * @param balancers number of balancers that read the list
 * @param machines number of machines on which its containers may run; 0 if it has servers of its own
 */
public record RegisteredService(String service, int servers, int balancers, DiscoverySpec discovery, int machines) {

    /** True if its servers are containers, which are {@linkplain Directory#add added} during the trial. */
    public boolean inContainers() {
        return machines > 0;
    }

    /** Returns the name of a server in sentences, such as {@code api/s3}. */
    public String nameOf(int server) {
        return service + "/s" + (server + 1);
    }
}
