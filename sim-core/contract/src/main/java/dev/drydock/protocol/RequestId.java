package dev.drydock.protocol;

/**
 * Identifies a request by its client session and a sequence number. A client has at most one outstanding request per
 * session, and repeats it with the same identity until it knows the outcome; the state machine then applies it only
 * once (Raft dissertation, section 6.3).
 *
 * @param session the client's session
 * @param sequence 1, 2, 3 ... for the session's commands that may change state; -1, -2, -3 ... for read-only ones
 */
public record RequestId(long session, long sequence) {}
