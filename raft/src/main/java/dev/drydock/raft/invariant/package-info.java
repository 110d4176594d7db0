/**
 * The five properties of the paper's Figure 3, and the laws of a single node. Each invariant checks only what a step
 * changed, so that it can run after every event. Together with the checks of all earlier steps, this proves the whole
 * property.
 *
 * <p>The five are {@code ElectionSafety}, {@code LeaderAppendOnly}, {@code LogMatching}, {@code LeaderCompleteness} and
 * {@code StateMachineSafety}. {@code StateLaws} has the laws of a single node. The safety argument in
 * {@code dev.drydock.raft} says what the others are for.
 */
package dev.drydock.raft.invariant;
