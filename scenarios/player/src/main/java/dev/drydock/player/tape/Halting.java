package dev.drydock.player.tape;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import java.util.function.Consumer;

/** Turns an exception of a protocol into a halt of its node, so that the step can be shown like any other. */
public final class Halting {
    private Halting() {}

    /** Takes a step. If it throws an exception, the state stays as it was, and the listener gets the exception. */
    public static <S, M extends Message> S step(
            Protocol<S, M> protocol, S state, Input<M> input, Effects<M> effects, Consumer<Throwable> listener) {
        try {
            return protocol.step(state, input, effects);
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            listener.accept(thrown);
            effects.halt(reason(thrown));
            return state;
        }
    }

    /** Returns why a node halts after an exception. */
    public static String reason(Throwable thrown) {
        return "its protocol has thrown " + thrown.getClass().getSimpleName();
    }
}
