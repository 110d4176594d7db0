/**
 * The Raft consensus algorithm (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended
 * version, 2014; "§" in this package cites its sections) with the additions of Ongaro's dissertation ("Consensus:
 * Bridging Theory and Practice", 2014; cited as "dissertation §").
 *
 * <p>{@link dev.drydock.raft.Raft} passes each input to the rules that handle it. Each set of rules is one class of
 * this package. The subpackage {@code invariant} checks the resulting states. The other subpackages contain the values
 * that the rules work on, and do not depend on the rules.
 *
 * <p>{@code Elections} and {@code Voting} elect a leader. {@code Replication} sends its entries, {@code Following}
 * receives them, and {@code Commitment} commits and applies them. {@code Reads} and {@code Leases} serve reads,
 * {@code Compaction} takes snapshots, and {@code Reconfiguration} changes the members.
 *
 * <p>{@code RaftOptions.DEFAULTS} has the default settings, such as the heartbeat, and {@code RaftMistakes} the seeded
 * mistakes.
 *
 * <p>The safety argument, with the classes that ensure each claim and the invariant that checks it:
 *
 * <ol>
 *   <li>A vote, and a follower's confirmation of entries, is durable before its message leaves, and a node counts
 *       its own only then ({@code Voting}, {@code Following}, {@code Replication}; Durable Before Sending). {@code DurableClaims} lists what
 *       may leave sooner.
 *   <li>A node votes once in a term, and successive configurations have overlapping majorities, so a term has one
 *       leader ({@code Voting}, {@code Reconfiguration}; State Laws, One Configuration Change, Quorum Overlap, Election Safety).
 *   <li>A leader only appends, and a follower appends only after a matching entry ({@code Following}; Leader Append-Only,
 *       Log Matching).
 *   <li>A leader commits by counting only entries of its own term, and voters refuse older logs, so every later
 *       leader has all committed entries ({@code Commitment}, {@code Voting}; Leader Completeness, State Machine Safety).
 *   <li>A snapshot replaces only applied entries ({@code Compaction}, {@code Installing}; Snapshot Agreement).
 *   <li>A leader answers a read only after it has committed an entry of its term ({@code Reads}; State Laws), and a
 *       majority has confirmed it since the read arrived, or its lease is valid. Only the clients' histories check
 *       the second part.
 *   <li>A node that has answered a leader helps no other node to lead for an election timeout, whatever it hears and
 *       even if it restarts ({@code Transitions}, {@code Recovery}; Leases Are Honoured). So no other leader exists during a
 *       lease, if clocks keep their bound.
 *   <li>A node with a corrupt journal counts for nothing until a demotion for this very corruption is committed
 *       ({@code Rejoining}, {@code Counting}; One Mark per Corruption, and the invariants above).
 *   <li>The leader reports a change as done, or as failed, only when an entry that says so is committed
 *       ({@code Reconfiguration}). Only scripts check this.
 * </ol>
 */
package dev.drydock.raft;
