package dev.drydock.raft.replication;

import dev.drydock.raft.snapshot.Outgoing;
import dev.drydock.raft.snapshot.Snapshot;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * What the leader knows about one follower's log.
 *
 * <p>The leader <em>probes</em> until it knows where the follower's log matches its own: it sends one message at a time
 * and steps back at each rejection. From then on it <em>pipelines</em>: it sends new entries without waiting for
 * replies, {@code nextIndex} runs ahead, and a rejection (a message was lost) makes it probe again (dissertation
 * §10.2.1). If the leader has discarded the next entry, it sends its snapshot first (§7).
 *
 * <p>All messages to the follower are numbered. A reply acknowledges every message up to the one that it answers, so
 * the next reply makes up for a lost one.
 *
 * <p>Invariant: {@code matchIndex < nextIndex}, {@code answered <= sent}, {@code probe <= sent}.
 *
 * @param matchIndex the highest index known to be durable on the follower (Figure 2)
 * @param nextIndex the index of the next entry to send to the follower (Figure 2)
 * @param probing whether the leader probes rather than pipelines
 * @param probe when probing, the number of the unanswered message with entries; 0 if there is none
 * @param sent the number of messages sent to the follower in this term
 * @param answered the number of the latest message that was answered
 * @param inflightBytes when pipelining, the approximate size of the unacknowledged entries
 * @param marks the messages that confirm reads and the lease
 * @param outgoing the snapshot being sent to the follower
 */
