/**
 * The Synod of "Paxos Made Simple" (Lamport, 2001), and a log whose slots are instances of it.
 *
 * <p>{@link dev.drydock.paxos.synod.Acceptor}, {@link dev.drydock.paxos.synod.Proposer} and {@link
 * dev.drydock.paxos.synod.Learner} are the three agents of sections 2.2 and 2.3, as values. {@link
 * dev.drydock.paxos.synod.Synod} runs one of each for every slot, and sends and persists what they decide.
 *
 * <p>The safety argument, with the classes that ensure each claim and the invariant that checks it:
 *
 * <ol>
 *   <li>A promise or an acceptance is durable before its message leaves, and a node counts its own only then
 *       ({@code Accepting}, {@code Proposing}; Durable Before Sending). An acceptor accepts nothing below its promise (Promises
 *       Are Kept).
 *   <li>A proposer's own promise is durable before it sends Accept, so a ballot has one value even across a crash
 *       ({@code Proposer.mayPropose}; Durable Before Sending, One Value per Ballot).
 *   <li>A node learns a value only when a majority has accepted it in one ballot ({@code Learner}; Only a Chosen Value is
 *       Learned).
 *   <li>A proposer takes the highest-numbered value that a majority reports, so no other value is ever chosen
 *       ({@code Proposer.value}; Agreement, Validity).
 * </ol>
 */
package dev.drydock.paxos.synod;
