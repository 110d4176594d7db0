package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark;

/** A result, with the names that its builds have in the history. */
record SavedResult(String oldBuild, String newBuild, ComparedBenchmark result) {}
