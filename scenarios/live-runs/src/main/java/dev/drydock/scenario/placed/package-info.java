/** Runs placement scenarios on a real engine, and compares them with the model. */
package dev.drydock.scenario.placed;
