package dev.drydock.paxos.epaxos;

import dev.drydock.protocol.ClientRequest;
import java.util.Optional;

/**
 * The value that is decided for an instance.
 *
 * @param command empty for a no-op
 */
public record Value(Optional<ClientRequest> command, Attributes attributes) {

    /** Returns a no-op in a group of this size. */
    static Value noOp(int replicas) {
        return new Value(Optional.empty(), Attributes.none(replicas));
    }

    /** Returns a command with its attributes. */
    static Value of(ClientRequest command, Attributes attributes) {
        return new Value(Optional.of(command), attributes);
    }

    /** Whether it is a no-op. */
    public boolean isNoOp() {
        return command.isEmpty();
    }

    int bytes() {
        return 1 + (command.isPresent() ? command.get().bytes() : 0) + attributes.bytes();
    }
}
