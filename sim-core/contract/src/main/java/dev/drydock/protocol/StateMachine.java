package dev.drydock.protocol;

/**
 * The deterministic state machine that a group replicates. Each node has its own copy, a mutable object that only its
 * driver uses.
 */
public interface StateMachine {

    /** Applies a command and returns its result. */
    Result apply(Command command);

    /** Returns the result of a read-only command without changing the state. */
    Result read(Command command);

    /** Returns the whole state: the same bytes on every node that applied the same commands. */
    Bytes snapshot();

    /**
     * Replaces the state by that of a snapshot.
     *
     * @throws IllegalArgumentException if the bytes are not from {@link #snapshot}
     */
    void restore(Bytes snapshot);

    /**
     * Serialises a result of {@link #apply}. Snapshots contain the latest result of each session, because the client
     * may repeat its request.
     */
    void pack(Result result, Packer packer);

    /** Reads a result written by {@link #pack}. */
    Result unpack(Unpacker unpacker);
}
