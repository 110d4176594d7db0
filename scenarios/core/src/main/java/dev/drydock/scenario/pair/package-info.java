/** Compares two runs, with what their scenarios and their tables of trials add to the records. */
package dev.drydock.scenario.pair;
