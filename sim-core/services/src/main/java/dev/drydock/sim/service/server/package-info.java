/** Servers: the jobs they accept and hold, the order and speed in which they serve them, and the effects of faults. */
package dev.drydock.sim.service.server;
