package dev.drydock.protocol;

/**
 * A distributed protocol, seen from one node. Both methods must be deterministic: the same state and input give the
 * same new state and the same effects. They read no clock and draw no random numbers; {@link Effects#setTimer} takes a
 * range instead, from which the driver draws.
 *
 * <p>An instance holds only configuration, and one instance serves all nodes, of every shard. All that a node knows is in
 * its state, which is lost in a crash. To survive one, it must be written with {@link Effects#persist} and rebuilt by
 * {@link #start}.
 *
 * @param <S> the state of one node: an immutable value with {@code equals}
 * @param <M> the messages between nodes: a sealed interface of small records
 */
public interface Protocol<S, M extends Message> {

    /** Boots a node, or recovers it from its journal, and returns its first state. */
    S start(Start start, Effects<M> effects);

    /** Handles one input and returns the new state. */
    S step(S state, Input<M> input, Effects<M> effects);
}
