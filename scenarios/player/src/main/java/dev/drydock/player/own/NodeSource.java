package dev.drydock.player.own;

import dev.drydock.protocol.Role;
import dev.drydock.protocol.StateView;
import java.util.Optional;
import java.util.function.IntSupplier;

/** What conditions know of the nodes of a group at one moment. Nodes are numbered from 1. */
interface NodeSource {
    int size();

    boolean isUp(int node);

    /** Returns the role that a node has last reported; empty if it is down, or has reported none. */
    Optional<Role> role(int node);

    /** Returns the facts and the whole log of a node. */
    StateView view(int node);

    /**
     * Returns a counter of the times that a node's state machine has run a write.
     *
     * @throws dev.drydock.protocol.InputException if that is not known
     */
    IntSupplier applied(int node, String write);
}
