package dev.drydock.protocol.registry;

import dev.drydock.protocol.Result;
import java.util.List;

/** A result of a {@link Registry}. */
public sealed interface RegistryResult extends Result {

    /** The result of a {@link RegistryCommand.Read}: the names of the servers in alphabetical order. */
    record Listed(List<String> servers) implements RegistryResult {
        public Listed {
            servers = List.copyOf(servers);
        }

        @Override
        public int bytes() {
            return 4 + servers.stream().mapToInt(server -> 2 + server.length()).sum();
        }
    }

    /** The result of every other command: true if it changed the set of listed servers. */
    record Noted(boolean changed) implements RegistryResult {
        @Override
        public int bytes() {
            return 1;
        }
    }
}
