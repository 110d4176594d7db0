/**
 * The guarantees of EPaxos (section 4.2 of the paper) as invariants that are checked after every event: nontriviality,
 * stability, consistency and execution consistency; and the visibility property of EPaxos*, on which execution
 * consistency rests. One more checks that replicas can catch up from checkpoints. Each checks only what a step changed,
 * and forgets the instances that all replicas have dropped.
 */
package dev.drydock.paxos.epaxos.invariant;
