package dev.drydock.check.explore;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.engine.node.SeenEffects;
import dev.drydock.protocol.NodeId;
import java.util.function.Consumer;

/** Something in a step that laws look at. */
sealed interface Sight<S> {

    record Started<S>(NodeId node, S state) implements Sight<S> {}

    /** Has the very objects of the step, because laws may find its changes by comparing references. */
    record Stepped<S>(NodeId node, S before, S after) implements Sight<S> {}

    record Acted<S>(NodeId node, SeenEffects seen, S state) implements Sight<S> {}

    /** A call of the laws of clients. */
    record OfClients<S>(Consumer<ClientLaws> call) implements Sight<S> {}
}
