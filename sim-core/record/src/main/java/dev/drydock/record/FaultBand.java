package dev.drydock.record;

/**
 * A fault and its duration.
 *
 * @param what a short description, such as {@code crash n3} or {@code partition n1 n2 | n3 n4 n5}
 * @param fromNanos its start
 * @param untilNanos its end: when it was healed or the node restarted, or the end of the run
 */
public record FaultBand(String what, long fromNanos, long untilNanos) {}