@RecordBuilder
public record Progress(
        long matchIndex,
        long nextIndex,
        boolean probing,
        long probe,
        long sent,
        long answered,
        long inflightBytes,
        Marks marks,
        Optional<Outgoing> outgoing)
        implements ProgressBuilder.With {

    /**
     * Messages whose reply, or a later one, also confirms something else.
     *
     * @param read the message that confirms the leader for the current round of reads
     * @param lease the message that confirms the current round of the lease
     * @param active whether the follower has replied since the last check of the quorum
     * @param former the messages up to this one were sent before the follower was removed and added again
     */
    public record Marks(long read, long lease, boolean active, long former) {
        private static final Marks NONE = new Marks(0, 0, false, 0);

        Marks activeNow() {
            return active ? this : new Marks(read, lease, true, former);
        }
    }

    /**
     * Returns the progress of a follower that a new leader knows nothing about: {@code nextIndex} is the leader's last
     * index plus 1 (§5.3).
     */
    public static Progress unknown(long lastIndex) {
        return new Progress(0, lastIndex + 1, true, 0, 0, 0, 0, Marks.NONE, Optional.empty());
    }

    /** Returns this progress with messages numbered from here on, all of them answered. */
    public Progress numberedFrom(long sequence) {
        Marks from = new Marks(marks.read(), marks.lease(), marks.active(), sequence);
        return new Progress(
                matchIndex, nextIndex, probing, 0, sequence, sequence, inflightBytes, from, Optional.empty());
    }

    /** Whether a reply is from before the follower's removal, since when it may have been wiped. */
    public boolean isFormer(long sequence) {
        return marks.former() > 0 && sequence <= marks.former();
    }

    /** Whether entries may be sent now: when probing, one message at a time; otherwise within these limits. */
    public boolean maySend(int maxInflightAppends, int maxInflightBytes) {
        return probing ? probe <= answered : sent - answered < maxInflightAppends && inflightBytes < maxInflightBytes;
    }

    /** Whether the follower has acknowledged every entry that was sent, so that only heartbeats can be in flight. */
    public boolean hasAllSent() {
        return !probing && nextIndex == matchIndex + 1;
    }

    /** Returns the progress after sending a message with entries up to this index, of this size. */
    public Progress sentEntries(long lastIndex, long bytes) {
        return probing
                ? new Progress(matchIndex, nextIndex, true, sent + 1, sent + 1, answered, 0, marks, outgoing)
                : new Progress(
                        matchIndex,
                        lastIndex + 1,
                        false,
                        0,
                        sent + 1,
                        answered,
                        inflightBytes + bytes,
                        marks,
                        outgoing);
    }

    /** Returns the progress after sending a message without entries. */
    public Progress sentHeartbeat() {
        return new Progress(matchIndex, nextIndex, probing, probe, sent + 1, answered, inflightBytes, marks, outgoing);
    }

    /** Marks the latest message as the one that confirms reads. */
    public Progress markRead() {
        return withMarks(new Marks(sent, marks.lease(), marks.active(), marks.former()));
    }

    /** Marks the latest message as the one that confirms the lease. */
    public Progress markLease() {
        return withMarks(new Marks(marks.read(), sent, marks.active(), marks.former()));
    }

    /** Whether the follower has confirmed the leader since the current round of reads was sent. */
    public boolean confirmsRead() {
        return answered >= marks.read();
    }

    /** Whether the follower has confirmed the leader since the current round of the lease was sent. */
    public boolean confirmsLease() {
        return answered >= marks.lease();
    }

    /** Whether this and another progress confirm the same: the reads, the lease, both or neither. */
    public boolean confirmsAs(Progress other) {
        return confirmsRead() == other.confirmsRead() && confirmsLease() == other.confirmsLease();
    }

    /** Whether the follower has replied since the last check of the quorum. */
    public boolean active() {
        return marks.active();
    }

    /** Returns the progress after any reply of the current term to the message with this number. */
    public Progress answered(long sequence) {
        return with().answered(Math.max(answered, sequence))
                .marks(marks.activeNow())
                .build();
    }

    /**
     * Returns the progress after a reply which says that the follower has all entries up to this index: the logs match,
     * so the leader pipelines from here.
     *
     * @param bytes the size of the entries acknowledged by this reply for the first time
     */
    public Progress matched(long index, long bytes, long sequence) {
        long match = Math.max(matchIndex, index);
        boolean onward = match >= nextIndex;
        return new Progress(
                match,
                onward ? match + 1 : nextIndex,
                false,
                0,
                sent,
                Math.max(answered, sequence),
                onward ? 0 : Math.max(0, inflightBytes - bytes),
                marks.activeNow(),
                onward ? Optional.empty() : outgoing);
    }

    /**
     * Whether a rejection of this {@code prevLogIndex} is new information. It is not if the logs are known to match
     * there, because the message was overtaken by others, or if the leader is already probing at another index.
     */
    public boolean concernedBy(long prevLogIndex) {
        return prevLogIndex > matchIndex && (!probing || prevLogIndex == nextIndex - 1);
    }

    /**
     * Whether a rejection shows that the follower has lost entries that it had confirmed: it answers a probe that follows
     * the known match, or a later message.
     */
    public boolean isContradictedBy(long prevLogIndex, long sequence) {
        return probing && probe > 0 && sequence >= probe && prevLogIndex <= matchIndex;
    }

    /**
     * Returns the progress after a new rejection: the leader probes at this index, or at the known match if that is
     * later.
     */
    public Progress probeFrom(long index) {
        return new Progress(
                matchIndex, Math.max(index, matchIndex + 1), true, 0, sent, answered, 0, marks, Optional.empty());
    }

    /** Starts sending this snapshot, unless another one is already being sent. */
    public Progress sending(Snapshot snapshot) {
        return outgoing.isPresent() ? this : with(Outgoing.of(snapshot));
    }

    /** Returns this progress with another state of the snapshot transfer. */
    public Progress with(Outgoing changed) {
        return withOutgoing(Optional.of(changed));
    }

    /** Returns the progress after the follower reported that it may have lost entries: the leader probes again. */
    public Progress forgotten(long lastIndex) {
        return new Progress(0, lastIndex + 1, true, 0, sent, answered, 0, marks, Optional.empty());
    }

    /** Clears the activity flag after a check of the quorum. */
    public Progress inactive() {
        return marks.active() ? withMarks(new Marks(marks.read(), marks.lease(), false, marks.former())) : this;
    }
}
