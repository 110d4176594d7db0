package dev.drydock.protocol;

import java.util.List;
import java.util.Optional;

/**
 * An invariant about what nodes do, such as "after this reply, a node votes for no other until its timer ends". It sees the
 * input, the messages and the timers of every boot and step, but not {@link #started} and {@link #stepped}. Return it from
 * {@link ProtocolProvider#invariants}. Recording these effects slows a trial down.
 *
 * @param <S> the state of one node
 */
public interface EffectInvariant<S> extends Invariant<S> {
    /**
     * Checks a boot or a step. Returns a sentence that describes the violation; empty if the invariant holds.
     *
     * @param input empty for a boot
     * @param state the state afterwards
     * @param effects its {@link Effect.Send}, {@link Effect.SetTimer} and {@link Effect.CancelTimer}, in order. A message may
     *     still wait for the disk, and be lost in a crash
     */
    Optional<String> acted(NodeId node, Optional<Input<?>> input, S state, List<Effect<?>> effects);

    @Override
    default Optional<String> started(NodeId node, S state) {
        return Optional.empty();
    }

    @Override
    default Optional<String> stepped(NodeId node, S before, S after) {
        return Optional.empty();
    }
}
