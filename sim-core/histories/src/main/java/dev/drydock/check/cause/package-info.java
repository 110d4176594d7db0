/**
 * Explains in one sentence why a key's operations have no order. {@link dev.drydock.check.cause.CauseFinder} finds the
 * {@link dev.drydock.check.cause.Cause}, {@link dev.drydock.check.cause.RemedyFinder} a change that would make an order
 * possible, and {@link dev.drydock.check.cause.CauseText} describes both. A cause is never a guess: it holds in the
 * whole history of the key, not only among the few operations shown.
 */
package dev.drydock.check.cause;
