/**
 * Egalitarian Paxos, after Moraru, Andersen and Kaminsky, "There Is More Consensus in Egalitarian Parliaments" (SOSP
 * 2013), with two later corrections: two ballots for each instance (Sutra, "On the correctness of Egalitarian Paxos",
 * Information Processing Letters 2020), and the recovery of EPaxos* (Ryabinin, Gotsman, Sutra, "Making Democracy Work:
 * Fixing and Simplifying Egalitarian Paxos", OPODIS 2025), which is proved correct for the small fast quorum.
 *
 * <p>{@code EPaxos} passes each input to the rules that handle it. {@code PreAcceptance} runs phase 1,
 * {@code Acceptance} the slow path, and {@code Commitment} the commit phase. {@code Execution} executes commands in
 * the order of their dependencies. {@code ExplicitPrepare} and {@code TryPreAcceptance} recover an instance whose
 * leader may have failed. The settings are in {@code EPaxosOptions}.
 *
 * <p>The safety argument, with the classes that ensure each claim and the invariant that checks it:
 *
 * <ol>
 *   <li>A proposal, promise or acceptance is durable before a message or a checkpoint reports it ({@code Step.promise}; Durable Before
 *       Sending). So is a commit of the fast path ({@code Commitment}); no invariant checks that, and a mistake shows
 *       only after a crash, in Consistency.
 *   <li>An instance holds the one command that its owner proposed, or a no-op ({@code PreAcceptance},
 *       {@code ExplicitPrepare}; Nontriviality).
 *   <li>A replica never lowers a ballot or changes a committed value while it runs ({@code Acceptance},
 *       {@code ExplicitPrepare}, {@code Commitment}; Stability). {@code Boot} restores them after a crash, which only
 *       the claims below check.
 *   <li>A recovery chooses the value that may have been committed, so all replicas commit the same one
 *       ({@code ExplicitPrepare}, {@code TryPreAcceptance}; Consistency).
 *   <li>Of two committed commands that interfere, one depends on the other, because their quorums intersect
 *       ({@code Conflicts}, {@code PreAcceptance}, {@code TryPreAcceptance}; Visibility).
 *   <li>So all replicas execute interfering commands in the same order, also on top of a checkpoint
 *       ({@code Components}, {@code Checkpointing}; Execution Consistency).
 *   <li>A replica drops only executed instances, and they stay executed when it installs a checkpoint
 *       ({@code Checkpointing}, {@code Execution}; Stability). Of any two replicas, one has executed all that the other
 *       has dropped ({@code Checkpointing}; Catching Up).
 *   <li>A client is answered only after its command was executed, so later commands are ordered after it
 *       ({@code Execution}). A write that is proposed twice takes effect once, because the writes of a session
 *       interfere ({@code Conflicts}). Only the checks of the clients' histories cover these two.
 * </ol>
 */
package dev.drydock.paxos.epaxos;
