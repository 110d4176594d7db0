package dev.drydock.engine.node;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Hosting;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.TimerName;
import java.util.List;
import java.util.Optional;

/**
 * The environment of one node: the simulator, a live process, or a group controlled by a test. {@link NodeEffects}
 * decides when each effect is due; the environment carries it out at once.
 *
 * @param <M> the protocol's messages
 */
public interface NodeWorld<M extends Message> {
    /** Returned instead of a write's number if the disk is full. */
    long FULL = -1;

    /**
     * Starts writing a record to the journal.
     *
     * @return the number of this write, above 0 and above that of the previous write; or {@link #FULL}
     */
    long append(JournalRecord record);

    /**
     * Starts replacing the whole journal by these records in a single write; returns its number as {@link #append}
     * does.
     */
    long replace(List<JournalRecord> records);

    /** Returns the number up to which all writes are durable. */
    long durable();

    /** Sends a message to another node. */
    void send(NodeId to, M message);

    /** Sends the protocol's reply to a client. */
    void reply(RequestId request, Reply reply);

    /** Sends the state machine's result to a client. */
    default void answer(ClientRequest request, Result result) {
        reply(request.id(), new Reply.Answered(result));
    }

    /** Passes an input to the node after the current step. */
    void follow(Input<M> input);

    /** Passes a reading of its clock to the node after the current step. */
    void readClock();

    /** Passes a nonce to the node after the current step; see {@link dev.drydock.protocol.Effects#drawNonce}. */
    void drawNonce();

    /** Starts a timer; see {@link dev.drydock.protocol.Effects#setTimer}. */
    void setTimer(TimerName timer, long minNanos, long maxNanos);

    /** Cancels a timer; has no effect if it is not running. */
    void cancelTimer(TimerName timer);

    /** Called just before the node applies a committed request. */
    void applying(long index, ClientRequest request);

    /** Called when the node has taken a snapshot. */
    default void took(Bytes snapshot) {}

    /** Called when the node has restored a snapshot. */
    default void restored(Bytes snapshot) {}

    /** Records a note of the protocol. */
    void note(Note note);

    /** Adds to a count; see {@link dev.drydock.protocol.Effects#count}. */
    default void count(String name, long amount) {}

    /** See {@link dev.drydock.protocol.Effects#hosting}. */
    default Optional<Hosting> hosting() {
        return Optional.empty();
    }
}
