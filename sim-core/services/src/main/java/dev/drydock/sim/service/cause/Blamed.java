package dev.drydock.sim.service.cause;

import dev.drydock.record.Cause;
import dev.drydock.record.course.OperationCause;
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

    /** A part of the time of a call to the group. */
    record InGroup(OperationCause cause) implements Blamed {}

    /** A call to the group that failed. */
    record LostInGroup(OperationCause cause) implements Blamed {}

    /** A call to the group that its own caller refused. */
    record KeptFromGroup(Failure failure) implements Blamed {}

    /** The blame of a called service. */
    record Called(RequestBlame blame) implements Blamed {}
}
