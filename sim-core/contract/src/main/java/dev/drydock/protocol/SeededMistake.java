package dev.drydock.protocol;

import java.util.function.Function;

/**
 * A mistake that all nodes make on purpose, to show what a rule is for. A script chooses it with {@code group 5
 * mistake=NAME}; scenario files and live runs cannot.
 *
 * <p>Where the mistake changes what a node does, the node must {@linkplain Effects#explain explain} that in a sentence
 * with the words "by mistake", and leave out explanations that are no longer true. The rule is added to that sentence.
 *
 * @param name in lower case with hyphens, such as {@code votes-twice}
 * @param breaks the name of the law that it can break, or {@link #PROGRESS}
 * @param description what the nodes do wrong, in one sentence
 * @param rule what they should do, in one sentence that ends with its place in the paper
 * @param protocol creates the protocol that makes the mistake
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 * @param <O> the protocol's options
 */
public record SeededMistake<S, M extends Message, O extends Record>(
        String name, String breaks, String description, String rule, Function<O, Protocol<S, M>> protocol) {

    /** What a mistake breaks if it violates no law, but can keep the group from serving its clients. */
    public static final String PROGRESS = "progress";

    /** @throws IllegalArgumentException if scripts could not write the name, or a text is empty */
    public SeededMistake {
        if (!name.matches("[a-z0-9]+(-[a-z0-9]+)*")) {
            throw new IllegalArgumentException(
                    "the name of a mistake must be in lower case with hyphens, such as votes-twice, not '" + name
                            + "'");
        }
        if (breaks.isBlank() || description.isBlank() || rule.isBlank()) {
            throw new IllegalArgumentException(
                    "the mistake " + name + " must have a description and a rule, and say what it breaks");
        }
    }

    /**
     * Returns a mistake whose nodes start like those of the correct protocol, but take other steps.
     *
     * @param correct creates the correct protocol
     * @param step takes a step, and returns the new state
     */
    public static <S, M extends Message, O extends Record> SeededMistake<S, M, O> of(
            String name,
            String breaks,
            String description,
            String rule,
            Function<O, Protocol<S, M>> correct,
            Function<MistakenStep<S, M, O>, S> step) {
        return new SeededMistake<>(name, breaks, description, rule, options -> {
            Protocol<S, M> protocol = correct.apply(options);
            return new Protocol<>() {
                @Override
                public S start(Start start, Effects<M> effects) {
                    return protocol.start(start, effects);
                }

                @Override
                public S step(S state, Input<M> input, Effects<M> effects) {
                    return step.apply(new MistakenStep<>(protocol, options, state, input, effects));
                }
            };
        });
    }

    /** The boot of a node that makes a mistake. */
    @FunctionalInterface
    public interface Boot<S, M extends Message> {
        /** Boots a node, usually by way of the correct protocol, and returns its first state. */
        S start(Protocol<S, M> correct, Start start, Effects<M> effects);
    }

    /** Returns a mistake whose nodes take the steps of the correct protocol, but boot in another way. */
    public static <S, M extends Message, O extends Record> SeededMistake<S, M, O> atBoot(
            String name,
            String breaks,
            String description,
            String rule,
            Function<O, Protocol<S, M>> correct,
            Boot<S, M> boot) {
        return new SeededMistake<>(name, breaks, description, rule, options -> {
            Protocol<S, M> protocol = correct.apply(options);
            return new Protocol<>() {
                @Override
                public S start(Start start, Effects<M> effects) {
                    return boot.start(protocol, start, effects);
                }

                @Override
                public S step(S state, Input<M> input, Effects<M> effects) {
                    return protocol.step(state, input, effects);
                }
            };
        });
    }

    /**
     * Creates the protocol that makes this mistake. A node halts if the mistake has led to a state in which its step
     * throws an exception.
     */
    public Protocol<S, M> create(O options) {
        return new MistakenProtocol<>(protocol.apply(options), rule);
    }

    /** Returns a provider that is like the correct one, except that its protocol makes this mistake. */
    public ProtocolProvider<S, M, O> in(ProtocolProvider<S, M, O> correct) {
        return new MistakenProvider<>(correct, this);
    }
}
