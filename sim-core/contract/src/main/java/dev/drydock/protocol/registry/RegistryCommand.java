package dev.drydock.protocol.registry;

import dev.drydock.protocol.Command;

/**
 * A command for a {@link Registry}. All commands for the same service interfere, because a listing shows the effect of
 * each.
 */
public sealed interface RegistryCommand extends Command {

    /** Returns the name of the service. */
    String service();

    @Override
    default String touches() {
        return "service/" + service();
    }

    @Override
    default boolean readOnly() {
        return this instanceof Read;
    }

    /**
     * A server's heartbeat: adds the server, or renews its lease.
     *
     * @param heartbeat the server's own counter, which continues after a restart, so that each heartbeat is unique
     */
    record Register(String service, String server, long heartbeat) implements RegistryCommand {
        @Override
        public int bytes() {
            return service.length() + server.length() + Long.BYTES;
        }
    }

    /** Removes a server that shuts down cleanly. */
    record Deregister(String service, String server) implements RegistryCommand {
        @Override
        public int bytes() {
            return service.length() + server.length();
        }
    }

    /** Ends a server's lease if it has not been renewed since this heartbeat; otherwise it has no effect. */
    record Expire(String service, String server, long heartbeat) implements RegistryCommand {
        @Override
        public int bytes() {
            return service.length() + server.length() + Long.BYTES;
        }
    }

    /** Lists the servers of a service. */
    record Read(String service) implements RegistryCommand {
        @Override
        public int bytes() {
            return service.length();
        }
    }
}
