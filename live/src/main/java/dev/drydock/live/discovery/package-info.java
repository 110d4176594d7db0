/**
 * The clients of real registries: a {@link dev.drydock.live.discovery.Registrant} in each server, and a {@link
 * dev.drydock.live.discovery.ListFollower} in each balancer. They behave as the clients that the simulator models.
 */
package dev.drydock.live.discovery;
