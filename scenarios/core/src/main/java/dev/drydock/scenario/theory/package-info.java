/** Recognises scenarios that reduce to a queue with an exact solution, and compares the simulation with it. */
package dev.drydock.scenario.theory;
