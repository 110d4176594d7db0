package dev.drydock.paxos.multi.role;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeMap;
import java.util.List;
import java.util.Optional;

/**
 * The acceptors that a thrifty leader leaves out, and what they get nevertheless.
 *
 * @param spared the acceptors outside the quorum that gets each proposal at once
 * @param releasedSlot the last slot whose value is due to them
 * @param race the heartbeat whose replies choose the next quorum
 */
public record Thrift(List<NodeId> spared, long releasedSlot, Optional<Race> race) {

    /** Leaves out no acceptor. */
    public static final Thrift NONE = new Thrift(List.of(), 0, Optional.empty());

    /**
     * A round of heartbeats.
     *
     * @param slot the last slot that had been proposed
     * @param sequences the number of the heartbeat to each peer
     * @param others the quorums without the leader that have finished, in that order
     */
    public record Race(long slot, NodeMap<Long> sequences, List<List<NodeId>> others) {

        /** Whether a peer has answered, is up to date, and is not in one of the {@link #others}. */
        public boolean isFinishedBy(NodeId peer, Progress progress) {
            return progress.answered() >= sequences.get(peer).orElse(Long.MAX_VALUE)
                    && progress.accepted().contains(slot)
                    && others.stream().noneMatch(quorum -> quorum.contains(peer));
        }
    }

    /** Whether a peer is left out. */
    public boolean spares(NodeId peer) {
        return !spared.isEmpty() && spared.contains(peer);
    }

    /** Returns this with the values up to a slot due to all acceptors. */
    public Thrift releasing(long slot) {
        return new Thrift(spared, slot, race);
    }
}
