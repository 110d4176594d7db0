/**
 * Checks of a run's record. This package checks whether a client history is linearizable (Herlihy and Wing,
 * "Linearizability: a correctness condition for concurrent objects", TOPLAS 1990). It is deterministic and uses no
 * clock, random numbers or I/O; a caller that needs a time-out passes it in ({@link
 * dev.drydock.check.CheckOptions#stop}).
 *
 * <p>Read the classes in this order: {@link dev.drydock.check.LinearizabilityChecker}, {@code KeySearches} (all keys
 * side by side), {@code Register} (the sequential specification), {@code KeyHistory} (one key's operations as arrays),
 * {@code Search} (Wing and Gong's search with Lowe's table), {@code ConflictFinder} (what to show of a violation).
 */
package dev.drydock.check;
