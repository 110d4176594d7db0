/** Judges a run against an earlier one: whether it is worse, better or the same. */
package dev.drydock.verdict.pair;
