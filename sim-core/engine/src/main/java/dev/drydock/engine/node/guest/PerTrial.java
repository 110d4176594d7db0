package dev.drydock.engine.node.guest;

import dev.drydock.protocol.guest.GuestProvider;

/** A provider of guests that may have state, which one trial must not leave to the next. */
public interface PerTrial<O extends Record> extends GuestProvider<O> {
    /** Returns the provider for the nodes of one trial. */
    GuestProvider<O> forTrial();

    /** Returns the class that the author of the guest has written. */
    default Class<?> source() {
        return getClass();
    }
}
