/**
 * Balancers: each request goes to one of them, which sends it to a server, perhaps more than once, and reports the
 * outcome.
 */
package dev.drydock.sim.service.balancer;
