package dev.drydock.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One step of a node that makes a {@link SeededMistake}, with ways to build it from steps of the correct protocol.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 * @param <O> the protocol's options
 */
public final class MistakenStep<S, M extends Message, O extends Record> {
    private final Protocol<S, M> protocol;
    private final O options;
    private final S state;
    private final Input<M> input;
    private final Effects<M> effects;

    MistakenStep(Protocol<S, M> protocol, O options, S state, Input<M> input, Effects<M> effects) {
        this.protocol = protocol;
        this.options = options;
        this.state = state;
        this.input = input;
        this.effects = effects;
    }

    /** The options of the protocol. */
    public O options() {
        return options;
    }

    /** The state before the step. */
    public S state() {
        return state;
    }

    /** The event that the node reacts to. */
    public Input<M> input() {
        return input;
    }

    /** The effects of the step. */
    public Effects<M> effects() {
        return effects;
    }

    /** The message that has arrived; null if the input is something else. */
    public M message() {
        return input instanceof Input.Receive<M> receive ? receive.message() : null;
    }

    /**
     * The sender of the message.
     *
     * @throws ClassCastException if no message has arrived
     */
    public NodeId from() {
        return ((Input.Receive<M>) input).from();
    }

    /** Explains a decision; see {@link Effects#explain}. */
    public void explain(Supplier<String> sentence) {
        effects.explain(sentence);
    }

    /** Takes this step as the correct protocol does, and returns the new state. */
    public S take() {
        return protocol.step(state, input, effects);
    }

    /** Returns the state that {@link #take} would return, without any effect. */
    public S preview() {
        return protocol.step(state, input, new RecordedEffects<>());
    }

    /** Returns the effects that {@link #take} would have, without carrying them out. */
    public List<Effect<M>> previewEffects() {
        RecordedEffects<M> recorded = new RecordedEffects<>();
        protocol.step(state, input, recorded);
        return recorded.take();
    }

    /** Returns this step from another state. */
    public MistakenStep<S, M, O> withState(S other) {
        return new MistakenStep<>(protocol, options, other, input, effects);
    }

    /** Returns this step with another message from the same sender. */
    public MistakenStep<S, M, O> withMessage(M other) {
        return new MistakenStep<>(protocol, options, state, new Input.Receive<>(from(), other), effects);
    }

    /** Returns this step with other effects, usually {@link ForwardingEffects} around its own. */
    public MistakenStep<S, M, O> withEffects(Effects<M> other) {
        return new MistakenStep<>(protocol, options, state, input, other);
    }

    /** Returns this step without explanations. Those of a step with a forged state or message are usually false. */
    public MistakenStep<S, M, O> silent() {
        return withEffects(new HeldReasons<>(effects));
    }

    /** Returns this step with its explanations reworded, for those that claim more than holds under the mistake. */
    public MistakenStep<S, M, O> rewording(UnaryOperator<String> change) {
        return withEffects(new ForwardingEffects<>(effects) {
            @Override
            public void explain(Supplier<String> sentence) {
                super.explain(() -> change.apply(sentence.get()));
            }
        });
    }

    /** Returns this step without those explanations that meet a condition. */
    public MistakenStep<S, M, O> withoutReasons(Predicate<String> untrue) {
        return withEffects(new ForwardingEffects<>(effects) {
            @Override
            public void explain(Supplier<String> sentence) {
                String text = sentence.get();
                if (!untrue.test(text)) {
                    super.explain(() -> text);
                }
            }
        });
    }

    /**
     * Takes this step, but writes other records to the journal, and explains that if any of them differs.
     *
     * @param written returns the records that are written in place of one: itself, another one, or none
     */
    public S takeWriting(Function<JournalRecord, List<JournalRecord>> written, String explanation) {
        List<JournalRecord> changed = new ArrayList<>();
        S next = protocol.step(state, input, new ForwardingEffects<>(effects) {
            @Override
            public void persist(JournalRecord record) {
                replace(record).forEach(super::persist);
            }

            @Override
            public void checkpoint(List<JournalRecord> records) {
                List<JournalRecord> all = new ArrayList<>();
                records.forEach(record -> all.addAll(replace(record)));
                super.checkpoint(all);
            }

            private List<JournalRecord> replace(JournalRecord record) {
                List<JournalRecord> records = written.apply(record);
                if (!records.equals(List.of(record))) {
                    changed.add(record);
                }
                return records;
            }
        });
        if (!changed.isEmpty()) {
            explain(() -> explanation);
        }
        return next;
    }

    /** Takes this step, but sends its messages before the records that they rely on are durable, and explains that. */
    public S takeSendingEarly() {
        return takeWithoutWaiting(true, "does not wait for its disk, by mistake: a crash can still undo what it sends");
    }

    /** Takes this step, but ignores {@link Effects#awaitPersisted}, and explains that. */
    public S takeRepeatingEarly() {
        return takeWithoutWaiting(
                false, "does not wait for its disk, by mistake: what it sends relies on an earlier write");
    }

    private S takeWithoutWaiting(boolean defersWrites, String explanation) {
        Hasty<M> hasty = new Hasty<>(effects, defersWrites);
        S next = protocol.step(state, input, hasty);
        hasty.deferred.forEach(Runnable::run);
        if (hasty.sentEarly) {
            explain(() -> explanation);
        }
        return next;
    }

    /** Lets messages overtake the writes that should hold them back. */
    private static final class Hasty<M extends Message> extends ForwardingEffects<M> {
        private final boolean defersWrites;
        private final List<Runnable> deferred = new ArrayList<>();
        private boolean shouldWait;
        private boolean sentEarly;

        Hasty(Effects<M> effects, boolean defersWrites) {
            super(effects);
            this.defersWrites = defersWrites;
        }

        @Override
        public void persist(JournalRecord record) {
            write(() -> super.persist(record));
        }

        @Override
        public void checkpoint(List<JournalRecord> records) {
            write(() -> super.checkpoint(records));
        }

        private void write(Runnable write) {
            shouldWait = defersWrites;
            inOrder(write);
        }

        @Override
        public void notifyPersisted(long token) {
            inOrder(() -> super.notifyPersisted(token));
        }

        private void inOrder(Runnable effect) {
            if (defersWrites) {
                deferred.add(effect);
            } else {
                effect.run();
            }
        }

        @Override
        public void awaitPersisted() {
            shouldWait = true;
        }

        @Override
        public void send(NodeId to, M message) {
            sentEarly |= shouldWait;
            super.send(to, message);
        }
    }
}
