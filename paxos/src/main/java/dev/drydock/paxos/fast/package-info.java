/**
 * Fast Paxos (Lamport, "Fast Paxos", 2005): the nodes that clients ask propose directly to the acceptors, and a value
 * that a fast quorum accepts is chosen two message delays after it was proposed. If proposals collide, the coordinator
 * recovers by a classic round.
 *
 * <p>{@link dev.drydock.paxos.fast.Acceptor} and {@link dev.drydock.paxos.fast.Tally} are the acceptor and the learner
 * of section 3. {@link dev.drydock.paxos.fast.Quorums} contains the quorum requirement and the rule by which a
 * coordinator picks values. Rounds are numbered by {@link dev.drydock.paxos.fast.Round}.
 *
 * <p>{@code FastPaxos} is the protocol. {@code Proposing} sends proposals, {@code Coordinating} runs phase 1, and
 * {@code CollisionRecovery} resolves collisions.
 *
 * <p>The safety argument, with the classes that ensure each claim and the invariant that checks it:
 *
 * <ol>
 *   <li>A promise or a vote is durable before its message leaves, and a node counts its own only then ({@code Voting},
 *       {@code WriteToken}; Durable Before Sending). An acceptor votes in no round below its promise (Promises Are Kept).
 *   <li>A ballot is durable before it is prepared, so every promise for it answers the same Prepare, and reports the
 *       same slots ({@code Coordinating}; Ballots Are Prepared Once).
 *   <li>A classic round has one value for each slot ({@code CollisionRecovery}; One Value per Ballot), and an acceptor
 *       votes once in a fast round ({@code Acceptor}).
 *   <li>A node learns a value only when a quorum of its round has voted for it ({@code Tally}; Only a Chosen Value is
 *       Learned).
 *   <li>By the quorum requirement, the coordinator picks the one value that may have been chosen in an earlier round
 *       ({@code Quorums}; Agreement, Validity).
 * </ol>
 */
package dev.drydock.paxos.fast;
