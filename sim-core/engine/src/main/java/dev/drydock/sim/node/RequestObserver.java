package dev.drydock.sim.node;

import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;

/** Follows the requests of clients through the nodes. */
public interface RequestObserver {
    /** Called when a node hands a request to its protocol. */
    void handled(RequestId request, NodeWaits node);

    /** Called when a node replies. */
    void replied(RequestId request, Reply reply, NodeWaits node);
}
