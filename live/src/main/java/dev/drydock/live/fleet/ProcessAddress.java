package dev.drydock.live.fleet;

import dev.drydock.live.plan.Address;

/**
 * The addresses of a process, and its folder.
 *
 * @param control for the run's controller
 * @param peer for other nodes of its group
 * @param client for clients
 * @param other for a real system that needs a further port
 * @param guestControl the control port of a process that shares its host
 * @param guestClient the clients' port of that process
 * @param folder that survives restarts; see {@link ProcessFleet#folder}
 */
public record ProcessAddress(
        Address control,
        Address peer,
        Address client,
        Address other,
        Address guestControl,
        Address guestClient,
        String folder) {
    /** Creates the addresses of a process that needs no further ports. */
    public ProcessAddress(Address control, Address peer, Address client, String folder) {
        this(control, peer, client, peer, control, client, folder);
    }

    /** Returns the addresses of a server or balancer that shares this process's host, and has this folder. */
    public ProcessAddress guest(String guestFolder) {
        return new ProcessAddress(guestControl, guestClient, guestClient, guestFolder);
    }
}
