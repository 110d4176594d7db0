package dev.drydock.paxos.multi.invariant;

import dev.drydock.paxos.multi.MultiPaxosState;
import dev.drydock.paxos.multi.membership.Configuration;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import java.util.Optional;

/**
 * Leader Is Up to Date: a leader serves reads from its state, and derives a change of members from it, only when no earlier
 * ballot can have chosen a value that it lacks. For that, a phase-1 quorum of every known set of acceptors has promised, and
 * the leader has executed all that they reported. The members must then stay the same until the change has a slot.
 */
public final class LeaderIsUpToDate implements Invariant<MultiPaxosState> {
    private final transient QuorumSystem quorums;

    /** Creates the invariant for a group with these quorums. */
    public LeaderIsUpToDate(QuorumSystem quorums) {
        this.quorums = quorums;
    }

    @Override
    public String name() {
        return "Leader Is Up to Date";
    }

    @Override
    public Optional<String> started(NodeId node, MultiPaxosState state) {
        return Optional.empty();
    }

    @Override
    public Optional<String> stepped(NodeId node, MultiPaxosState before, MultiPaxosState after) {
        if (!(after.role() instanceof Leader leader) || !(before.role() instanceof Leader was)) {
            return Optional.empty();
        } else if (learnsMembers(before, after) && was.backlog().changesMembers()) {
            return Optional.of(node + " kept a change of members that it had derived from outdated ones");
        } else if (servesReads(was, leader)) {
            return gap(after, leader).map(gap -> node + " began to serve reads, although " + gap);
        } else if (leader.operator().change().isPresent()
                && was.operator().change().isEmpty()) {
            return gap(after, leader).map(gap -> node + " began to change the members, although " + gap);
        }
        return Optional.empty();
    }

    @SuppressWarnings("ReferenceEquality") // only saves looking
    private static boolean learnsMembers(MultiPaxosState before, MultiPaxosState after) {
        return after.configurations() != before.configurations()
                && after.configurations().latest().from()
                        != before.configurations().latest().from();
    }

    @SuppressWarnings("ReferenceEquality") // A new round has a new list.
    private static boolean servesReads(Leader was, Leader leader) {
        return leader.reads() != was.reads()
                && (leader.reads().waiting().size() < was.reads().waiting().size()
                        || (leader.reads().roundUnderWay()
                                && leader.reads().underWay() != was.reads().underWay()));
    }

    private Optional<String> gap(MultiPaxosState state, Leader leader) {
        for (Configuration each : state.configurations().inOrder()) {
            if (!quorums.isPhase1Quorum(each.members(), leader.phase1().promises()::contains)) {
                return Optional.of(
                        "no phase-1 quorum of the acceptors from slot " + each.from() + " on had promised its ballot");
            }
        }
        long reported = Math.max(leader.recoveredSlot(), leader.phase1().decided());
        return reported > state.decided()
                ? Optional.of("it had not executed slot " + reported + ", which phase 1 reported")
                : Optional.empty();
    }
}
