package dev.drydock.live.discovery;

import java.io.IOException;
import java.util.Collection;
import java.util.function.Consumer;

/** A balancer's way to read the list from one kind of registry. For the thread of its {@link ListFollower}. */
interface Listing {
    /**
     * Reads the list, and may go on for as long as the registry sends changes.
     *
     * @param listed receives the names of all listed entries, each time
     * @return the time until the next call, in nanoseconds
     */
    long read(Consumer<Collection<String>> listed) throws IOException;

    /** Returns the time until the next call after one that failed, in nanoseconds. */
    long retryNanos();

    /** Called when the run begins, on any thread. */
    default void begin() {}
}
