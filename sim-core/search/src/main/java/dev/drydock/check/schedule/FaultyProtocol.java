package dev.drydock.check.schedule;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A protocol with one mistake, built around the correct one. If no law and no test notices the mistake, something is not
 * tested.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 */
public final class FaultyProtocol<S, M extends Message> implements Protocol<S, M> {

    /**
     * A step that replaces the protocol's own.
     *
     * @param <S> the state of one node
     * @param <M> the protocol's messages
     */
    @FunctionalInterface
    public interface Step<S, M extends Message> {
        /** Returns the new state, as {@link Protocol#step} does. */
        S take(S state, Input<M> input, Effects<M> effects);
    }

    private final Protocol<S, M> correct;
    private final Step<S, M> step;

    private FaultyProtocol(Protocol<S, M> correct, Step<S, M> step) {
        this.correct = correct;
        this.step = step;
    }

    /** Returns a protocol that starts like the correct one, but takes other steps. */
    public static <S, M extends Message> Protocol<S, M> withSteps(Protocol<S, M> correct, Step<S, M> step) {
        return new FaultyProtocol<>(correct, step);
    }

    /** Returns a protocol that never writes some records to its journal, and continues as if it had. */
    public static <S, M extends Message> Protocol<S, M> forgetting(
            Protocol<S, M> correct, Predicate<JournalRecord> forgotten) {
        return withSteps(
                correct,
                (state, input, effects) -> correct.step(state, input, new ForwardingEffects<>(effects) {
                    @Override
                    public void persist(JournalRecord record) {
                        if (!forgotten.test(record)) {
                            super.persist(record);
                        }
                    }

                    @Override
                    public void checkpoint(List<JournalRecord> records) {
                        super.checkpoint(
                                records.stream().filter(forgotten.negate()).toList());
                    }
                }));
    }

    /** Returns a protocol that sends messages and answers before the records that they rely on are durable. */
    public static <S, M extends Message> Protocol<S, M> answeringEarly(Protocol<S, M> correct) {
        return withSteps(correct, (state, input, effects) -> {
            List<JournalRecord> late = new ArrayList<>();
            S next = correct.step(state, input, new ForwardingEffects<>(effects) {
                @Override
                public void persist(JournalRecord record) {
                    late.add(record);
                }

                @Override
                public void awaitPersisted() {}
            });
            late.forEach(effects::persist);
            return next;
        });
    }

    @Override
    public S start(Start start, Effects<M> effects) {
        return correct.start(start, effects);
    }

    @Override
    public S step(S state, Input<M> input, Effects<M> effects) {
        return step.take(state, input, effects);
    }
}
