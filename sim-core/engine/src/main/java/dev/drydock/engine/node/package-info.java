/** Runs one node of a replicated group, in the simulator, live and in tests: its effects, its clock, its timers. */
package dev.drydock.engine.node;
