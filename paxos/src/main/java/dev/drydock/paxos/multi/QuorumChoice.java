package dev.drydock.paxos.multi;

import dev.drydock.paxos.Lists;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Thrift;
import dev.drydock.paxos.multi.role.Thrift.Race;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the phase-2 quorum of a thrifty leader: the first one to answer a heartbeat. The other acceptors get the values in
 * a batch after each heartbeat, which both informs them and lets them stand in for a silent one. This only delays
 * messages, so safety does not depend on it.
 */
final class QuorumChoice {

    /** The leader prefers its own row of a grid unless that is slower by more than this. */
    private static final long TIE_NANOS = 1_000_000;

    private final boolean thrifty;
    private final QuorumSystem quorums;
    private final Replication replication;

    /** Most values withheld from an acceptor: one message, and no more than a snapshot leaves in the log. */
    private final int mostWithheld;

    QuorumChoice(MultiPaxosOptions options, Replication replication) {
        this.thrifty = options.thrifty();
        this.quorums = options.quorums();
        this.replication = replication;
        int kept = options.snapshotEvery() == 0 ? Integer.MAX_VALUE : options.snapshotEvery() / 2;
        this.mostWithheld = Math.min(options.maxValuesPerMessage(), kept);
    }

    /** Makes the withheld values due if there are too many to wait for the next heartbeat. */
    Leader afterProposal(Leader leader) {
        return thrifty && leader.lastSlot() - leader.thrift().releasedSlot() >= mostWithheld
                ? leader.withThrift(leader.thrift().releasing(leader.lastSlot()))
                : leader;
    }

    /** Sends the spared acceptors what they lack, and starts a race unless one is under way or the members are changing. */
    MultiPaxosState afterHeartbeats(MultiPaxosState state, Effects<MultiPaxosMessage> effects) {
        if (!thrifty || !state.configurations().settled() || !(state.role() instanceof Leader leader)) {
            return state;
        }
        Optional<Race> race = leader.thrift()
                .race()
                .or(() -> Optional.of(new Race(
                        leader.lastSlot(),
                        NodeMap.of(leader.peers(), 0L)
                                .map((peer, none) -> leader.progressOf(peer).sent()),
                        List.of())));
        Thrift released = new Thrift(leader.thrift().spared(), leader.lastSlot(), race);
        return state.withRole(replication.sendValues(state, leader.withThrift(released), effects));
    }

    /** Ends the race once a quorum with the leader has finished it. */
    Leader afterReply(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        Thrift thrift = leader.thrift();
        if (thrift.race().isEmpty()) {
            return leader;
        }
        Race race = thrift.race().get();
        List<NodeId> quorum = new ArrayList<>(leader.peers());
        quorum.removeIf(peer -> !race.isFinishedBy(peer, leader.progressOf(peer)));
        if (!suffice(state, quorum)) {
            return leader;
        }
        // In a grid, parts of other rows may have finished before the first whole one.
        for (NodeId peer : leader.peers()) {
            if (quorum.remove(peer) && !suffice(state, quorum)) {
                quorum.add(peer);
            }
        }
        if (!quorums.isPhase2Quorum(state.configurations().current(), quorum::contains)) {
            return choose(state, leader, quorum, effects);
        }
        if (race.others().isEmpty()) {
            effects.setTimer(MultiPaxosTimer.OWN_ROW, TIE_NANOS, TIE_NANOS);
        }
        Race continued = new Race(race.slot(), race.sequences(), Lists.plus(race.others(), List.copyOf(quorum)));
        return leader.withThrift(new Thrift(thrift.spared(), thrift.releasedSlot(), Optional.of(continued)));
    }

    /** Settles for the first quorum without the leader, unless one with it has finished since. */
    Leader onOwnRowTimeout(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        List<List<NodeId>> others = leader.thrift().race().map(Race::others).orElse(List.of());
        return others.isEmpty() ? leader : choose(state, leader, others.get(0), effects);
    }

    private Leader choose(
            MultiPaxosState state, Leader leader, List<NodeId> quorum, Effects<MultiPaxosMessage> effects) {
        Thrift thrift = leader.thrift();
        List<NodeId> spared = new ArrayList<>(leader.peers());
        spared.removeAll(quorum);
        if (!spared.equals(thrift.spared())) {
            effects.explain(() -> LeaderReasons.spares(spared));
        }
        Thrift chosen = new Thrift(List.copyOf(spared), thrift.releasedSlot(), Optional.empty());
        return replication.sendValues(state, leader.withThrift(chosen), effects);
    }

    private boolean suffice(MultiPaxosState state, List<NodeId> peers) {
        return quorums.isPhase2Quorum(
                state.configurations().current(), node -> node.equals(state.self()) || peers.contains(node));
    }
}
