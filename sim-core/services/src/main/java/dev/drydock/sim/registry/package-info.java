/**
 * Service discovery: how servers get on the list of a balancer, and off it. This package has the contracts, and each
 * kind of registry has a subpackage. A registry runs on the nodes of a consensus group, and servers and balancers are
 * its clients.
 */
package dev.drydock.sim.registry;
