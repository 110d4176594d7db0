package dev.drydock.sim.registry.ensemble;

import dev.drydock.protocol.Command;

/**
 * A command that changes the entry of one server in the {@link Catalog}.
 *
 * @param id of the {@link Instance}
 * @param session identifies the session, the lease or the report of an agent; later ones have higher numbers
 */
public record Change(Kind kind, int id, long session) implements Command {

    /** What happens to the entry. */
    public enum Kind {
        /** Adds it for this session, in place of any earlier one. */
        PUT,
        /** Removes it at the server's own request, unless it belongs to a later session. */
        LEAVE,
        /** Removes it because the registry takes the server for dead, unless it belongs to a later session. */
        EXPIRE,
        /** Hides it because its machine has failed. */
        MACHINE_FAILED,
        /** Shows it again. */
        MACHINE_ALIVE
    }

    @Override
    public boolean readOnly() {
        return false;
    }

    @Override
    public String touches() {
        return "instance/" + id;
    }

    @Override
    public int bytes() {
        return 1 + Integer.BYTES + Long.BYTES;
    }
}
