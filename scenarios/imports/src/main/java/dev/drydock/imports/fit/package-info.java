/** Finds the work with which the simulator gives a measured latency at the measured load. */
package dev.drydock.imports.fit;
