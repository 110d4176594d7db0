package dev.drydock.raft;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.raft.log.Entries;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.log.LogEntry.ConfigurationEntry;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.membership.Configurations;
import dev.drydock.raft.membership.Membership;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.RaftRole;
import dev.drydock.raft.snapshot.Snapshot;
import dev.drydock.raft.snapshot.SnapshotHeader;
import dev.drydock.raft.snapshot.Snapshots;
import java.util.List;
import java.util.Optional;

/**
 * The state of one Raft node (Figure 2).
 *
 * <p>Invariant: {@code log.baseIndex() <= snapshots.lastIncludedIndex() <= lastApplied <= commitIndex <=
 * log.lastIndex()}.
 *
 * @param membership the group, and this node's identity
 * @param currentTerm persistent: the latest term that this node has seen; 0 at first
 * @param votedFor persistent: the candidate that received this node's vote in the current term
 * @param log persistent: the log entries
 * @param commitIndex volatile: the highest index known to be committed
 * @param lastApplied volatile: the highest index applied to the state machine; after a boot, that of the latest
 *     snapshot, from which the state machine is rebuilt
 * @param role volatile: the node's role, with the state that only this role needs
 * @param snapshots persistent: the latest snapshot (§7); volatile: snapshots being taken or received
 */
public record RaftState(
        Membership membership,
        long currentTerm,
        Optional<NodeId> votedFor,
        Log log,
        long commitIndex,
        long lastApplied,
        RaftRole role,
        Snapshots snapshots) {

    /** The ID of this node. */
    public NodeId self() {
        return membership.self();
    }

    /** The latest configuration in the log, committed or not: the one in use (§6). */
    public Configuration configuration() {
        return membership.configurations().latest();
    }

    /**
     * Whether this node may start an election: it remembers its promises, and it is a voter in the committed
     * configuration or a later one. A server that is being removed may still be needed to lead, because its log may be
     * the only complete one (dissertation §4.2.2).
     */
    public boolean mayStand() {
        return membership.doubt().isEmpty() && membership.configurations().hasVoterSince(commitIndex, self());
    }

    /** The role that timelines and reports show. */
    public Role kind() {
        return role instanceof Follower && !mayStand() ? Role.LEARNER : role.kind();
    }

    /** Returns this state in a term, with the vote in that term. */
    RaftState withTermAndVote(long term, Optional<NodeId> vote) {
        return new RaftState(membership, term, vote, log, commitIndex, lastApplied, role, snapshots);
    }

    /** Returns this state with another log. */
    RaftState withLog(Log changed) {
        return new RaftState(membership, currentTerm, votedFor, changed, commitIndex, lastApplied, role, snapshots);
    }

    /** Returns this state with these entries in place of everything after an index. */
    RaftState withEntries(long prevIndex, List<LogEntry> list) {
        Entries entries = Entries.copyOf(list);
        Log changed = log.truncate(prevIndex).append(entries);
        Membership members = membership.withConfigurations(configurations(prevIndex, entries));
        return new RaftState(members, currentTerm, votedFor, changed, commitIndex, lastApplied, role, snapshots);
    }

    /** Returns this state in a role, with a log that is its own and one more entry. */
    RaftState withAppended(Log longer, LogEntry entry, RaftRole changed) {
        Membership members = entry instanceof ConfigurationEntry added
                ? membership.withConfigurations(
                        membership.configurations().with(longer.lastIndex(), added.configuration()))
                : membership;
        return new RaftState(members, currentTerm, votedFor, longer, commitIndex, lastApplied, changed, snapshots);
    }

    private Configurations configurations(long prevIndex, Entries entries) {
        Configurations changed = membership.configurations().truncate(prevIndex);
        for (int i = 0; !entries.isPlain() && i < entries.size(); i++) {
            if (entries.get(i) instanceof ConfigurationEntry entry) {
                changed = changed.with(prevIndex + 1 + i, entry.configuration());
            }
        }
        return changed;
    }

    /** Returns this state with another membership. */
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    RaftState withMembership(Membership changed) {
        return changed == membership
                ? this
                : new RaftState(changed, currentTerm, votedFor, log, commitIndex, lastApplied, role, snapshots);
    }

    /** Returns this state with all entries up to an index committed and applied. */
    RaftState withApplied(long index) {
        return new RaftState(membership, currentTerm, votedFor, log, index, index, role, snapshots);
    }

    /** Returns this state in another role, or in the same role with other fields. */
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    RaftState withRole(RaftRole changed) {
        return changed == role
                ? this
                : new RaftState(membership, currentTerm, votedFor, log, commitIndex, lastApplied, changed, snapshots);
    }

    /** Returns this state with other snapshots. */
    RaftState withSnapshots(Snapshots changed) {
        return new RaftState(membership, currentTerm, votedFor, log, commitIndex, lastApplied, role, changed);
    }

    /** Returns this state without the log entries up to an index. */
    RaftState compacted(long index) {
        Log shorter = log.compact(index);
        Configurations kept = membership.configurations().compact(shorter.baseIndex());
        return withLog(shorter).withMembership(membership.withConfigurations(kept));
    }

    /** Returns this state after it installed a snapshot: the log is empty and begins after it. */
    RaftState withInstalled(Snapshot snapshot) {
        SnapshotHeader header = snapshot.header();
        long index = header.lastIncludedIndex();
        return new RaftState(
                membership.withConfigurations(Configurations.from(index, header.configuration())),
                currentTerm,
                votedFor,
                Log.after(header.lastIncluded()),
                index,
                index,
                role,
                Snapshots.of(snapshot));
    }
}
