package dev.drydock.live.plan;

import java.util.List;

/**
 * The registry that a server or a balancer uses.
 *
 * @param addresses of the registry's nodes for clients; with Consul, that of the local agent
 */
public record RegistryLink(RegistryPlan system, List<Address> addresses) {
    public RegistryLink {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("a registry must have at least one address");
        }
    }
}
