package dev.drydock.sim.registry.lease;

import java.util.List;

/** Messages between a balancer that watches and the node that it watches. */
sealed interface WatchMessage {

    /** Returns the approximate size of the message. */
    default int bytes() {
        return 24;
    }

    /**
     * Asks a node for the list of servers, at once and after every change.
     *
     * @param watch number of this request at the client, which identifies its answers
     */
    record Watch(int client, String service, long watch) implements WatchMessage {}

    /** Asks a node to stop reporting to this client. */
    record Unwatch(int client) implements WatchMessage {}

    /**
     * Reports the servers that are listed in the copy of the sending node.
     *
     * @param count number of this event in the watch, so that an event overtaken by a later one is ignored
     */
    record Event(int client, long watch, long count, List<String> servers) implements WatchMessage {
        @Override
        public int bytes() {
            return 24 + servers.stream().mapToInt(server -> 2 + server.length()).sum();
        }
    }
}
