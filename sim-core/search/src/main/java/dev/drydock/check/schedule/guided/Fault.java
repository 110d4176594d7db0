package dev.drydock.check.schedule.guided;

/** A kind of trouble that a {@link GuidedSearch} may cause. Messages are always delayed, and reordered unless the
 * protocol's {@link dev.drydock.check.schedule.Channels} keep order. */
public enum Fault {
    /** A message is lost; only if the channels can lose any. */
    LOSS,
    /** A message arrives twice; only if the channels can duplicate. */
    DUPLICATE,
    /** Some nodes do not hear from the others for a while, in one direction or both. */
    PARTITION,
    /** A node crashes, and restarts at once or later. */
    CRASH,
    /** Writes take time, so that other events overtake them and a crash loses them. */
    SLOW_DISK,
    /** A node crashes and loses the end of its journal; only one node in a schedule, and only with {@link #CRASH}. */
    CORRUPTION,
    /** A client repeats a request. */
    RETRY,
    /** An operator changes the members or the leader; only if the protocol is administrable. */
    OPERATOR,
    /**
     * A clock falls behind within the protocol's bound, or is set back by a day, which a node can notice; only if the
     * protocol reads clocks.
     */
    CLOCK_JUMP
}
