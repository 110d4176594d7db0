/** Loads a scenario file: reads its keys, checks the names it refers to, and expands its sweep. */
package dev.drydock.scenario.load;
