package dev.drydock.paxos.multi.role;

import dev.drydock.paxos.Lists;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.collection.NodeMap;
import java.util.List;
import java.util.Optional;

/**
 * The unanswered requests of operators to a leader.
 *
 * @param change the requested members; empty if no change is in progress
 * @param waiting the requests that wait for this change, or only for the confirmation that this node still leads
 * @param handover the leadership transfer in progress
 * @param sentBefore the number of the last message to each peer before the latest waiting request arrived
 */
public record Operator(
        Optional<List<NodeId>> change, List<RequestId> waiting, Optional<Handover> handover, NodeMap<Long> sentBefore) {
    /** No requests. */
    public static final Operator NOTHING =
            new Operator(Optional.empty(), List.of(), Optional.empty(), NodeMap.of(List.of(), 0L));

    /**
     * A leadership transfer.
     *
     * @param checks number of times that the leader has checked since then if it still leads
     */
    public record Handover(Optional<RequestId> request, NodeId to, int checks) {}

    public Operator {
        waiting = List.copyOf(waiting);
    }

    /**
     * Returns this with one more waiting request. Duplicates count once.
     *
     * @param members those that it asks for; empty if it asks for no change
     * @param sent the number of the last message to each peer
     */
    public Operator asking(RequestId request, Optional<List<NodeId>> members, NodeMap<Long> sent) {
        return waiting.contains(request)
                ? this
                : new Operator(members.or(() -> change), Lists.plus(waiting, request), handover, sent);
    }

    /** Returns this after the change took effect and its requests were answered. */
    public Operator changed() {
        return NOTHING.with(handover);
    }

    /** Returns this with or without a leadership transfer. */
    public Operator with(Optional<Handover> next) {
        return new Operator(change, waiting, next, sentBefore);
    }
}
