/**
 * The invariants of the Paxos family. Each reads the states of a protocol through an {@link
 * dev.drydock.paxos.invariant.Evidence}, and checks only the {@link dev.drydock.paxos.invariant.News} of a step, so
 * that it can run after every event.
 */
package dev.drydock.paxos.invariant;
