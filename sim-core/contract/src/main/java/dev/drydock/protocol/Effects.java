package dev.drydock.protocol;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The actions a protocol asks for during one step; the driver carries them out in the order of the calls.
 *
 * <p>The order decides what waits for the disk: after a {@link #persist}, {@link #checkpoint} or {@link
 * #awaitPersisted}, every {@link #send} and {@link #reply} and the answers of {@link #applyAndReply} and {@link #read}
 * are held back until the write is durable, but only those of <em>the same step</em>. So call {@code send} before
 * {@code persist} if the message may leave while the disk is still writing, as a leader's AppendEntries may, and after
 * it if the message vouches for the write, as a follower's reply does. Later steps do not wait, so that a leader can
 * keep replicating while its own writes are under way. Timers, the application of commands, and notes never wait.
 *
 * <p>The journal is a single sequence: a record is durable only when all records before it are. If the node crashes,
 * effects still held back are lost. If a write fails, the driver stops the node, because it is unknown what the disk
 * then holds.
 *
 * @param <M> the protocol's messages
 */
public interface Effects<M extends Message> {

    /** Appends a record to this node's journal. */
    void persist(JournalRecord record);

    /**
     * Replaces the whole journal by these records atomically: after a crash the node finds either the old journal or
     * the new one. Holds back later effects as {@link #persist} does.
     */
    void checkpoint(List<JournalRecord> records);

    /**
     * Holds back the effects that follow in this step until everything persisted so far, including by earlier steps, is
     * durable. For a step that writes nothing itself but whose answer relies on an earlier write that may still be
     * under way.
     */
    void awaitPersisted();

    /** Requests an {@link Input.Persisted} with this token once everything persisted so far is durable. */
    void notifyPersisted(long token);

    /** Sends a message to another node. It may be lost. */
    void send(NodeId to, M message);

    /**
     * Starts a timer that fires once, after a duration that the driver draws uniformly from the given range. If the
     * timer is already running, it is restarted.
     *
     * @param minNanos at least 0
     * @param maxNanos at least {@code minNanos}; equal to it for a fixed duration
     */
    void setTimer(TimerName timer, long minNanos, long maxNanos);

    /** Cancels a timer; has no effect if the timer is not running. */
    void cancelTimer(TimerName timer);

    /**
     * Applies a committed request to this node's state machine. Indices increase by one from call to call, except that
     * log entries without a request are skipped.
     */
    void apply(long index, ClientRequest request);

    /** Applies a committed request as {@link #apply} does, and sends the state machine's result to the client. */
    void applyAndReply(long index, ClientRequest request);

    /**
     * Requests an {@link Input.SnapshotTaken} with this token: the state of the state machine and its client sessions
     * after everything applied so far.
     */
    void takeSnapshot(long token);

    /**
     * Replaces the state machine and its client sessions by a snapshot, immediately. Used by a node that boots from a
     * journal starting with a snapshot, or that received one from another node.
     */
    void restore(Bytes snapshot);

    /** Answers a read-only request from the current state of the state machine. */
    void read(ClientRequest request);

    /** Answers a client without involving the state machine: a refusal or a redirection. */
    void reply(RequestId request, Reply reply);

    /** Requests an {@link Input.ClockReading}. */
    void readClock();

    /**
     * Requests an {@link Input.ClockReading} that holds a nonce instead of a time: a number that this node has never been
     * given before, even if it has lost its journal since. A driver that does not override this reads the clock.
     */
    default void drawNonce() {
        readClock();
    }

    /** Records a note for traces, timelines and reports. */
    void note(Note note);

    /**
     * Explains a decision of this step to people who watch it, in one sentence with the rule it follows: {@code refuses
     * its vote: its log ends at 5 of term 2, n4's at 4 of term 2 (Raft §5.4.1)}. The sentence continues after the name
     * of the node. It is only composed when somebody watches, and affects nothing.
     */
    default void explain(Supplier<String> sentence) {}

    /** Stops this node, because it cannot continue safely. It stays down unless an operator intervenes. */
    void halt(String reason);

    /**
     * Adds to a count, for a measure of a {@code MeasureProvider}. It affects nothing else.
     *
     * @param amount at least 0
     */
    default void count(String name, long amount) {}

    /** Returns what the adapter of a guest needs of its driver; empty if the driver has no clock. Not for protocols. */
    default Optional<Hosting> hosting() {
        return Optional.empty();
    }
}
