package dev.drydock.protocol;

import java.util.function.Supplier;

/** Runs the protocol of a {@link SeededMistake}: adds the broken rule to its explanations, and halts nodes that fail. */
final class MistakenProtocol<S, M extends Message> implements Protocol<S, M> {
    private final Protocol<S, M> protocol;
    private final String rule;

    MistakenProtocol(Protocol<S, M> protocol, String rule) {
        this.protocol = protocol;
        this.rule = "; the rule is that " + Character.toLowerCase(rule.charAt(0))
                + rule.substring(1, rule.length() - (rule.endsWith(".") ? 1 : 0));
    }

    @Override
    public S start(Start start, Effects<M> effects) {
        HeldReasons<M> held = new HeldReasons<>(effects);
        S state = protocol.start(start, held);
        explain(held, effects);
        return state;
    }

    @Override
    public S step(S state, Input<M> input, Effects<M> effects) {
        HeldReasons<M> held = new HeldReasons<>(effects);
        S next;
        try {
            next = protocol.step(state, input, held);
        } catch (RuntimeException failure) {
            // The correct code relies on the rule: it may look up an entry that the mistake has deleted, for example.
            effects.explain(() -> "halts: the mistake has led to a state that its code cannot handle");
            effects.halt("its step failed with " + failure);
            return state;
        }
        explain(held, effects);
        return next;
    }

    private void explain(HeldReasons<M> held, Effects<M> effects) {
        for (Supplier<String> reason : held.reasons()) {
            effects.explain(() -> {
                String sentence = reason.get();
                return sentence.contains("by mistake") ? sentence + rule : sentence;
            });
        }
    }
}
