/** A simulated node: runs a protocol, with its own processor, clock and disk, all of which can fail. */
package dev.drydock.sim.node;
