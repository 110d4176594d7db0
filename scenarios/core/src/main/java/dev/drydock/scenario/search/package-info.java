/**
 * Searches for the value of a key at which conditions stop holding. {@link dev.drydock.scenario.search.BoundarySearch} runs
 * the points, {@code Bisection} chooses them, and {@code Conditions} decides on which side each is.
 */
package dev.drydock.scenario.search;
