/** Containers: their images, their life on a machine from pull to exit, and the engine that runs them. */
package dev.drydock.sim.container;
