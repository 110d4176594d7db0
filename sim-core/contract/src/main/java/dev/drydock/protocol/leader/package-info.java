/**
 * The contract of leader balancing: what the machines report about their shards, and the policy that asks for leadership
 * transfers. It does no I/O and reads no clock.
 */
package dev.drydock.protocol.leader;
