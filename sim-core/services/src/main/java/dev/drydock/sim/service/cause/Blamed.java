package dev.drydock.sim.service.cause;

import dev.drydock.record.Cause;
import dev.drydock.sim.service.server.Slowdown;

/** What a {@link RequestBlame} is about. */
sealed interface Blamed {
    /** A part of the time. */
    record Time(TimeUse use) implements Blamed {}

    /** Time that slow servers have lost. */
    record Slow(Slowdown.Kind kind) implements Blamed {}

    /** A failure that no patience would have avoided. */
    record Failed(Failure failure) implements Blamed {}

    /** A cause that the {@link Replicas} have found. */
    record OfReplicas(Cause cause) implements Blamed {}

    /** A limit that a delay has met. */
    record Limited(Limit limit, RequestBlame delay) implements Blamed {}

    /** The blame of a called service. */
    record Called(RequestBlame blame) implements Blamed {}
}
