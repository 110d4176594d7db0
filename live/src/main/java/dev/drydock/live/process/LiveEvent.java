package dev.drydock.live.process;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.drydock.record.TraceEvent;

/**
 * An event of a process: one line of JSON on its standard output.
 *
 * @param nanos when, by {@link System#nanoTime}, which all processes of one machine share
 * @param process its name
 * @param detail a text for users, or the name of a role or a leader
 * @param term of a role or leader; otherwise 0
 * @param traced type of a {@link What#TRACE} event; otherwise null
 * @param peer the other end of a traced message; null if there is none
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record LiveEvent(
        long nanos, String process, What what, String detail, long term, TraceEvent.What traced, String peer) {

    /** Creates an event that is not a trace event. */
    public LiveEvent(long nanos, String process, What what, String detail, long term) {
        this(nanos, process, what, detail, term, null, null);
    }

    /** Reads an event; missing fields are empty, 0 or null. */
    @JsonCreator
    static LiveEvent read(
            @JsonProperty("nanos") long nanos,
            @JsonProperty("process") String process,
            @JsonProperty("what") What what,
            @JsonProperty("detail") String detail,
            @JsonProperty("term") Long term,
            @JsonProperty("traced") TraceEvent.What traced,
            @JsonProperty("peer") String peer) {
        return new LiveEvent(nanos, process, what, detail == null ? "" : detail, term == null ? 0 : term, traced, peer);
    }

    /** The type of an event. */
    public enum What {
        /** The process has started and its ports are open. */
        READY,
        /** The node started or recovered; the detail is the condition of the journal and its number of records. */
        STARTED,
        /** The node took this role in this term. */
        ROLE,
        /** The node follows this leader in this term. */
        LEADER,
        /** Voting members of the group as known to this node: names separated by spaces. */
        MEMBERS,
        /** Any other note of the protocol. */
        REMARK,
        /** A server that has a registry took another condition; the detail is that condition in JSON. */
        CONDITION,
        /** The registry gave a balancer another list; the detail is an array of server numbers, from 0, in JSON. */
        LISTED,
        /** The node stopped permanently because of its disk. */
        HALTED,
        /** The node stopped permanently although its disk worked. */
        HALTED_ITSELF,
        /** The process has dropped {@linkplain #isExpendable expendable} events. */
        DROPPED,
        /** A message, request, timer or write as text; only if tracing is on. */
        TRACE,
        /** A connection or request was refused: wrong key, wrong token or invalid frame. */
        REFUSED,
        /** The process ends by itself; the detail is the reason. */
        ENDING,
        /** The process ends because of an exception that no code expected; the detail is a summary line, then the stack trace. */
        INTERNAL_ERROR;

        /** Returns true if no measure or verdict depends on such events, so that a flood of them may be cut short. */
        public boolean isExpendable() {
            return this == TRACE || this == REMARK || this == REFUSED;
        }
    }
}
