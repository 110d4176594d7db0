/**
 * What all message queues have: the {@link dev.drydock.sim.service.queue.Messages}, the {@link dev.drydock.sim.service.queue.Ledger} that
 * follows each from its publisher to its end and checks the laws, and consumers that run on the servers of a service. The rules of each
 * broker are in a package below.
 */
package dev.drydock.sim.service.queue;
