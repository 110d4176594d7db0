package dev.drydock.record;

import java.util.Objects;

/**
 * The things that causes are about, such as the requests of one service.
 *
 * @param owner the name of the service, queue or workload; empty for the clients of a group
 * @param noun one of them, such as {@code request}, {@code message} or {@code look-up}; an s makes its plural
 */
public record Population(String owner, String noun) {
    public Population {
        Objects.requireNonNull(owner, "the owner of a population must not be null: give an empty text if it has none");
        Objects.requireNonNull(noun, "a population must have a noun");
    }
}
