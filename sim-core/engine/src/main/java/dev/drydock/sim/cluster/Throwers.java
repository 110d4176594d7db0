package dev.drydock.sim.cluster;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import dev.drydock.sim.node.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Remembers at which node of many shards the protocol threw. Exceptions pass unchanged. */
final class Throwers<S, M extends Message> {
    /** Nodes share their protocol, so they are told apart by their effects. */
    private final List<Effects<M>> nodes = new ArrayList<>();

    private Throwable last;
    private Effects<M> thrower;

    /** Adds the next node, shard by shard, before it starts. */
    void add(SimNode<S, M> node) {
        nodes.add(node.moment().effects());
    }

    /** Returns a protocol whose exceptions are noted. Nodes must call it directly. */
    Protocol<S, M> watching(Protocol<S, M> protocol) {
        return new Protocol<>() {
            @Override
            public S start(Start start, Effects<M> effects) {
                try {
                    return protocol.start(start, effects);
                } catch (RuntimeException | Error thrown) {
                    note(thrown, effects);
                    throw thrown;
                }
            }

            @Override
            public S step(S state, Input<M> input, Effects<M> effects) {
                try {
                    return protocol.step(state, input, effects);
                } catch (RuntimeException | Error thrown) {
                    note(thrown, effects);
                    throw thrown;
                }
            }
        };
    }

    private void note(Throwable thrown, Effects<M> effects) {
        last = thrown;
        thrower = effects;
    }

    /** Returns the index of the shard that threw this; empty if none did. */
    OptionalInt shardOf(Throwable thrown, int replicas) {
        return thrown.equals(last) ? OptionalInt.of(nodes.indexOf(thrower) / replicas) : OptionalInt.empty();
    }
}
