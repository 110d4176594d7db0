package dev.drydock.sim.service.server;

/** Why a server does not answer a job with success. The server's condition has the details. */
public enum Mishap {
    /** The server was down or closing when the job arrived. */
    DOWN,
    /** The server went down while it had the job. */
    DROPPED,
    /** A fault answered it with an error. */
    ERROR,
    /** The server accepted it, and will never answer. */
    HELD,
    /** Its answer was lost. */
    ANSWER_LOST,
    /** The queue had no room. */
    FULL,
    /** A rule of admission rejected it. */
    NOT_ADMITTED,
    /** A call to another service failed. */
    CALL_FAILED
}
