package dev.drydock.regression.history;

/**
 * Two builds, by their names in the history. Results that repeat each other have the same comparison.
 *
 * @param round tells apart comparisons of equal builds that do not repeat each other
 */
record Comparison(String oldBuild, String newBuild, int round) {}
