/**
 * The contract of placement: the resources of machines, the requests of containers, and the policy that assigns
 * containers to machines. It does no I/O and reads no clock.
 */
package dev.drydock.protocol.placement;
