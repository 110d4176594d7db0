/**
 * Multi-Paxos: one leader proposes a sequence of values, phase 1 once per ballot for all slots ("Paxos Made Simple",
 * section 3; van Renesse and Altinbuken, "Paxos Made Moderately Complex", 2015), with the quorums of Flexible Paxos.
 *
 * <p>{@code MultiPaxos} passes each input to the rules that handle it. {@code Campaigns} runs phase 1, {@code Leading}
 * assigns values to slots, and {@code Replication} sends them. {@code Acceptor} answers in both phases, and
 * {@code Learner} executes the chosen values. {@code Reads} serves reads, {@code Snapshotting} trims the log, and
 * {@code Operators} changes the members. The settings are in {@code MultiPaxosOptions}.
 *
 * <p>The safety argument, with the classes that ensure each claim and the invariant that checks it:
 *
 * <ol>
 *   <li>A promise or an acceptance is durable before its message leaves, and a node counts its own only then
 *       ({@code Acceptor}, {@code Leading}; Durable Before Sending). An acceptor accepts nothing below its promise (Promises Are
 *       Kept).
 *   <li>A ballot is durable before it is prepared, so it is prepared once, led once, and has one value for each slot
 *       ({@code Campaigns}; Ballots Are Prepared Once, One Leader Per Ballot, One Value per Ballot).
 *   <li>The acceptors of a slot follow from the values chosen a whole window before it. A leader proposes for a slot
 *       only when a phase-1 quorum of them has promised, and takes the highest-numbered value that they report
 *       ({@code Leading.fill}; Chosen Stays Chosen). So all nodes learn the same value, which a leader proposed
 *       (Agreement, Validity).
 *   <li>A leader acts on its state, for a read or a change of members, only when it could propose a new command
 *       after all earlier ones ({@code Leader.mayServe}). It steps down if it learns of other members before its change
 *       has a slot (Leader Is Up to Date).
 *   <li>A read also needs a phase-2 quorum that has promised no other node, by a reply since the read arrived or by
 *       a lease ({@code Reads}). Only the clients' histories check this.
 *   <li>An acceptor that has granted a lease promises no other node's ballot, in either phase and even after a
 *       restart, until the lease's timer fires or its holder hands over. Every lease has a timer ({@code LeaseGrants},
 *       {@code Acceptor.admits}; Leases Are Honoured).
 *   <li>The leader reports a change as done only when it is in effect and the old acceptors are no longer
 *       needed ({@code Operators}). Only scripts check this.
 * </ol>
 */
package dev.drydock.paxos.multi;
