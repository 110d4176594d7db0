/** Requests that arrive at a service from outside: their times, work, keys, and the balancer that receives each. */
package dev.drydock.sim.service.traffic;
