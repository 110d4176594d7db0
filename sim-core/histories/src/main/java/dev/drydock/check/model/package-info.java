/**
 * Checks histories of other objects than registers for linearizability. A {@link dev.drydock.check.model.Spec} says how
 * the object behaves without concurrency, and {@link dev.drydock.check.model.CallChecker} searches for an order of the
 * calls that it accepts.
 *
 * <p>The search alone is exact. The built-in models add a {@code Guide}, which only makes it faster and its explanations
 * more specific.
 */
package dev.drydock.check.model;
