package dev.drydock.check.schedule.contract;

import static dev.drydock.check.schedule.contract.BrokenPromise.require;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;

/** Looks at each state before and after the step that it was given to. */
record UnchangedStates<S, M extends Message>(Protocol<S, M> protocol) implements Protocol<S, M> {

    @Override
    public S start(Start start, Effects<M> effects) {
        return protocol.start(start, effects);
    }

    @Override
    public S step(S state, Input<M> input, Effects<M> effects) {
        int hash = state.hashCode();
        S next = protocol.step(state, input, effects);
        require(state.hashCode() == hash, "a step on " + input + " changed the state that it was given: " + state);
        return next;
    }
}
