package dev.drydock.paxos.multi.role;

import dev.drydock.paxos.multi.log.Acceptance;
import dev.drydock.paxos.multi.log.Proposal;
import dev.drydock.paxos.multi.membership.Configuration;
import dev.drydock.paxos.multi.membership.Configurations;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.LongMap;
import dev.drydock.protocol.collection.NodeLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The results of phase 1 of a ballot so far. It is done once for all slots ("Paxos Made Simple", section 3), and
 * continues when new acceptors join that have not promised the ballot yet.
 *
 * @param promises the nodes that have durably promised the ballot
 * @param heard for each slot, the highest-numbered proposal that any of them had accepted
 * @param decided the highest slot up to which any of them knows all chosen values
 * @param source the node that knows them; empty if only this node does
 * @param laggedAt the last chosen slot that a leader knew at its last check, if it still lacked others; otherwise -1
 */
public record Phase1(
        List<NodeId> promises, LongMap<Proposal> heard, long decided, Optional<NodeId> source, long laggedAt) {

    /** Returns phase 1 without any promises. This node's own acceptances will count with its own promise. */
    public static Phase1 begun() {
        return new Phase1(List.of(), LongMap.empty(), 0, Optional.empty(), -1);
    }

    /** Returns the results after a promise. Duplicates count once. */
    public Phase1 with(NodeId from, long itsDecided, List<Acceptance> accepted) {
        List<NodeId> more = promises;
        if (!promises.contains(from)) {
            more = new ArrayList<>(promises);
            more.add(from);
        }
        boolean knowsMore = itsDecided > decided;
        return new Phase1(
                List.copyOf(more),
                highest(heard, accepted),
                knowsMore ? itsDecided : decided,
                knowsMore ? Optional.of(from) : source,
                laggedAt);
    }

    /** v is the value of the highest-numbered proposal among the responses ("Paxos Made Simple", section 2.2, P2c). */
    private static LongMap<Proposal> highest(LongMap<Proposal> heard, List<Acceptance> accepted) {
        LongMap<Proposal> highest = heard;
        for (Acceptance acceptance : accepted) {
            Optional<Proposal> known = highest.get(acceptance.slot());
            if (known.isEmpty()
                    || acceptance.proposal().ballot().isAfter(known.get().ballot())) {
                highest = highest.with(acceptance.slot(), acceptance.proposal());
            }
        }
        return highest;
    }

    /** Whether a phase-1 quorum of these acceptors has promised. */
    public boolean covers(List<NodeId> acceptors, QuorumSystem quorums) {
        return quorums.isPhase1Quorum(acceptors, node -> NodeLists.has(promises, node));
    }

    /** Whether a phase-1 quorum of each configuration has promised, and so the acceptors of every later slot. */
    public boolean covers(Configurations configurations, QuorumSystem quorums) {
        for (Configuration configuration : configurations.inOrder()) {
            if (!covers(configuration.members(), quorums)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the results without the proposals for slots that have been proposed or chosen since. */
    public Phase1 dropThrough(long slot) {
        return heard.isEmpty() ? this : new Phase1(promises, heard.above(slot), decided, source, laggedAt);
    }

    /** Returns the results after a leader's check, at which it knew the chosen values up to this slot. */
    public Phase1 checked(long known) {
        return new Phase1(promises, heard, decided, source, known < decided ? known : -1);
    }
}
