package dev.drydock.paxos.multi.role;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * What the leader knows about one acceptor in its ballot. The leader sends new values without waiting for replies, up
 * to a maximum number of messages. From time to time it marks a heartbeat as a probe: when that is answered, everything
 * sent before it that is still not accepted must have been lost, and is sent again.
 *
 * @param accepted the slots that the acceptor has accepted, or knows to be chosen
 * @param nextSlot the next slot to send
 * @param sent the sequence number of the last Accept sent to the acceptor in this ballot
 * @param answered the latest of these that was answered
 * @param probe the heartbeat whose reply reveals lost messages; 0 if there is none
 * @param probedSlot {@code nextSlot} at the time when it was sent
 * @param readMark the message whose reply, or a later one, confirms the leader for the current round of reads
 * @param leaseMark the message whose reply, or a later one, grants the requested lease
 * @param active whether the acceptor has replied since the leader's last check
 * @param decided the last slot up to which the acceptor knows all chosen values
 */
@RecordBuilder
public record Progress(
        AcceptedSlots accepted,
        long nextSlot,
        long sent,
        long answered,
        long probe,
        long probedSlot,
        long readMark,
        long leaseMark,
        boolean active,
        long decided)
        implements ProgressBuilder.With {

    /**
     * Returns the progress of an acceptor to which nothing was sent.
     *
     * @param firstSlot the first slot to send
     * @param sequence the number after which its messages are numbered
     */
    public static Progress unknown(long firstSlot, long sequence) {
        return new Progress(AcceptedSlots.upTo(firstSlot - 1), firstSlot, sequence, sequence, 0, 0, 0, 0, false, 0);
    }

    /** Whether another message with values may be sent. */
    public boolean maySend(int maxInflight) {
        return sent - answered < maxInflight;
    }

    /** Whether the acceptor has every value before the next slot, so that only heartbeats can be unanswered. */
    public boolean hasAllSent() {
        return nextSlot == accepted.upTo() + 1;
    }

    /** Returns the progress after sending a message with the values of the slots up to this one. */
    public Progress sentValues(long lastSlot) {
        return with().nextSlot(lastSlot + 1).sent(sent + 1).build();
    }

    /** Returns the progress after sending a message without values. */
    public Progress sentHeartbeat() {
        boolean probes = probe == 0 && nextSlot > accepted.upTo() + 1;
        ProgressBuilder after = with().sent(sent + 1);
        return probes ? after.probe(sent + 1).probedSlot(nextSlot).build() : after.build();
    }

    /** Returns the progress after a reply to the message with this number, which says that these slots are accepted. */
    public Progress answered(long sequence, long firstSlot, long lastSlot, long itsDecided) {
        boolean probed = probe > 0 && sequence >= probe;
        AcceptedSlots more = accepted.with(firstSlot, lastSlot).with(1, Math.max(itsDecided, accepted.upTo()));
        boolean lost = probed && more.upTo() + 1 < probedSlot;
        return new Progress(
                more,
                lost ? more.upTo() + 1 : Math.max(nextSlot, more.upTo() + 1),
                sent,
                Math.max(answered, sequence),
                probed ? 0 : probe,
                probed ? 0 : probedSlot,
                readMark,
                leaseMark,
                true,
                Math.max(decided, itsDecided));
    }

    /** Skips the slots before this one, and those after it that are accepted. */
    public Progress from(long slot) {
        return nextSlot >= slot ? this : withNextSlot(slot);
    }

    /** Marks the latest message as the one that confirms reads. */
    public Progress markRead() {
        return withReadMark(sent);
    }

    /** Marks the next message as the one that confirms reads. */
    public Progress markNextRead() {
        return withReadMark(sent + 1);
    }

    /** Marks the latest message as the one that requests a lease. */
    public Progress markLease() {
        return withLeaseMark(sent);
    }

    /** Whether the acceptor has confirmed the leader since the current round of reads was sent. */
    public boolean confirmsRead() {
        return readMark > 0 && answered >= readMark;
    }

    /** Whether the acceptor has granted the requested lease. */
    public boolean grantsLease() {
        return leaseMark > 0 && answered >= leaseMark;
    }

    /** Clears the activity flag after the leader's check. */
    public Progress inactive() {
        return active ? withActive(false) : this;
    }
}
