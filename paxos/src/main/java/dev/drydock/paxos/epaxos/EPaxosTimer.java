package dev.drydock.paxos.epaxos;

import dev.drydock.protocol.TimerName;

/** The timers of a replica. */
public enum EPaxosTimer implements TimerName {
    /** A replica must repeat unanswered messages and report its progress. */
    RESEND,
    /** A replica must recover instances that were already uncommitted when this timer last fired (section 4.6). */
    RECOVERY,
    /** A thrifty replica stops waiting for more answers to its ping. */
    PING
}
