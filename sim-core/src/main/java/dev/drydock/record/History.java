package dev.drydock.record;

import java.util.List;

/**
 * All operations of all clients of a run.
 *
 * @param operations in ascending order of {@link Operation#invokedNanos}
 * @param places where the clients are, in turn: process p is at place p modulo their number; empty if all are at one place
 */
public record History(List<Operation> operations, List<String> places) {
    public History {
        operations = List.copyOf(operations);
        places = List.copyOf(places);
    }

    /** Creates the history of clients at one place. */
    public History(List<Operation> operations) {
        this(operations, List.of());
    }
}
