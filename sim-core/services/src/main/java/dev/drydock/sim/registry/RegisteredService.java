package dev.drydock.sim.registry;

/**
 * A service that is discovered through the registry.
 *
 * @param service its name
 * @param servers number of servers
 * @param balancers number of balancers that read the list
 */
public record RegisteredService(String service, int servers, int balancers, DiscoverySpec discovery) {

    /** Returns the name of a server in sentences, such as {@code api/s3}. */
    public String nameOf(int server) {
        return service + "/s" + (server + 1);
    }
}
