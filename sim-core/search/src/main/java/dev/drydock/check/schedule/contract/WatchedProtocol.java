package dev.drydock.check.schedule.contract;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import java.util.function.UnaryOperator;

/** A protocol whose effects pass through something that watches or changes them, one for each step. */
record WatchedProtocol<S, M extends Message>(Protocol<S, M> protocol, UnaryOperator<Effects<M>> watch)
        implements Protocol<S, M> {

    @Override
    public S start(Start start, Effects<M> effects) {
        return protocol.start(start, watch.apply(effects));
    }

    @Override
    public S step(S state, Input<M> input, Effects<M> effects) {
        return protocol.step(state, input, watch.apply(effects));
    }
}
