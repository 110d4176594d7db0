package dev.drydock.live.node;

import dev.drydock.live.process.Events;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.record.TraceEvent.What;
import java.util.List;
import java.util.stream.Collectors;

/** Emits the events of a node: state changes always, single messages, timers and writes only if tracing is on. */
final class NodeEvents {
    private final Events events;
    private final NodeStatus status;
    private final boolean traced;
    private boolean diskFailed;

    NodeEvents(Events events, NodeStatus status, boolean traced) {
        this.events = events;
        this.status = status;
        this.traced = traced;
    }

    /** Returns true if single steps are traced. Lets callers skip the preparation of trace texts. */
    boolean isTraced() {
        return traced;
    }

    /**
     * Traces a single step.
     *
     * @param peer the other end; null if there is none
     * @param detail converted to text only if tracing is on
     */
    void trace(What what, Object peer, Object detail) {
        if (traced) {
            events.trace(what, peer == null ? null : peer.toString(), String.valueOf(detail));
        }
    }

    /** Reports that the protocol has started, and the condition of its journal. */
    void started(String condition) {
        events.emit(LiveEvent.What.STARTED, condition);
    }

    /** Notes that a write has failed or the journal is corrupt, which explains a halt. */
    void diskFailed() {
        diskFailed = true;
    }

    /** Reports that the node has halted. */
    void halted(String why) {
        status.halted(why);
        events.emit(diskFailed ? LiveEvent.What.HALTED : LiveEvent.What.HALTED_ITSELF, why);
    }

    /** Reports a note of the protocol. */
    void noted(Note note) {
        status.update(note);
        switch (note) {
            case Note.RoleChanged(var role, long term) -> events.emit(LiveEvent.What.ROLE, role.name(), term);
            case Note.LeaderKnown(NodeId leader, long term) ->
                events.emit(LiveEvent.What.LEADER, leader.toString(), term);
            case Note.MembersChanged(List<NodeId> members) ->
                events.emit(
                        LiveEvent.What.MEMBERS,
                        members.stream().map(NodeId::toString).collect(Collectors.joining(" ")));
            case Note.Remark(String text) -> events.emit(LiveEvent.What.REMARK, text);
        }
    }
}
