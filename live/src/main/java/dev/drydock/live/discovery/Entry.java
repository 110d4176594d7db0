package dev.drydock.live.discovery;

import java.io.IOException;

/** A server's entry in one kind of registry. For the thread of its {@link Registrant}. */
interface Entry {
    /**
     * Registers the server if it is not registered, or else renews the entry.
     *
     * @param steady true to treat the server as if it had been up for a long time. It is then listed at once, and
     *     its renewals get a random phase, so that faults at a fixed time do not always meet the same one
     * @return the time until the next call, in nanoseconds
     */
    long keep(boolean steady) throws IOException;

    /** Deregisters the server, if it is registered. */
    void leave() throws IOException;
}
