package dev.drydock.engine.node;

import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import java.util.List;
import java.util.Optional;

/**
 * What a node has at one moment, for another driver that continues with it. The node itself must not be used
 * afterwards.
 *
 * @param state empty if the node is down
 * @param effects those that are held back, and the state machine with its sessions
 * @param timers those that are set
 */
public record NodeMoment<S, M extends Message>(
        Optional<S> state, Journal journal, NodeEffects<M> effects, List<Due> timers, NodeClock clock) {

    /** A timer, and when it fires. */
    public record Due(TimerName timer, long nanos) {}

    /**
     * A journal.
     *
     * @param durable the records that the next start finds
     * @param condition the condition that the next start finds
     * @param underWay writes that are not durable yet, oldest first
     * @param written number of the last write, as {@link NodeWorld#append} returned it
     */
    public record Journal(List<JournalRecord> durable, Start.Condition condition, List<Write> underWay, long written) {
        public Journal {
            durable = List.copyOf(durable);
            underWay = List.copyOf(underWay);
        }
    }

    /** Appends records to a journal, or replaces all that it has. */
    public record Write(List<JournalRecord> records, boolean replacesAll) {
        public Write {
            records = List.copyOf(records);
        }
    }

    public NodeMoment {
        timers = List.copyOf(timers);
    }
}
