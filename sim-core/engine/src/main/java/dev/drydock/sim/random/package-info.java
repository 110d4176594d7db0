/** Random numbers that are the same on every machine: named streams of one seed, and distributions. */
package dev.drydock.sim.random;
