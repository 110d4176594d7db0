package dev.drydock.engine.node.guest;

import dev.drydock.protocol.guest.Guest;

/** A guest that must answer some requests before the load may begin. */
public interface PreparedGuest extends Guest {
    /** Returns true if it has answered all such requests that it got. */
    boolean isReady();
}
